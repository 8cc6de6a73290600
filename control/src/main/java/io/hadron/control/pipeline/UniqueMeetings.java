package io.hadron.control.pipeline;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.CallSpec;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.state.RevisionGraph;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the pipelines with {@code unique} that the key of one instance could reach twice: from
 * several outputs, items, rounds or calls, or on a ring that leads back to them.
 *
 * @param own the name of the instance's pipeline
 * @param graph the instance's revision
 */
record UniqueMeetings(MetadataView metadata, QualifiedName own, RevisionGraph graph) {
    /** Tells whether the key could reach a reader of this stream twice. */
    boolean meetsTwice(PipelineInfo reader, StreamInfo stream) {
        int records = 0;
        for (int i = 0; i < graph.size(); i++) {
            StageSpec stage = graph.stage(i);
            for (int output = 0; output < stage.outputs().size(); output++) {
                if (stream.name().equals(stage.outputs().get(output).stream())) {
                    records += stage.givesList(output) || graph.flow.loopOf(i) >= 0 ? 2 : 1;
                }
            }
        }
        return records > 1 || feedsOwn(reader);
    }

    /** Tells whether an output starts a {@code unique} child that its key could reach twice. */
    boolean startsChildTwice(StageSpec.Dependency output) {
        for (StageSpec stage : graph.spec().stages()) {
            CallSpec call = stage.call();
            if (call != null && (output.equals(call.with()) || output.equals(stage.each()))) {
                PipelineInfo child = metadata.pipeline(own.sibling(call.pipeline()));
                if (child != null
                        && child.spec().unique()
                        && (calls(call.pipeline()) > 1 || feedsOwn(child))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Rounds count once, since each ends after its children. */
    private int calls(ObjectName child) {
        int calls = 0;
        for (StageSpec stage : graph.spec().stages()) {
            CallSpec call = stage.call();
            if (call != null && call.pipeline().equals(child)) {
                calls += stage.each() != null ? 2 : 1;
            }
        }
        return calls;
    }

    /** Tells whether a pipeline is the instance's own, or leads to it by outputs and calls. */
    private boolean feedsOwn(PipelineInfo first) {
        Set<QualifiedName> seen = new HashSet<>();
        Deque<PipelineInfo> open = new ArrayDeque<>(List.of(first));
        while (!open.isEmpty()) {
            PipelineInfo each = open.remove();
            if (each.name().equals(own)) {
                return true;
            }
            if (seen.add(each.name())) {
                open.addAll(fedBy(each));
            }
        }
        return false;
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
            PipelineInfo child = metadata.pipeline(pipeline.name().sibling(name));
            if (child != null) {
                fed.add(child);
            }
        }
        return fed;
    }
}
