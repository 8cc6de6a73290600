package io.hadron.server.node;

import io.hadron.control.node.Partitions;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.model.QualifiedName;
import io.hadron.server.metrics.PerStreamCollector.HeldStream;
import io.hadron.storage.Store;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Lists the users' streams on this node for a scrape. */
record StreamSample(Partitions partitions, Store store) implements Supplier<List<HeldStream>> {
    @Override
    public List<HeldStream> get() {
        Map<QualifiedName, HeldStream> streams = new HashMap<>();
        for (StreamController partition : partitions.all()) {
            PartitionPlace place = partition.place();
            if (!SystemStreams.contains(place.name()) && !place.name().name().isOwned()) {
                long bytes =
                        partition.isServing() || partition.dormancy().isStandIn()
                                ? store.bounds(partition.log().group()).sizeBytes()
                                : 0;
                streams.merge(
                        place.name(),
                        new HeldStream(
                                place.stream().value(),
                                place.name().namespace().value(),
                                place.name().name().value(),
                                bytes),
                        StreamSample::sum);
            }
        }
        return List.copyOf(streams.values());
    }

    /** A deleted stream may still be here beside its successor, which has the higher id. */
    private static HeldStream sum(HeldStream a, HeldStream b) {
        return new HeldStream(
                Math.max(a.id(), b.id()), a.namespace(), a.name(), a.bytes() + b.bytes());
    }
}
