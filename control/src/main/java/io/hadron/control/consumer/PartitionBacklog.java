package io.hadron.control.consumer;

import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.core.consumer.GroupReport;
import io.hadron.core.consumer.GroupStatus;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.InstanceView;
import io.hadron.core.pipeline.PipelineView;
import io.hadron.proto.wire.ObjectBacklog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Counts the unfinished work of the groups and pipelines of a partition. Shard thread only. */
public final class PartitionBacklog {
    private PartitionBacklog() {}

    /** Returns nothing unless the controller leads. */
    public static List<ObjectBacklog> of(ConsumerController controller) {
        List<ObjectBacklog> all = new ArrayList<>();
        if (!controller.isLeading()) {
            return all;
        }
        int index = controller.partition().place().index();
        for (ObjectId id : controller.machine().groups()) {
            GroupReport report = Objects.requireNonNull(controller.machine().report(id));
            GroupStatus status = Objects.requireNonNull(controller.machine().status(id));
            long hidden = controller.partition().visible().hiddenFrom(report.head());
            all.add(
                    ObjectBacklog.newBuilder()
                            .setObject(id.value())
                            .addPartitions(index)
                            .setPaused(status.paused())
                            .setUnfinished(Math.max(0, status.progress().lag() - hidden))
                            .setDelayed(report.delayedCount())
                            .setLocked(report.lockedCount())
                            .build());
        }
        PipelineTerm term = controller.pipelines();
        if (term != null) {
            for (ObjectId id : term.view().ids()) {
                all.add(
                        of(Objects.requireNonNull(term.view().pipeline(id)))
                                .setObject(id.value())
                                .addPartitions(index)
                                .build());
            }
        }
        return all;
    }

    private static ObjectBacklog.Builder of(PipelineView view) {
        Map<String, Long> outputs = new TreeMap<>();
        Map<String, Long> stages = new TreeMap<>();
        view.instances(0, false)
                .filter(instance -> !instance.phase().isEnded())
                .forEach(instance -> {
                    Set<String> streams = new TreeSet<>();
                    List<InstanceView.Stage> runs = instance.stages();
                    for (int i = 0; i < runs.size(); i++) {
                        if (runs.get(i).state() != InstanceView.StageState.DONE) {
                            stages.merge(runs.get(i).name(), 1L, Long::sum);
                            instance.graph()
                                    .stage(i)
                                    .outputs()
                                    .forEach(output -> streams.add(output.stream().toString()));
                        }
                    }
                    streams.forEach(stream -> outputs.merge(stream, 1L, Long::sum));
                });
        return ObjectBacklog.newBuilder()
                .setPaused(view.isPaused())
                .setUnfinished(view.counts().open())
                .putAllOutputs(outputs)
                .putAllStages(stages);
    }
}
