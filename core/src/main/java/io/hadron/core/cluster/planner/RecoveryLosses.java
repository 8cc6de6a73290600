package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.QualifiedName;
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

    /**
     * Returns the pipelines that a forced recovery of any partition of a stream pauses: those that
     * read it, and their callers, whose timeouts would cancel the paused children.
     */
    public static List<PipelineInfo> paused(MetadataView view, ObjectId stream) {
        if (view.featureLevel() < FeatureLevel.SAFE_DEFAULTS) {
            return List.of();
        }
        List<PipelineInfo> found = new ArrayList<>(view.pipelinesOf(stream));
        for (int i = 0; i < found.size(); i++) {
            QualifiedName callee = found.get(i).name();
            for (PipelineInfo caller : view.pipelines()) {
                if (caller.name().namespace().equals(callee.namespace())
                        && caller.spec().callees().contains(callee.name())
                        && !found.contains(caller)) {
                    found.add(caller);
                }
            }
        }
        return found.stream().filter(pipeline -> !pipeline.mirror()).toList();
    }

    private static void addUsers(List<String> losses, MetadataView view, StreamInfo stream) {
        if (view.stream(TransactionStream.NAME) != null && !SystemStreams.contains(stream.name())) {
            losses.add("recent transactions may remain in part");
        }
        if (stream.spec().dedupe() != null) {
            losses.add(
                    "the ids of lost records are forgotten, and their rows may be gone from the out table");
        }
        boolean guarded = view.featureLevel() >= FeatureLevel.SURVIVAL;
        boolean read = !view.groupsOf(stream.id()).isEmpty();
        if (read) {
            losses.add(
                    "acked messages, cancelled delays and redriven letters may come back, sinks may send records again, and a pause or seek may be undone");
            losses.add(
                    guarded
                            ? "dead letters may be written twice"
                            : "the next dead letters may be dropped as repeats");
        }
        addWriters(losses, view, stream);
        if (view.stream(KafkaGroupStream.NAME) != null) {
            losses.add(
                    guarded
                            ? "Kafka's groups go back to the end of this copy; stop consumers that ignore leader epochs first, or they skip new records"
                            : "Kafka's groups that have read lost records may skip new ones; move them with hadron group seek");
        }
        for (PipelineInfo pipeline : view.pipelines()) {
            if (pipeline.streamId().equals(stream.id())) {
                read = true;
                losses.add(
                        pipeline.ref()
                                + " may run finished stages again, and write their outputs twice; it may forget cancellations and other orders, and instances whose event is lost");
            }
            if (pipeline.spec().targets(pipeline.name()).contains(stream.name())) {
                losses.add(pipeline.ref() + " does not write lost outputs again");
            }
        }
        for (PipelineInfo pipeline : paused(view, stream.id())) {
            losses.add(
                    pipeline.ref()
                            + " is paused by the recovery; publish its lost events again, except triggers whose work was done, and then run hadron pipeline resume "
                            + pipeline.name());
        }
        if (read && !guarded) {
            losses.add(
                    "a group or pipeline that has read lost records must be deleted and created again; otherwise it stops, or skips new records");
        }
    }

    private static void addWriters(List<String> losses, MetadataView view, StreamInfo stream) {
        boolean ofGroup = OwnLetters.isName(stream.ref().name());
        if (ofGroup
                || view.groups().stream()
                        .anyMatch(group ->
                                group.name().namespace().equals(stream.name().namespace())
                                        && stream.name()
                                                .name()
                                                .equals(group.spec().deadLetter()))) {
            losses.add("lost dead letters are not written again");
        }
        if (stream.name().name().isOwned() && !ofGroup) {
            losses.add(
                    "the owner of this stream may repeat work, or lose a task; check it, and reset or apply it again if it stands still");
        }
    }
}
