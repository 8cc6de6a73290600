package io.hadron.client.internal.publish;

import io.hadron.client.PublisherOptions;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.proto.wire.StreamInfo;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Opens a publisher: looks up the stream and requests a producer id. */
public final class PublisherOpening {
    private static final int SMALLEST_BATCH = 4 << 10;

    private final Lane lane;
    private final StreamName stream;
    private final PublisherOptions options;
    private final Consumer<StreamPublisher> onClose;

    public PublisherOpening(
            Lane lane,
            StreamName stream,
            PublisherOptions options,
            Consumer<StreamPublisher> onClose) {
        this.lane = lane;
        this.stream = stream;
        this.options = options;
        this.onClose = onClose;
    }

    /** Opens the publisher. Runs on the event loop. */
    public CompletableFuture<StreamPublisher> open() {
        return lane.retrying(
                "opening a publisher of " + stream,
                lane.options().requestTimeout(),
                () ->
                        lane.stream(stream)
                                .thenCombine(lane.maxBatchBytes(), this::publisher)
                                .thenCompose(publisher -> publisher));
    }

    private CompletableFuture<StreamPublisher> publisher(StreamInfo info, int maxBatchBytes) {
        int partitions = Math.max(1, info.getPartitionsCount());
        // Each partition may have one batch being filled and one being sent.
        int share = options.bufferBytes() / (2 * partitions) - Batch.HEADROOM;
        int usual = Math.min(options.batchBytes(), Math.max(SMALLEST_BATCH, share));
        usual = maxBatchBytes == 0 ? usual : Math.min(usual, maxBatchBytes);
        BatchMemory memory =
                new BatchMemory(
                        usual,
                        options.bufferBytes(),
                        lane.codec(),
                        task -> lane.later(BatchMemory.SHRINK_MS, task));
        SendLoop loop = new SendLoop(lane, stream, options, memory);
        return loop.newIdentity()
                .thenApply(identity -> {
                    StreamLayout layout = new StreamLayout(loop, info, maxBatchBytes, identity);
                    layout.follow();
                    return new StreamPublisher(loop, layout, onClose);
                });
    }
}
