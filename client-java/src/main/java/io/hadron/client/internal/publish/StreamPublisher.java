package io.hadron.client.internal.publish;

import io.hadron.client.AsyncPublisher;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.Interceptor;
import io.hadron.client.Partitioner;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Receipt;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.WhenFull;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.publish.PartitionQueue.Choice;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link Publisher} for the application's threads. */
public final class StreamPublisher implements Publisher {
    private static final long CLOSE_SECONDS = 30;

    private final String name;
    private final PublisherOptions options;
    private final SendLoop loop;
    private final BatchMemory memory;
    private final StreamLayout layout;
    private final RecordRules rules;
    private final List<Interceptor> interceptors;
    private final Runnable onClose;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile int sticky;
    private volatile boolean closed;

    StreamPublisher(
            SendLoop loop,
            StreamLayout layout,
            java.util.function.Consumer<StreamPublisher> onClose) {
        this.name = loop.stream().toString();
        this.options = loop.options();
        this.loop = loop;
        this.memory = loop.memory();
        this.layout = layout;
        this.interceptors = loop.lane().options().interceptors();
        this.rules = new RecordRules(name, loop.lane());
        this.onClose = () -> onClose.accept(this);
    }

    @Override
    public String stream() {
        return name;
    }

    @Override
    public int partitions() {
        return layout.senders().length;
    }

    @Override
    public Receipt publish(Event event) {
        loop.lane().refuseOnClientThread("publish(event)");

        FutureReceipt receipt = new FutureReceipt(name);
        publish(event, receipt);
        loop.callerBlocks();
        return Calls.await(receipt);
    }

    @Override
    public CompletableFuture<Receipt> publishAsync(Event event) {
        FutureReceipt receipt = new FutureReceipt(name);
        try {
            publish(event, receipt);
        } catch (HadronException e) {
            receipt.failed(e);
        }
        return receipt;
    }

    @Override
    public @Nullable String check(Event event) {
        return rules.check(event, layout.limits(), layout.info());
    }

    @Override
    public AsyncPublisher async() {
        return new AsyncPublisher() {
            @Override
            public CompletableFuture<Receipt> publish(Event event) {
                return publishAsync(event);
            }

            @Override
            public CompletableFuture<Void> flush() {
                return flushAsync();
            }
        };
    }

    @Override
    public void publish(Event event, ReceiptCallback callback) {
        if (interceptors.isEmpty()) {
            enqueue(event, callback);
            return;
        }
        InterceptedEvent intercepted = new InterceptedEvent(event, callback);
        try {
            enqueue(intercepted.through(interceptors, name), intercepted);
        } catch (RuntimeException e) {
            intercepted.refused(e);
            throw e;
        }
    }

    private void enqueue(Event event, ReceiptCallback callback) {
        if (closed) {
            throw closed(name);
        }
        byte[] key = event.key();
        byte[] value = event.value();
        int keyBytes = key == null ? 0 : key.length;
        int valueBytes = value == null ? 0 : value.length;
        List<RecordHeader> headers = rules.headersOf(event);
        int bytes = 0;
        if (keyBytes + (long) valueBytes > layout.limits().plainBytes() || !headers.isEmpty()) {
            bytes = rules.checkedSize(limitsFor(headers), keyBytes, valueBytes, headers);
        }
        rules.checkKey(event, layout.limits());
        long timestamp = rules.timeOf(event, layout.limits());
        while (!offer(event, timestamp, headers, bytes, callback)) {
            // Retry: the number of partitions has changed, or there is room again.
        }
    }

    /**
     * The node judges a redriven record by its compressed size, if the record has its batch alone.
     */
    private StreamLimits limitsFor(List<RecordHeader> headers) {
        if (options.compression() != Compression.NONE) {
            // Only the work id may follow that header.
            for (int i = Math.max(0, headers.size() - 2); i < headers.size(); i++) {
                if (headers.get(i).key().equals(ReservedHeaders.REDRIVEN_FROM)) {
                    return layout.limits().unsized();
                }
            }
        }
        return layout.limits();
    }

    /** Adds a record to a batch. Returns false if the caller must choose the partition again. */
    private boolean offer(
            Event event,
            long timestamp,
            List<RecordHeader> headers,
            int bytes,
            ReceiptCallback callback) {
        PartitionSender[] senders = layout.senders();
        int partition = rules.partition(options.partitioner(), event, senders.length);
        boolean roams = partition == Partitioner.ANY;
        Choice choice =
                roams && senders.length > 1
                        ? Choice.ROAMS
                        : roams || event.partition() != Event.ANY_PARTITION
                                ? Choice.NAMED
                                : Choice.BY_COUNT;
        PartitionSender sender = senders[roams ? stickyPartition(senders) : partition];
        while (true) {
            switch (sender.queue().append(event, timestamp, headers, bytes, choice, callback)) {
                case ADDED -> {
                    return true;
                }
                case BEGAN -> {
                    loop.signalSoon(sender);
                    return true;
                }
                case BEGAN_NEXT -> {
                    loop.signal(sender);
                    return true;
                }
                case FULL -> {
                    loop.signal(sender);
                    sender = senders[nextPartition(senders)];
                }
                case NO_ROOM -> {
                    loop.signal(sender);
                    awaitRoom(bytes);
                    return false;
                }
                case CLOSED -> {
                    if (closed) {
                        throw closed(name);
                    }
                    return false;
                }
            }
        }
    }

    /**
     * Returns the partition for records that may go anywhere: the same one until its batch is full
     * or sent, or until its leader is missing. Races between threads only cause smaller batches.
     */
    private int stickyPartition(PartitionSender[] senders) {
        int current = sticky % senders.length;
        PartitionQueue queue = senders[current].queue();
        boolean stays = senders.length == 1 || queue.isFilling();
        if (stays && !queue.isStuck()) {
            return current;
        }
        int next = nextPartition(senders);
        if (stays && senders[next].queue().isStuck()) {
            next = current; // all partitions are waiting
        }
        sticky = next;
        return next;
    }

    /**
     * Returns the next partition in turn. Skips partitions without a working leader, unless all are
     * in that state.
     */
    private int nextPartition(PartitionSender[] senders) {
        int first = (sticky + 1) % senders.length;
        int next = first;
        while (senders[next].queue().isStuck()) {
            next = (next + 1) % senders.length;
            if (next == first) {
                break;
            }
        }
        sticky = next;
        return next;
    }

    static HadronException closed(String stream) {
        return Failures.of(
                ErrorCode.CANCELLED, Outcome.DEFINITE, "the publisher of " + stream + " is closed");
    }

    private void awaitRoom(int bytes) {
        if (options.whenFull() == WhenFull.REFUSE || loop.lane().onClientThread()) {
            throw rules.refused(
                    ErrorCode.BACKPRESSURE,
                    memory.usedBytes() + " bytes are unacknowledged, the buffer is full");
        }
        try {
            long deadline = System.nanoTime() + options.deliveryTimeout().toNanos();
            if (!memory.awaitRoom(bytes, deadline)
                    && !loop.lane().slowdowns().delayedPublishes(options.deliveryTimeout())) {
                String full =
                        "the buffer had no room for "
                                + options.deliveryTimeout().toMillis()
                                + " ms";
                HadronException why = loop.trouble();
                throw why == null
                        ? rules.refused(ErrorCode.TIMEOUT, full + "; nothing was confirmed")
                        : HadronException.of(
                                why.fault()
                                        .withOutcome(Outcome.DEFINITE)
                                        .during("publishing to " + name + ": " + full),
                                why);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw rules.refused(
                    ErrorCode.CANCELLED, "interrupted while waiting for room in the buffer");
        }
    }

    @Override
    public void flush() {
        loop.lane().refuseOnClientThread("flush()");
        Calls.await(flushAsync());
    }

    public void burst(Runnable publishing) {
        loop.burst(publishing);
        var unused = flushAsync();
    }

    private CompletableFuture<Void> flushAsync() {
        return CompletableFuture.supplyAsync(loop::flush, loop.lane().loop())
                .thenCompose(flushed -> flushed);
    }

    @Override
    public long bufferedBytes() {
        return memory.usedBytes();
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            CompletableFuture<Void> flushed =
                    CompletableFuture.runAsync(layout::close, loop.lane().loop())
                            .thenCompose(unused -> loop.flush());
            loop.lane()
                    .slowdowns()
                    .orTimeout(flushed, Duration.ofSeconds(CLOSE_SECONDS))
                    .whenComplete((done, late) -> {
                        if (late != null) {
                            abandon();
                        }
                        loop.lane().loop().execute(layout::end);
                        memory.close();
                        onClose.run();
                        ended.complete(null);
                    });
        }
        if (!loop.lane().onClientThread()) {
            Calls.despiteInterrupt(this::awaitEnd);
        }
    }

    private void awaitEnd() {
        try {
            ended.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            abandon();
        } catch (ExecutionException e) {
            throw new IllegalStateException("closing a publisher must not fail", e);
        }
    }

    private void abandon() {
        loop.lane().loop().execute(() -> loop.failAll(closed(name)));
    }
}
