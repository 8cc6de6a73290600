package io.hadron.client.internal.publish;

import io.hadron.client.HadronException;
import io.hadron.client.PublisherOptions;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Route;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.cluster.Wait;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Acks;
import io.hadron.proto.wire.AllocateProducerRequest;
import io.hadron.proto.wire.AllocateProducerResponse;
import io.hadron.proto.wire.ProduceRequest;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the batches of one publisher are sent. Unless noted otherwise, methods run on the
 * event loop.
 */
final class SendLoop {

    private static final long LONGEST_TICK_MS = 250;
    private static final long SHORTEST_TICK_MS = 10;

    /** The partitions that wait for an answer share this many batches, with at least one each. */
    static final int SHARED_IN_FLIGHT = 1_024;

    private final Lane lane;
    private final StreamName stream;
    private final PublisherOptions options;
    private final BatchMemory memory;
    private final BatchClock clock;
    private final SendPace pace;
    private final AtomicBoolean woken = new AtomicBoolean();
    private final AtomicInteger bursts = new AtomicInteger();
    private final ConcurrentLinkedQueue<PartitionSender> signalled = new ConcurrentLinkedQueue<>();
    private final List<PartitionSender> active = new ArrayList<>();
    private final Repacking repacking;
    private final Wait wait;
    private volatile @Nullable HadronException trouble;
    private final Runnable turn = this::turn;
    private final Runnable timerTurn = this::timerTurn;

    private volatile long timerNanos;
    private volatile boolean armed;

    /** No new batch is due before this time, unless it is full. */
    private volatile long gapEndNanos = System.nanoTime();

    private @Nullable ScheduledFuture<?> timer;
    private boolean ticking;
    private boolean succeeded;
    private @Nullable BooleanSupplier turnEnd;

    SendLoop(Lane lane, StreamName stream, PublisherOptions options, BatchMemory memory) {
        this.lane = lane;
        this.stream = stream;
        this.options = options;
        this.memory = memory;
        this.wait = new Wait(lane.notices(), "publishing to " + stream);
        this.repacking = new Repacking(memory, lane.codec());
        this.clock = new BatchClock(options.batchDelay().toNanos());
        this.pace = new SendPace(clock.delayNanos(), System.nanoTime());
    }

    Lane lane() {
        return lane;
    }

    StreamName stream() {
        return stream;
    }

    PublisherOptions options() {
        return options;
    }

    BatchMemory memory() {
        return memory;
    }

    /** Reports that a thread waits for the receipt of a queued record. Any thread. */
    void callerBlocks() {
        if (pace.callerBlocks()) {
            wake();
        }
    }

    Repacking repacking() {
        return repacking;
    }

    /** Runs an action at the end of every turn until it returns true. */
    void atTurnEnd(BooleanSupplier untilDone) {
        turnEnd = untilDone;
        wake();
    }

    /**
     * Creates the header of a PRODUCE request.
     *
     * @param partitions number of partitions when the partitioner chose this one; -1 = the choice
     *     did not depend on it
     */
    ProduceRequest request(Route to, long waitMs, int partitions) {
        return ProduceRequest.newBuilder()
                .setKnowsIds(true)
                .setGroup(to.group())
                .setAcks(wireAcks())
                .setTimeoutMs((int) waitMs)
                .setPartitions(partitions)
                .build();
    }

    private Acks wireAcks() {
        return switch (options.acks()) {
            case MAJORITY -> Acks.MAJORITY;
            case WRITE -> Acks.WRITE;
            case ALL -> Acks.ALL;
        };
    }

    /** Returns the milliseconds left to send a batch that was opened at this time. */
    long leftMs(long openedNanos, long slowedNanos) {
        long now = System.nanoTime();
        Duration age = Duration.ofNanos(Math.min(now - openedNanos, now - slowedNanos));
        return options.deliveryTimeout().minus(age).toMillis();
    }

    /** Requests a new producer id. */
    CompletableFuture<ProducerIdentity> newIdentity() {
        return lane.call(
                        Method.ALLOCATE_PRODUCER,
                        AllocateProducerRequest.getDefaultInstance(),
                        AllocateProducerResponse.parser())
                .thenApply(r -> new ProducerIdentity(r.getProducerId(), (short) r.getEpoch()));
    }

    /** Sends no batch before it is full or due, while the code runs. Any thread. */
    void burst(Runnable publishing) {
        bursts.incrementAndGet();
        try {
            publishing.run();
        } finally {
            bursts.decrementAndGet();
        }
    }

    /** Makes the event loop check a partition now. Any thread. */
    void signal(PartitionSender sender) {
        signalled.add(sender);
        wake();
    }

    /**
     * Makes the event loop check a partition within 1 ms, or at the end of the present gap. Does
     * nothing if a timer is due by then. Any thread.
     */
    void signalSoon(PartitionSender sender) {
        signalled.add(sender);
        // Read the timer after adding the signal: the timer clears the flag before it reads the
        // signals.
        long due = timerNanos;
        if ((due - gapEndNanos > 0 && due - System.nanoTime() > SendPace.SHORT_GAP_NANOS)
                || !armed) {
            wake();
        }
    }

    /** Makes the event loop check all active partitions. Any thread. */
    void wake() {
        if (!woken.get() && woken.compareAndSet(false, true)) {
            lane.loop().execute(turn);
        }
    }

    private void turn() {
        woken.set(false);
        takeSignalled();
        long now = System.nanoTime();
        long next = Long.MAX_VALUE;
        int unanswered = partitionsInFlight();
        boolean overlaps = unanswered > 0;
        int share = Math.max(1, SHARED_IN_FLIGHT / Math.max(1, unanswered));
        for (int i = 0; i < active.size(); i++) {
            PartitionSender sender = active.get(i);
            sender.advance();
            for (Batch full = sender.takeNext(false); full != null; full = sender.takeNext(false)) {
                sender.send(full);
            }
            if (sender.inFlight() < share) {
                next = Math.min(next, untilDue(sender, now, overlaps));
            }
        }
        if (next <= 0) {
            sendOpen(now, overlaps, share);
        } else if (next != Long.MAX_VALUE) {
            arm(now + next);
        }
        gapEndNanos = pace.notBeforeNanos(overlaps);
        BooleanSupplier waiting = turnEnd;
        if (waiting != null && waiting.getAsBoolean()) {
            turnEnd = null;
            wake();
        }
        active.removeIf(this::dropIfIdle);
        tickLater();
    }

    private void takeSignalled() {
        PartitionSender sender = signalled.poll();
        while (sender != null) {
            if (!sender.listed) {
                sender.listed = true;
                active.add(sender);
            }
            sender = signalled.poll();
        }
    }

    private boolean dropIfIdle(PartitionSender sender) {
        boolean idle = sender.isIdle();
        sender.listed = !idle;
        if (idle) {
            sender.queue().stuck(false); // the next record may try this partition again
        }
        return idle;
    }

    private int partitionsInFlight() {
        int count = 0;
        for (int i = 0; i < active.size(); i++) {
            count += active.get(i).inFlight() > 0 ? 1 : 0;
        }
        return count;
    }

    private long untilDue(PartitionSender sender, long now, boolean overlaps) {
        if (!sender.canSend()) {
            return Long.MAX_VALUE;
        }
        long opened = sender.queue().openedNanos();
        boolean idle = sender.inFlight() == 0 && bursts.get() == 0;
        return opened == Long.MIN_VALUE
                ? Long.MAX_VALUE
                : clock.untilDue(now, opened, idle, pace.notBeforeNanos(overlaps));
    }

    /**
     * Sends all open batches as soon as one is due, so that they share a flush here and a sync on
     * the node.
     *
     * @param share a partition with this many unanswered batches keeps its open one. A node pays
     *     for each batch, so a backlog is better kept here, where its records join one batch
     */
    private void sendOpen(long now, boolean overlaps, int share) {
        int records = 0;
        long oldest = Long.MIN_VALUE;
        long youngest = Long.MAX_VALUE;
        for (int i = 0; i < active.size(); i++) {
            Batch batch = active.get(i).takeNext(active.get(i).inFlight() < share);
            if (batch != null) {
                records += batch.records();
                oldest = Math.max(oldest, now - batch.openedNanos());
                youngest = Math.min(youngest, now - batch.filledNanos());
                active.get(i).send(batch);
            }
        }
        if (records > 0) {
            pace.sent(now, new SendPace.Sending(records, oldest, youngest, overlaps));
        }
    }

    private void arm(long atNanos) {
        if (timer != null && timerNanos - atNanos <= 0) {
            return;
        }
        if (timer != null) {
            timer.cancel(false);
        }
        timerNanos = atNanos;
        armed = true;
        timer =
                lane.loop()
                        .schedule(
                                timerTurn,
                                Math.max(0, atNanos - System.nanoTime()),
                                TimeUnit.NANOSECONDS);
    }

    private void timerTurn() {
        armed = false;
        timer = null;
        turn();
    }

    private void tickLater() {
        if (!ticking && !active.isEmpty()) {
            ticking = true;
            long eighth = options.deliveryTimeout().toMillis() / 8;
            lane.later(Math.max(SHORTEST_TICK_MS, Math.min(LONGEST_TICK_MS, eighth)), this::tick);
        }
    }

    private void tick() {
        ticking = false;
        long limit = System.nanoTime() - options.deliveryTimeout().toNanos();
        for (PartitionSender sender : List.copyOf(active)) {
            sender.expire(limit);
        }
        sayWhatIsWaitedFor();
        turn();
    }

    private void sayWhatIsWaitedFor() {
        HadronException found = null;
        for (int i = 0; i < active.size() && found == null; i++) {
            found = active.get(i).trouble();
        }
        trouble = found;
        if (found == null) {
            wait.over(succeeded);
        } else {
            succeeded = false;
            wait.meets(found, leastLeftMs());
        }
    }

    /** Each record has its own time limit, so a wait with some progress can outlast the timeout. */
    private long leastLeftMs() {
        long least = options.deliveryTimeout().toMillis();
        for (PartitionSender sender : active) {
            least = Math.min(least, sender.leftMs());
        }
        return Math.max(0, least);
    }

    /** Notes that a batch was acknowledged. */
    void succeeded() {
        succeeded = true;
    }

    /** Returns the problem that delays publishing; null = none. Any thread. */
    @Nullable HadronException trouble() {
        return trouble;
    }

    /**
     * Sends all buffered records. The future completes when each of them has succeeded or failed.
     */
    CompletableFuture<Void> flush() {
        takeSignalled();
        List<CompletableFuture<Void>> waits = new ArrayList<>();
        for (PartitionSender sender : active) {
            for (Batch last : sender.lastOnes()) {
                if (!last.expired()) {
                    CompletableFuture<Void> done = new CompletableFuture<>();
                    last.onDone(() -> done.complete(null));
                    waits.add(done);
                }
            }
        }
        turn();
        return CompletableFuture.allOf(waits.toArray(new CompletableFuture<?>[0]));
    }

    /** Fails all buffered records. */
    void failAll(HadronException error) {
        takeSignalled();
        active.forEach(sender -> sender.failAll(error));
    }
}
