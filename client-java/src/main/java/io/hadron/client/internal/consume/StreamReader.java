package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.cluster.Wait;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.StreamInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads partitions of a stream. Any thread. */
final class StreamReader implements Reader {
    private static final long REFRESH_MS = 30_000;

    private final Lane lane;
    private final StreamName stream;
    private final StartAt start;
    private final boolean readsAll;
    private final Runnable learn = this::learn;
    private final ReadInbox inbox;
    private final Consumer<StreamReader> onClose;
    private final List<ReadChannel> channels = new ArrayList<>();
    private final BitSet opened = new BitSet();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private @Nullable HadronException lastError;
    private volatile int[] partitions;
    private final Wait wait;
    private @Nullable ObjIntConsumer<String> skipped;
    private volatile boolean closing;

    /**
     * Creates a reader.
     *
     * @param readsAll whether to read partitions that are added later, too
     */
    StreamReader(
            Lane lane,
            StreamName stream,
            StartAt start,
            int[] partitions,
            boolean readsAll,
            Consumer<StreamReader> onClose) {
        this.readsAll = readsAll;
        this.lane = lane;
        this.stream = stream;
        this.start = start;
        this.partitions = partitions;
        this.inbox = new ReadInbox(partitions.length);
        this.onClose = onClose;
        this.wait = new Wait(lane.notices(), "reading " + stream);
    }

    Lane lane() {
        return lane;
    }

    StreamName stream() {
        return stream;
    }

    StartAt start() {
        return start;
    }

    /**
     * Returns the start position for new partitions: all their records are newer than this reader.
     */
    StartAt startOfNew() {
        return start instanceof StartAt.Time ? start : StartAt.first();
    }

    ReadInbox inbox() {
        return inbox;
    }

    boolean skipsUndecided() {
        return skipped != null;
    }

    /** Reports that a partition has met an open transaction. */
    void undecided(int partition, io.hadron.proto.wire.ReadPush push) {
        String id = TransactionIds.text(push.getTransaction());
        if (skipped == null) {
            lane.notices()
                    .tell(
                            "reading "
                                    + stream
                                    + "/"
                                    + partition
                                    + " waits at offset "
                                    + push.getOffset()
                                    + " for the open transaction "
                                    + id
                                    + "; see hadron tx describe "
                                    + id);
            return;
        }
        try {
            skipped.accept(id, push.getSkipped());
        } catch (RuntimeException e) {
            end(Calls.errorOf(e));
        }
    }

    /**
     * Opens all partitions. Runs on the event loop; the future completes when all partitions are
     * open.
     */
    CompletableFuture<Void> open(int creditBytes, @Nullable ObjIntConsumer<String> onSkipped) {
        skipped = onSkipped;
        for (int i = 0; i < partitions.length; i++) {
            channels.add(new ReadChannel(this, i, partitions[i], creditBytes, start));
        }
        channels.forEach(ReadChannel::start);
        if (readsAll) {
            lane.listen(stream, -1, learn);
            lane.later(REFRESH_MS, this::refresh);
            learn();
        }
        lane.later(
                lane.options().requestTimeout().toMillis(),
                () -> {
                    if (!ready.isDone()) {
                        ready.completeExceptionally(lastError == null ? closed() : lastError);
                    }
                });
        return ready;
    }

    /** Starts to read new partitions. */
    private void learn() {
        StreamInfo known = lane.known(stream);
        int before = channels.size();
        int now = known == null ? 0 : known.getPartitionsCount();
        if (now <= before || closing) {
            return;
        }
        inbox.grow(now);
        partitions = IntStream.range(0, now).toArray();
        int credit = channels.get(0).creditBytes();
        for (int i = before; i < now; i++) {
            ReadChannel added = new ReadChannel(this, i, i, credit, startOfNew());
            channels.add(added);
            added.start();
        }
    }

    /** Refreshes the metadata regularly, for nodes that do not push changes. */
    private void refresh() {
        if (!closing) {
            lane.doubt(stream);
            lane.stream(stream).thenRun(learn);
            lane.later(REFRESH_MS, this::refresh);
        }
    }

    void opened(int index) {
        wait.over(true);
        opened.set(index);
        if (opened.cardinality() == partitions.length) {
            ready.complete(null);
        }
    }

    void notNow(HadronException error) {
        lastError = error;
        if (!closing) {
            wait.meets(error, Wait.NO_LIMIT);
        }
    }

    void end(HadronException why) {
        inbox.end(why);
        ready.completeExceptionally(why);
    }

    @Override
    public @Nullable Message poll(Duration timeout) {
        lane.refuseOnClientThread("poll(timeout)");
        try {
            return inbox.take(GroupConsumer.deadline(timeout));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    @Override
    public boolean caughtUp() {
        return inbox.caughtUp();
    }

    @Override
    public long position(int partition) {
        int[] read = partitions;
        for (int i = 0; i < read.length; i++) {
            if (read[i] == partition) {
                return inbox.position(i);
            }
        }
        throw new IllegalArgumentException("partition " + partition + " is not read");
    }

    @Override
    public Iterator<Message> iterator() {
        return new PollIterator<>(this::poll);
    }

    @Override
    public void close() {
        if (!closing) {
            closing = true;
            inbox.end(closed());
            lane.loop()
                    .execute(() -> {
                        lane.unlisten(stream, learn);
                        channels.forEach(ReadChannel::close);
                    });
            onClose.accept(this);
        }
    }

    private HadronException closed() {
        return Failures.of(
                ErrorCode.CANCELLED, Outcome.DEFINITE, "the reader of " + stream + " is closed");
    }
}
