package io.hadron.links;

import io.hadron.client.admin.StreamMetadata;
import io.hadron.client.internal.ClientTools;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.proto.wire.StateInstall;
import io.hadron.proto.wire.StateInstalled;
import io.hadron.proto.wire.StatePage;
import io.hadron.proto.wire.StateQuestion;
import io.hadron.proto.wire.StateSummary;
import io.hadron.server.api.backup.PipelineStates;
import io.hadron.server.api.link.LinkAccess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** A pipeline in one partition, at the source and on this node. Any thread; blocks. */
record PipelineEnds(StateLine line, PartitionCopy copy, Mirror mirror, String name)
        implements StateTransfer.Ends {
    @Override
    public long provenTerm() {
        return copy.provenTerm();
    }

    @Override
    public StatePage export(StateQuestion.Builder question)
            throws StateFailure, InterruptedException {
        // The state names its streams, and idempotency keys hold the pipeline's name.
        if (!mirror.spec().stream().namespace().equals(mirror.stream().name().namespace())) {
            throw new StateFailure(
                    "a pipeline follows only in the namespace that it has at the source", true);
        }
        try {
            StatePage page = StatePage.parseFrom(send(question).get());
            line.pace(page.getData().size());
            return page;
        } catch (ExecutionException e) {
            throw new StateFailure(SourceErrors.of(e).problem(), true);
        } catch (IOException e) {
            throw new StateFailure("the source's answer is malformed", false);
        }
    }

    /** Does not block. */
    CompletableFuture<byte[]> send(StateQuestion.Builder question) throws StateFailure {
        SourceView view = line.view;
        StreamMetadata stream = view == null ? null : view.stream(mirror);
        if (view == null || stream == null || copy.partition >= stream.partitions().size()) {
            throw new StateFailure("the source shows no such partition", true);
        }
        StreamMetadata.PartitionMetadata at = stream.partitions().get(copy.partition);
        return ClientTools.of(view.client().admin())
                .linkSource()
                .state(
                        at.leader(),
                        question.setGroup(at.group()).setName(name).build().toByteArray());
    }

    @Override
    public void install(StateInstall.Builder page) throws StateFailure, InterruptedException {
        StateInstalled result =
                PipelineStates.of(line.host.api())
                        .install(
                                List.of(page.setGroup(copy.group).setName(name).build()),
                                _ -> mirror.epoch())
                        .getFirst();
        if (result.hasFailure()) {
            throw StateFailure.of("here", result.getFailure());
        }
    }

    /** Returns the summary of the last whole round in the partition, or null if none is known. */
    @Nullable StateSummary stored() {
        return LinkAccess.of(line.host.api()).installedState(copy.group, name);
    }

    /**
     * Returns the mirrors with the records that a state relies on: its input, and its placed
     * outputs.
     */
    List<Mirror> needs(StateSummary state) {
        return Mirror.all(line.host.metadata()).stream()
                .filter(each ->
                        each.id().equals(mirror.id())
                                || (each.link().equals(mirror.link())
                                        && state.getStreamsList().contains(each.source())))
                .toList();
    }

    /** Returns the streams of a state that the document here does not name. */
    List<String> otherOutputs(StateSummary state) {
        List<String> others = new ArrayList<>(state.getStreamsList());
        PipelineInfo here =
                line.host.metadata().pipeline(mirror.stream().name().sibling(new ObjectName(name)));
        if (here != null) {
            here.spec().targets(here.name()).forEach(stream -> others.remove(stream.toString()));
        }
        return others;
    }
}
