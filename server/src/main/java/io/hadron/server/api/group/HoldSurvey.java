package io.hadron.server.api.group;

import io.hadron.control.stream.RetentionHold;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.RecordHolders;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.proto.wire.BacklogRequest;
import io.hadron.proto.wire.RecordHold;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.Target;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the groups, pipelines and connectors that are in the way of their streams' retention. */
public record HoldSurvey(BacklogCollector nodes) {
    private static final int MOST_HOLDS = 1_000;
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Comparator<RecordHold> WORST_FIRST =
            Comparator.comparingLong(RecordHold::getLost)
                    .thenComparingLong(RecordHold::getHeld)
                    .reversed();

    /**
     * Asks all nodes, and blocks. A silent node is left out: the checks of groups and pipelines
     * name its partitions.
     *
     * @param namespace empty = all
     */
    List<RecordHold> all(String namespace, Guard guard) throws InterruptedException {
        MetadataView view = nodes.metadata().get();
        if (view.streams().stream()
                .noneMatch(stream -> isIn(stream.name(), namespace) && mayBeHeld(view, stream))) {
            return List.of();
        }
        BacklogRequest request = BacklogRequest.newBuilder().setHoldsOf(namespace).build();
        return summed(
                nodes.askAll(view, request, PATIENCE).stream()
                        .flatMap(answer -> answer.getHoldsList().stream())
                        .filter(hold ->
                                guard.allows(
                                        Right.VIEW, Target.of(ObjectRef.parse(hold.getHolder())))));
    }

    /** Returns the holds on the partitions for which this node answers. It waits for no shard. */
    public List<RecordHold> local(String namespace) {
        MetadataView view = nodes.metadata().get();
        return summed(
                nodes.partitions().all().stream()
                        .filter(partition -> isIn(partition.place().name(), namespace))
                        .flatMap(partition -> holdsOn(partition, view)));
    }

    private static boolean mayBeHeld(MetadataView view, StreamInfo stream) {
        return RecordHolders.exist(view, stream)
                || stream.copy().sparesRestored()
                || !RecordHolders.ofLetters(view, stream.name(), stream.spec().retention())
                        .isEmpty();
    }

    private static boolean isIn(QualifiedName stream, String namespace) {
        return namespace.isEmpty() || namespace.equals(stream.namespace().value());
    }

    private static Stream<RecordHold> holdsOn(StreamController partition, MetadataView view) {
        List<RetentionHold.Report> reports = partition.trims().hold().reports();
        if (reports.isEmpty() || !(partition.isServing() || partition.dormancy().isStandIn())) {
            return Stream.empty();
        }
        return reports.stream().flatMap(report -> named(report, partition.place().name(), view));
    }

    /** Returns nothing for a holder that was deleted after the report. */
    private static Stream<RecordHold> named(
            RetentionHold.Report report, QualifiedName stream, MetadataView view) {
        RecordHold.Builder hold =
                RecordHold.newBuilder()
                        .setStream(stream.toString())
                        .setHeld(report.held())
                        .setLost(report.lost())
                        .setLetters(
                                view.letterOwnersOf(stream).stream()
                                        .anyMatch(owner -> owner.id().equals(report.holder())));
        GroupInfo group = view.group(report.holder());
        PipelineInfo pipeline = view.pipeline(report.holder());
        if (group != null) {
            hold.setHolder(Owned.ownerOrSelf(group.ref()).toString())
                    .setFollowing(group.spec().mirror());
        } else if (pipeline != null) {
            hold.setHolder(pipeline.ref().toString()).setFollowing(pipeline.mirror());
        } else {
            return Stream.empty();
        }
        return Stream.of(hold.build());
    }

    private static List<RecordHold> summed(Stream<RecordHold> parts) {
        Map<String, RecordHold> sums = new TreeMap<>();
        parts.forEach(part ->
                sums.merge(part.getHolder() + " " + part.getStream(), part, HoldSurvey::sum));
        return sums.values().stream().sorted(WORST_FIRST).limit(MOST_HOLDS).toList();
    }

    private static RecordHold sum(RecordHold one, RecordHold other) {
        return one.toBuilder()
                .setHeld(one.getHeld() + other.getHeld())
                .setLost(one.getLost() + other.getLost())
                .build();
    }
}
