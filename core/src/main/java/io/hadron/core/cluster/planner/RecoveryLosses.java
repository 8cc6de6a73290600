package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Names the promises that a forced recovery of a partition may break. */
public final class RecoveryLosses {
    private RecoveryLosses() {}

    /**
     * @param leader the node whose replica is kept
     */
    public static List<String> of(MetadataView view, ControlGroup partition, NodeId leader) {
        StreamInfo stream = Objects.requireNonNull(view.stream(partition.stream()));
        List<String> losses = new ArrayList<>();
        if (stream.name().equals(TransactionStream.NAME)) {
            losses.add(
                    "commits that node "
                            + leader
                            + " does not hold count as rolled back, and a part of such a transaction may remain");
        } else if (stream.name().equals(KafkaGroupStream.NAME)) {
            losses.add(
                    "Kafka's groups go back to the offsets that node "
                            + leader
                            + " holds; a consumer without an offset follows its auto.offset.reset");
        } else {
            losses.add(
                    "records that node "
                            + leader
                            + " does not hold, though a majority of nodes "
                            + partition.establishedReplicas()
                            + " confirmed them, are lost");
            losses.add(
                    "acks and positions of consumer groups go back to what node "
                            + leader
                            + " holds");
            addUsers(losses, view, stream);
        }
        return losses.stream()
                .map(loss -> stream.name() + "/" + partition.partition() + ": " + loss)
                .toList();
    }

    private static void addUsers(List<String> losses, MetadataView view, StreamInfo stream) {
        if (view.stream(TransactionStream.NAME) != null && !SystemStreams.contains(stream.name())) {
            losses.add("recent transactions may remain in part");
        }
        if (stream.spec().dedupe() != null) {
            losses.add(
                    "the ids of lost records are forgotten, and their rows may be gone from the out table");
        }
        boolean read = !view.groupsOf(stream.id()).isEmpty();
        if (read) {
            losses.add(
                    "cancelled delays may come back, and the next dead letters may be dropped as repeats");
        }
        for (PipelineInfo pipeline : view.pipelines()) {
            if (pipeline.streamId().equals(stream.id())) {
                read = true;
                losses.add(
                        pipeline.ref()
                                + " may run finished stages again, and write their outputs twice");
            }
            if (pipeline.spec().targets(pipeline.name()).contains(stream.name())) {
                losses.add(pipeline.ref() + " does not write lost outputs again");
            }
        }
        if (read) {
            losses.add(
                    "a group or pipeline that has read lost records must be deleted and created again; otherwise it stops, or skips new records");
        }
    }
}
