package io.hadron.control.consumer;

import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.core.consumer.GroupReport;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.PipelineView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Names the groups and pipelines that still needed trimmed records. Shard thread only. */
public final class TrimWarnings {
    private TrimWarnings() {}

    /** Must run in the turn of the trim, before the controller hears of the new low mark. */
    public static List<String> of(
            ConsumerController controller, long lowMark, Function<ObjectId, String> groupName) {
        List<String> warnings = new ArrayList<>();
        String place = controller.partition().place().toString();
        for (ObjectId id : controller.machine().groups()) {
            GroupReport report = Objects.requireNonNull(controller.machine().report(id));
            GroupReport.Before before = report.before(lowMark);
            long unread = Math.max(0, lowMark - report.head());
            if (before.unfinished() + before.delayed() + unread > 0) {
                warnings.add(
                        place
                                + ": the group "
                                + groupName.apply(id)
                                + " loses "
                                + before.unfinished()
                                + " unfinished messages, "
                                + before.delayed()
                                + " delayed messages, and "
                                + unread
                                + " offsets that it had not reached");
            }
        }
        PipelineTerm term = controller.pipelines();
        if (term != null) {
            for (ObjectId id : term.view().ids()) {
                PipelineView view = Objects.requireNonNull(term.view().pipeline(id));
                if (view.head() < lowMark) {
                    warnings.add(
                            place
                                    + ": the pipeline "
                                    + view.name()
                                    + " loses "
                                    + (lowMark - view.head())
                                    + " offsets that it had not read; its open instances keep their events");
                }
            }
        }
        return warnings;
    }
}
