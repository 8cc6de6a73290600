package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.fields.StreamHazard;
import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.StreamSpec;
import java.util.function.BiConsumer;

/** Names the weak points of the streams that a plan creates or changes. */
final class StreamWarnings {
    private StreamWarnings() {}

    static void check(Plan plan, BiConsumer<ObjectRef, String> warnings) {
        for (PlannedChange change : plan.changes()) {
            if (change.action() != ChangeAction.NONE
                    && !SystemDocuments.isSystem(change.ref())
                    && change.target() instanceof Target(Labels labels, StreamSpec spec)) {
                for (StreamHazard hazard : StreamHazard.of(spec, labels)) {
                    warnings.accept(change.ref(), hazard.fault() + "; " + hazard.remedy());
                }
                if (spec.retention().compact() && spec.retention().size() != null) {
                    warnings.accept(
                            change.ref(),
                            "retention.size also deletes the newest record of a key, if that is old enough");
                }
            }
        }
    }
}
