package io.hadron.control.pipeline;

import io.hadron.control.stream.PartitionPlace;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.PipelineView;
import io.hadron.core.pipeline.PipelinesView;
import io.hadron.proto.wire.ObjectBacklog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reports the unfinished work of the pipelines of a partition. Shard thread only. */
record PipelineBacklog(PipelinesView pipelines, PartitionPlace place) {
    List<ObjectBacklog> count() {
        List<ObjectBacklog> all = new ArrayList<>();
        for (ObjectId id : pipelines.ids()) {
            PipelineView view = Objects.requireNonNull(pipelines.pipeline(id));
            all.add(of(view).setObject(id.value()).addPartitions(place.index()).build());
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
                    for (StageSpec stage : instance.stagesLeft()) {
                        stages.merge(stage.name(), 1L, Long::sum);
                        stage.streams().forEach(stream -> streams.add(stream.toString()));
                    }
                    streams.forEach(stream -> outputs.merge(stream, 1L, Long::sum));
                });
        return ObjectBacklog.newBuilder()
                .setPaused(view.isPaused())
                .setUnfinished(view.counts().open())
                .putAllOutputs(outputs)
                .putAllStages(stages);
    }

    List<String> trimWarnings(long lowMark) {
        List<String> warnings = new ArrayList<>();
        for (ObjectId id : pipelines.ids()) {
            PipelineView view = Objects.requireNonNull(pipelines.pipeline(id));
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
        return warnings;
    }
}
