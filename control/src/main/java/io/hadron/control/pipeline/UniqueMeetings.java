package io.hadron.control.pipeline;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.CallSpec;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TypePattern;
import io.hadron.core.pipeline.state.RevisionGraph;
import io.hadron.core.pipeline.view.PipelinesView.Held;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.batch.UnwrappedRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the key of a task's instance could reach a pipeline with {@code unique} twice: from
 * several outputs, items, rounds or calls, or on a ring that leads back to it. That pipeline would
 * drop the second record.
 */
record UniqueMeetings(MetadataView metadata, Held task) {
    /**
     * @param stream that of the declared output
     */
    boolean isMetTwice(
            StageSpec.Output declared, @Nullable StreamInfo stream, ReportedOutput output) {
        if (stream != null) {
            for (PipelineInfo reader : metadata.pipelinesOf(stream.id())) {
                if (reader.spec().unique()
                        && triggers(reader, output)
                        && (records(stream.name()) > 1 || feedsOwn(reader))) {
                    return true;
                }
            }
        }
        var name = new StageSpec.Dependency(task.spec().name(), declared.name());
        for (StageSpec stage : task.graph().spec().stages()) {
            CallSpec call = stage.call();
            if (call != null && (name.equals(call.with()) || name.equals(stage.each()))) {
                PipelineInfo child =
                        child(metadata.pipeline(task.ref().pipeline()), call.pipeline());
                if (child != null
                        && child.spec().unique()
                        && (calls(call.pipeline()) > 1 || feedsOwn(child))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean triggers(PipelineInfo reader, ReportedOutput output) {
        List<String> triggers = reader.spec().triggers();
        String type =
                Events.text(
                        UnwrappedRecord.of(Events.record(output.bytes())), ReservedHeaders.TYPE);
        if (type == null || triggers.isEmpty()) {
            return triggers.isEmpty();
        }
        return triggers.stream().anyMatch(trigger -> TypePattern.parse(trigger).matches(type));
    }

    /** Counts the records that an instance may send to a stream. Two stands for many. */
    private int records(QualifiedName stream) {
        RevisionGraph graph = task.graph();
        int records = 0;
        for (int i = 0; i < graph.size(); i++) {
            StageSpec stage = graph.stage(i);
            for (int output = 0; output < stage.outputs().size(); output++) {
                if (stream.equals(stage.outputs().get(output).stream())) {
                    records += stage.givesList(output) || graph.flow.loopOf(i) >= 0 ? 2 : 1;
                }
            }
        }
        return records;
    }

    /** Counts the children likewise. Rounds count once, since each ends after its children. */
    private int calls(ObjectName child) {
        int calls = 0;
        for (StageSpec stage : task.graph().spec().stages()) {
            CallSpec call = stage.call();
            if (call != null && call.pipeline().equals(child)) {
                calls += stage.each() != null ? 2 : 1;
            }
        }
        return calls;
    }

    /** Tells whether a pipeline is the instance's own, or leads to it by outputs and calls. */
    private boolean feedsOwn(PipelineInfo first) {
        Set<ObjectId> seen = new HashSet<>();
        Deque<PipelineInfo> open = new ArrayDeque<>(List.of(first));
        while (!open.isEmpty()) {
            PipelineInfo each = open.remove();
            if (seen.add(each.id())) {
                open.addAll(fedBy(each));
            }
        }
        return seen.contains(task.ref().pipeline());
    }

    private @Nullable PipelineInfo child(@Nullable PipelineInfo caller, ObjectName name) {
        return caller == null ? null : metadata.pipeline(caller.name().sibling(name));
    }

    private List<PipelineInfo> fedBy(PipelineInfo pipeline) {
        List<PipelineInfo> fed = new ArrayList<>();
        for (StageSpec stage : pipeline.spec().stages()) {
            for (QualifiedName name : stage.streams()) {
                StreamInfo stream = metadata.stream(name);
                if (stream != null) {
                    fed.addAll(metadata.pipelinesOf(stream.id()));
                }
            }
        }
        for (ObjectName name : pipeline.spec().callees()) {
            PipelineInfo child = child(pipeline, name);
            if (child != null) {
                fed.add(child);
            }
        }
        return fed;
    }
}
