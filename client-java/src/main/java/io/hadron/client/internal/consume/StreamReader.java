package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.Message;
import io.hadron.client.ReadMemory;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.UndecidedListener;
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
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads partitions of a stream. Any thread. */
final class StreamReader implements Reader, PartitionChannel.Owner, LostOffsets {
    private static final long REFRESH_MS = 30_000;

    private final Map<Long, Long> lostOffsets = new ConcurrentHashMap<>();
    private final Lane lane;
    private final StreamName stream;
    private final ReadSettings settings;
    private final @Nullable ReadAccount account;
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
    private final PartitionWaits waits;
    private @Nullable Future<?> refreshing;
    private volatile boolean closing;

    /**
     * Creates a reader.
     *
     * @param readsAll whether to read partitions that are added later, too
     */
    StreamReader(
            Lane lane,
            StreamName stream,
            ReadSettings settings,
            int[] partitions,
            boolean readsAll,
            Consumer<StreamReader> onClose) {
        this.readsAll = readsAll;
        this.lane = lane;
        this.stream = stream;
        this.settings = settings;
        ReadMemory memory = settings.memory();
        this.account = memory == null ? null : new ReadAccount(memory, settings.bufferBytes());
        this.partitions = partitions;
        this.inbox = new ReadInbox(partitions.length);
        this.onClose = onClose;
        this.wait = new Wait(lane.notices(), "reading " + stream);
        this.waits = new PartitionWaits(new Wait(lane.notices(), "reading " + stream));
    }

    @Override
    public Lane lane() {
        return lane;
    }

    @Override
    public PartitionWaits waits() {
        return waits;
    }

    StreamName stream() {
        return stream;
    }

    /** Returns an empty loan; null = the reader shares no memory. */
    ReadAccount.@Nullable Loan loan() {
        return account == null ? null : account.loan();
    }

    /** Ends the reader if it is bound to a stream that another one has replaced. */
    boolean endsIfReplaced() {
        StreamInfo known = lane.known(stream);
        boolean replaced =
                settings.streamId() != 0 && known != null && known.getId() != settings.streamId();
        if (replaced) {
            end(Failures.of(ErrorCode.UNKNOWN_STREAM, stream + " was deleted and created again"));
        }
        return replaced;
    }

    /**
     * Returns the start position for new partitions: all their records are newer than this reader.
     */
    StartAt startOfNew() {
        return settings.start() instanceof StartAt.Time ? settings.start() : StartAt.first();
    }

    ReadInbox inbox() {
        return inbox;
    }

    /** Returns the origin that must precede the first offset of a partition; null = any. */
    @Nullable Long expectedOrigin(int partition) {
        return settings.origins().get(partition);
    }

    @Override
    public Map<Long, Long> lostOffsets() {
        return lostOffsets;
    }

    boolean skipsUndecided() {
        return settings.skipped() != null;
    }

    boolean withAddressed() {
        return settings.withAddressed();
    }

    /** Reports that a partition has met an open transaction. */
    void undecided(int partition, io.hadron.proto.wire.ReadPush push) {
        String id = TransactionIds.text(push.getTransaction());
        UndecidedListener skipped = settings.skipped();
        if (skipped == null) {
            lane.notices()
                    .tell(
                            "Reading "
                                    + stream
                                    + "/"
                                    + partition
                                    + " is held up at offset "
                                    + push.getOffset()
                                    + " by the open transaction "
                                    + id
                                    + "; see hadron tx describe "
                                    + id);
            return;
        }
        try {
            skipped.skipped(id, partition, push.getOffset(), push.getSkipped());
        } catch (RuntimeException e) {
            end(Calls.errorOf(e));
        }
    }

    /**
     * Opens all partitions. Runs on the event loop; the future completes when all partitions are
     * open.
     */
    CompletableFuture<Void> open(int creditBytes) {
        for (int i = 0; i < partitions.length; i++) {
            StartAt start = settings.starts().getOrDefault(partitions[i], settings.start());
            channels.add(new ReadChannel(this, i, partitions[i], creditBytes, start));
        }
        channels.forEach(ReadChannel::start);
        if (readsAll) {
            lane.listen(stream, -1, learn);
            refreshLater();
            learn();
        }
        Future<?> timeout =
                lane.loop()
                        .schedule(
                                () ->
                                        ready.completeExceptionally(
                                                lastError == null ? closed() : lastError),
                                lane.options().requestTimeout().toMillis(),
                                TimeUnit.MILLISECONDS);
        // The timer would keep a short-lived reader in memory.
        ready.whenComplete((done, failure) -> timeout.cancel(false));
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
            ReadChannel added =
                    new ReadChannel(
                            this, i, i, credit, settings.starts().getOrDefault(i, startOfNew()));
            channels.add(added);
            added.start();
        }
    }

    /** Refreshes the metadata regularly, for nodes that do not push changes. */
    private void refresh() {
        if (!closing) {
            lane.doubt(stream);
            lane.stream(stream).thenRun(learn);
            refreshLater();
        }
    }

    private void refreshLater() {
        refreshing = lane.loop().schedule(this::refresh, REFRESH_MS, TimeUnit.MILLISECONDS);
    }

    void opened(int index) {
        wait.over(true);
        opened.set(index);
        if (opened.cardinality() == partitions.length) {
            ready.complete(null);
        }
    }

    @Override
    public void notNow(HadronException error) {
        lastError = error;
        if (!closing) {
            wait.meets(error, Wait.NO_LIMIT);
        }
    }

    @Override
    public void end(HadronException why) {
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
    public @Nullable String waitsFor() {
        return waits.cause();
    }

    @Override
    public long position(int partition) {
        return place(partition).offset();
    }

    @Override
    public long originBefore(int partition) {
        return place(partition).originBefore();
    }

    private ReadInbox.Place place(int partition) {
        int[] read = partitions;
        for (int i = 0; i < read.length; i++) {
            if (read[i] == partition) {
                return inbox.place(i);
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
            if (account != null) {
                account.close();
            }
            lane.loop()
                    .execute(() -> {
                        if (refreshing != null) {
                            refreshing.cancel(false);
                        }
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
