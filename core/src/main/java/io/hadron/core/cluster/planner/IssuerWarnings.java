package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PublicIssuers;
import java.util.function.BiConsumer;

/**
 * Names the entries of an Issuer that do not mean what they seem to. A refusal would also stop the
 * restore of a backup that has them.
 */
final class IssuerWarnings {
    private IssuerWarnings() {}

    static void check(Plan plan, BiConsumer<ObjectRef, String> warnings) {
        for (PlannedChange change : plan.changes()) {
            if (change.spec() instanceof IssuerSpec spec) {
                if (PublicIssuers.admitsAnybody(spec)) {
                    warnings.accept(
                            change.ref(),
                            PublicIssuers.FAULT
                                    + "; other entries give no role, and nobody gets a session: "
                                    + PublicIssuers.REMEDY);
                } else if (change.action() != ChangeAction.NONE
                        && !PublicIssuers.contains(spec)
                        && spec.roles().stream().anyMatch(rule -> rule.claim().equals("email"))) {
                    warnings.accept(
                            change.ref(),
                            "an address gives its role unless the token calls it unverified: if people can edit theirs, let the provider send email_verified or xms_edov, or match sub or a group");
                }
            }
        }
    }
}
