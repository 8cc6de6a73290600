package io.hadron.client.internal.publish;

import io.hadron.client.AsyncPublisher;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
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
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The implementation of {@link Publisher} for the application's threads. */
public final class StreamPublisher implements Publisher {
    private static final long CLOSE_SECONDS = 30;

    private final String name;
    private final PublisherOptions options;
    private final SendLoop loop;
    private final BatchMemory memory;
    private final StreamLayout layout;
    private final String source;
    private final String idPrefix = UUID.randomUUID() + "-";
    private final AtomicLong nextId = new AtomicLong();
    private final Runnable onClose;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final NowAndThen expired = new NowAndThen();
    private final NowAndThen corrected = new NowAndThen();
    private volatile int sticky;
    private volatile boolean closed;

    StreamPublisher(
            SendLoop loop,
            StreamLayout layout,
            String source,
            java.util.function.Consumer<StreamPublisher> onClose) {
        this.name = loop.stream().toString();
        this.options = loop.options();
        this.loop = loop;
        this.memory = loop.memory();
        this.layout = layout;
        this.source = source;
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
        if (closed) {
            throw closed(name);
        }
        byte[] key = event.key();
        byte[] value = event.value();
        int keyBytes = key == null ? 0 : key.length;
        int valueBytes = value == null ? 0 : value.length;
        List<RecordHeader> headers = event.publishedHeaders(this::newId, source);
        int bytes = 0;
        if (keyBytes + (long) valueBytes > layout.limits().plainBytes() || !headers.isEmpty()) {
            bytes = checkedSize(keyBytes, valueBytes, headers);
        }
        long timestamp = timeOf(event);
        while (!offer(event, timestamp, headers, bytes, callback)) {
            // Retry: the number of partitions has changed, or there is room again.
        }
    }

    /**
     * Returns the record's timestamp after checking it: retention deletes records by timestamp, so
     * a wrong one would silently lose the record.
     */
    private long timeOf(Event event) {
        long now = System.currentTimeMillis();
        boolean byClock = event.timestamp() == Event.NOW;
        long given = byClock ? now : event.timestamp();
        long retention = layout.limits().retentionMs();
        String problem = RecordTime.problemOf(given);
        if (problem != null && (given >= RecordTime.EARLIEST_MS || (byClock && retention > 0))) {
            throw refused(
                    ErrorCode.INVALID_TIMESTAMP,
                    byClock ? "the clock of this machine is wrong: " + problem : problem);
        }
        if (byClock || retention == 0 || now - given <= retention) {
            return given;
        }
        long meant = problem == null ? given : RecordTime.meantBy(given, now);
        if (meant != given && corrected.isDue(now)) {
            tell(problem + ". The record is published as one of " + Instant.ofEpochMilli(meant));
        }
        if (now - meant > retention && expired.isDue(now)) {
            tell(
                    "a record of "
                            + Instant.ofEpochMilli(meant)
                            + " is older than the stream keeps records ("
                            + Duration.ofMillis(retention)
                            + "), so it is deleted soon after it is published");
        }
        return meant;
    }

    private void tell(String notice) {
        loop.lane().notices().tell("publishing to " + name + ": " + notice);
    }

    /** Adds a record to a batch. Returns false if the caller must choose the partition again. */
    private boolean offer(
            Event event,
            long timestamp,
            List<RecordHeader> headers,
            int bytes,
            ReceiptCallback callback) {
        PartitionSender[] senders = layout.senders();
        int partition = partition(event, senders.length);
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

    private int partition(Event event, int partitions) {
        int named = event.partition();
        int chosen =
                named == Event.ANY_PARTITION
                        ? options.partitioner().partition(event, partitions)
                        : named;
        if (chosen != Partitioner.ANY && (chosen < 0 || chosen >= partitions)) {
            throw refused(
                    ErrorCode.INVALID_REQUEST,
                    "there is no partition " + chosen + "; it has " + partitions);
        }
        return chosen;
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

    private static HadronException closed(String stream) {
        return Failures.of(
                ErrorCode.CANCELLED, Outcome.DEFINITE, "the publisher of " + stream + " is closed");
    }

    private int checkedSize(int keyBytes, int valueBytes, List<RecordHeader> headers) {
        long bound = BatchBuilder.singleRecordBound(keyBytes, valueBytes, headers);
        // Nodes allow for the fixed part of the encoding on top of the limit.
        long record = bound - BatchBuilder.singleRecordBound(0, 0, List.of());
        if (record > layout.limits().maxRecordBytes()) {
            throw refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    "the record needs up to "
                            + record
                            + " bytes, the stream's limit is "
                            + layout.limits().maxRecordBytes());
        }
        if (bound > layout.limits().maxBatchBytes()) {
            throw refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    "the record needs up to "
                            + bound
                            + " bytes; batches may have "
                            + layout.limits().maxBatchBytes());
        }
        return (int) bound;
    }

    private void awaitRoom(int bytes) {
        if (options.whenFull() == WhenFull.REFUSE || loop.lane().onClientThread()) {
            throw refused(
                    ErrorCode.BACKPRESSURE,
                    memory.usedBytes() + " bytes are unacknowledged, the buffer is full");
        }
        try {
            long deadline = System.nanoTime() + options.deliveryTimeout().toNanos();
            if (!memory.awaitRoom(bytes, deadline)) {
                String full =
                        "the buffer had no room for "
                                + options.deliveryTimeout().toMillis()
                                + " ms";
                HadronException why = loop.trouble();
                throw why == null
                        ? refused(ErrorCode.TIMEOUT, full + "; nothing was confirmed")
                        : HadronException.of(
                                why.fault()
                                        .withOutcome(Outcome.DEFINITE)
                                        .during("publishing to " + name + ": " + full),
                                why);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw refused(ErrorCode.CANCELLED, "interrupted while waiting for room in the buffer");
        }
    }

    private HadronException refused(ErrorCode code, String why) {
        return Failures.of(code, Outcome.DEFINITE, "publishing to " + name + ": " + why);
    }

    private String newId() {
        return idPrefix + Long.toString(nextId.getAndIncrement(), 36);
    }

    @Override
    public void flush() {
        loop.lane().refuseOnClientThread("flush()");
        Calls.await(flushAsync());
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
            CompletableFuture.runAsync(layout::close, loop.lane().loop())
                    .thenCompose(unused -> loop.flush())
                    .orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS)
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
            awaitEnd();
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
