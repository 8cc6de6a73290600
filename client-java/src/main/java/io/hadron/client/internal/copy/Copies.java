package io.hadron.client.internal.copy;

import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.StreamName;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Reads partitions for copies, and fills mirrors that have no link. Thread-safe; nothing blocks.
 */
public final class Copies {
    private final Lane lane;

    public Copies(Lane lane) {
        this.lane = lane;
    }

    /** Returns the id of the cluster. Makes one attempt. */
    public CompletableFuture<String> clusterId() {
        return onLoop(lane::anyNode).thenApply(node -> node.welcome().getClusterId());
    }

    /** Returns the id, the partitions and the limits of a stream. Makes one attempt. */
    public CompletableFuture<SourceStream> stream(String stream) {
        StreamName name = StreamName.parse(stream);
        return onLoop(() -> {
            lane.doubt(name);
            return lane.stream(name)
                    .thenApply(info ->
                            new SourceStream(
                                    info.getId(),
                                    info.getPartitionsCount(),
                                    info.getMaxRecordBytes()));
        });
    }

    /**
     * Starts to read a partition.
     *
     * @param windowBytes the most bytes of unfinished parts from one node, for all readers of this
     *     object together
     */
    public CopyReader read(
            String stream, CopyRequest request, int windowBytes, CopyListener listener) {
        CopyReader reader =
                new CopyReader(lane, StreamName.parse(stream), request, windowBytes, listener);
        reader.start();
        return reader;
    }

    /** Returns a writer for one partition of the mirror with this id. It needs no closing. */
    public Importer importer(String stream, long streamId, int partition) {
        return new Importer(lane, StreamName.parse(stream), streamId, partition);
    }

    private <T> CompletableFuture<T> onLoop(Supplier<CompletableFuture<T>> call) {
        return CompletableFuture.supplyAsync(call, lane.loop()).thenCompose(result -> result);
    }
}
