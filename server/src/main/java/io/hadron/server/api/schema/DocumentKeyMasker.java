package io.hadron.server.api.schema;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.planner.PlannedChange;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.WorkSpec;
import io.hadron.ddl.AddressKeys;
import java.util.ArrayList;
import java.util.List;

/** Keeps the keys of addresses out of plans, which go into build logs and into the audit trail. */
public final class DocumentKeyMasker {
    private static final String ADVICE =
            "put the whole address into a file in the workers' --secrets, and name the file in spec.secrets.endpoint of the Account, in place of spec.endpoint";

    private DocumentKeyMasker() {}

    /** Returns the old or the new value of a changed field. */
    static String shown(PlannedChange change, String field, String value) {
        boolean hasAccount =
                (change.spec() instanceof WorkSpec work && AddressKeys.hasAccount(work))
                        || change.fields().stream()
                                .anyMatch(each ->
                                        List.of("spec.account", "spec.job.account")
                                                .contains(each.field()));
        return change.ref().kind().isWork()
                ? AddressKeys.hide(field.replaceFirst("^spec\\.", ""), value, hasAccount)
                : value;
    }

    static List<String> warnings(PlannedChange change) {
        List<String> warnings = new ArrayList<>();
        if (change.spec() instanceof WorkSpec work) {
            AddressKeys.addresses(work)
                    .forEach((field, address) -> {
                        if (address.contains(AddressKeys.MASK)) {
                            warnings.add(masked(field) + "; apply the whole address");
                        } else if (!AddressKeys.in(address).isEmpty()) {
                            warnings.add(
                                    "spec."
                                            + field
                                            + " seems to hold a key. Viewers do not see it, but nodes and backups store it; "
                                            + ADVICE);
                        }
                    });
            if (work.endpoint() != null && work.secrets().containsKey("endpoint")) {
                warnings.add(
                        "spec.secrets.endpoint is an ordinary secret, which is sent to spec.endpoint; to make it the address, remove spec.endpoint");
            }
        }
        return warnings;
    }

    /**
     * A viewer's copy of a document must neither overwrite its key, nor stand by for it in another
     * region.
     */
    public static List<Problem> problems(MetadataView view, List<DesiredObject> documents) {
        List<Problem> problems = new ArrayList<>();
        for (DesiredObject document : documents) {
            if (document.spec() instanceof WorkSpec work) {
                AddressKeys.addresses(work)
                        .forEach((field, address) -> {
                            String now =
                                    view.object(document.ref())
                                                    instanceof SchemaObject.WorkInfo stored
                                            ? stored.spec().get(field)
                                            : null;
                            boolean harms =
                                    now == null
                                            ? work.mirror() != null
                                            : !now.contains(AddressKeys.MASK);
                            if (harms && address.contains(AddressKeys.MASK)) {
                                problems.add(
                                        new Problem(
                                                ProblemCode.INVALID_VALUE,
                                                document.origin().of("spec." + field),
                                                document.ref() + ": " + masked(field),
                                                "read the document with the right to change it; or "
                                                        + ADVICE));
                            }
                        });
            }
        }
        return problems;
    }

    private static String masked(String field) {
        return "spec." + field + " has " + AddressKeys.MASK + " in place of a hidden key";
    }
}
