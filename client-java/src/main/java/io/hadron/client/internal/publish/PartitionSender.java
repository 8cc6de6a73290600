package io.hadron.client.internal.publish;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.internal.cluster.Backoff;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.LeaderSeeker;
import io.hadron.client.internal.cluster.Route;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.IdVerdict;
import io.hadron.proto.wire.ProduceRequest;
import io.hadron.proto.wire.ProduceResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends the batches of one partition in order and handles the answers. Runs on the event loop.
 *
 * <p>A batch keeps its sequence number in all attempts, so that the node recognizes repeated
 * batches. After a retryable failure, the sender waits until all open attempts have ended, then
 * sends all unacknowledged batches again in order. This is called a rewind.
 *
 * <p>Giving up a batch leaves a gap in the sequence, and the node refuses all later numbers. The
 * remaining batches then get new numbers under a new producer id, but only if they certainly were
 * not stored: otherwise a retry could create duplicates. Batches that may have been stored are
 * first sent again one by one with their old numbers, until the node's answer is definite.
 */
final class PartitionSender implements LeaderSeeker.Seeking {
    /** Most unacknowledged batches. Nodes remember 16 per producer, so this must be less. */
    static final int MAX_IN_FLIGHT = 12;

    private static final int MIN_IN_FLIGHT = 5;

    /** Unacknowledged bytes that suffice for full speed. */
    private static final int BYTES_IN_FLIGHT = 4 << 20;

    private static final Duration GRACE = Duration.ofSeconds(10);
    private static final long LONGEST_SERVER_WAIT_MS = 30_000;

    private final SendLoop owner;
    private final int partition;
    private final PartitionQueue queue;
    private final Backoff backoff;
    private final LeaderSeeker leader;
    private final Unconfirmed inFlight = new Unconfirmed();
    private final int maxInFlight;
    private final int partitions;
    private final Numbering numbering;

    private @Nullable Route route;
    private @Nullable HadronException lastError;
    private int outstanding;
    private long group;
    private boolean rewinding;
    private boolean asking;
    private boolean paused;

    /** Whether the send loop's list contains this sender. Used by the send loop only. */
    boolean listed;

    private boolean held;
    private boolean leaving;

    /**
     * Creates the sender of one partition.
     *
     * @param partitions number of partitions of the stream
     * @param identity producer id to use; null = request one before sending
     */
    PartitionSender(
            SendLoop owner, int partition, int partitions, @Nullable ProducerIdentity identity) {
        this.owner = owner;
        this.partitions = partitions;
        this.partition = partition;
        this.queue = new PartitionQueue(owner.memory());
        this.numbering = new Numbering(identity, owner.options().compression());
        this.maxInFlight =
                Math.max(
                        MIN_IN_FLIGHT,
                        Math.min(MAX_IN_FLIGHT, BYTES_IN_FLIGHT / owner.options().batchBytes()));
        this.backoff = owner.lane().backoff();
        this.leader = LeaderSeeker.early(owner.lane(), owner.stream(), partition, this);
    }

    PartitionQueue queue() {
        return queue;
    }

    /** Returns the reason why records are waiting; null = they are not. */
    @Nullable HadronException trouble() {
        return lastError != null || isIdle()
                ? lastError
                : inFlight.silence(owner.stream(), partition, route);
    }

    boolean isIdle() {
        return inFlight.isEmpty() && queue.isEmpty();
    }

    /** Pauses or resumes sending. */
    void hold(boolean value) {
        held = value;
    }

    /** Refuses new records, since the number of partitions changed. Finishes the old ones. */
    void leave() {
        leaving = true;
        queue.close();
    }

    /** Returns whether all batches are either acknowledged or in {@link #moved}. */
    boolean hasLeft() {
        inFlight.release(queue.takeOlderThan(System.nanoTime() + 1));
        return inFlight.isEmpty();
    }

    boolean nothingInFlight() {
        return inFlight.isEmpty();
    }

    /** Returns the batches that no node has stored. Their records move to the new partitions. */
    ArrayDeque<Batch> moved() {
        return inFlight.leaving();
    }

    /** Returns whether a new batch may be sent now. */
    boolean canSend() {
        Route to = route;
        return !rewinding
                && !held
                && !leaving
                && numbering.isSound()
                && inFlight.size() < maxInFlight
                && to != null
                && to.connection().isOpen();
    }

    /** Returns the next batch for {@link #send}; null = none may be sent now. */
    @Nullable Batch takeNext(boolean alsoOpen) {
        return canSend() ? queue.take(alsoOpen) : null;
    }

    void send(Batch batch) {
        numbering.number(batch);
        inFlight.add(batch);
        attempt(batch);
    }

    /** Takes the next step before sending: find the leader, get a producer id, or rewind. */
    void advance() {
        if (paused || asking || held || !needsLeader()) {
            return;
        }
        Route to = route;
        if (to == null || !to.connection().isOpen()) {
            route = null;
            leader.seek();
        } else if (!numbering.hasIdentity()) {
            findIdentity();
        } else if (outstanding == 0 && (rewinding || numbering.isBroken())) {
            rewind();
        }
    }

    private void rewind() {
        if (numbering.isOutdated() && !numbering.nextEpoch(inFlight)) {
            numbering.dropIdentity();
            findIdentity();
            return;
        }
        Batch head = inFlight.first();
        if (numbering.isBroken()) {
            if (head != null && head.mayBeApplied()) {
                attempt(head);
            } else {
                numbering.dropIdentity();
                findIdentity();
            }
            return;
        }
        rewinding = false;
        // An attempt may fail at once and start the next rewind.
        for (Batch batch : inFlight.all()) {
            if (!rewinding) {
                attempt(batch);
            }
        }
    }

    @Override
    public boolean needsLeader() {
        return !isIdle() || numbering.isBroken();
    }

    @Override
    public void found(Route found) {
        if (group != found.group()) {
            // The stream was deleted and created again, so its old batches are gone.
            inFlight.forEach(Batch::certainlyNotApplied);
            group = found.group();
        }
        route = found;
        if (!leader.isReady()) {
            queue.stuck(true);
        }
        owner.wake();
    }

    @Override
    public void delayed(HadronException why) {
        lastError = why;
        queue.stuck(true);
    }

    @Override
    public void failed(HadronException why) {
        lastError = why;
        failAll(why);
    }

    /** The old leader still ends its open requests. Then the new one gets all batches. */
    @Override
    public void moved(Route from) {
        if (from.equals(route)) {
            route = null;
        }
        if (outstanding > 0) {
            rewinding = true;
            queue.stuck(true);
            owner.lane().later(LeaderSeeker.GRACE_MS, () -> endSilence(from));
        }
        owner.wake();
    }

    private void endSilence(Route from) {
        if (rewinding && outstanding > 0 && from.connection().isOpen()) {
            from.connection().close(LeaderSeeker.silent(from));
        }
    }

    /** Stops the sender after the last batch. */
    void close() {
        leader.close();
    }

    private void findIdentity() {
        asking = true;
        owner.newIdentity()
                .whenComplete((found, failure) -> {
                    asking = false;
                    if (failure != null) {
                        notNow(Calls.errorOf(failure));
                    } else {
                        numbering.restart(found, inFlight);
                        rewinding = !inFlight.isEmpty();
                    }
                    owner.wake();
                });
    }

    /** Handles a failure before sending: retries later, or fails all records. */
    private void notNow(HadronException error) {
        lastError = error;
        if (error.retryable()) {
            pause(error);
        } else {
            failAll(error);
        }
    }

    private void pause(HadronException error) {
        if (!paused) {
            paused = true;
            owner.lane()
                    .later(
                            backoff.nextMs(error.fault().retryAfter()),
                            () -> {
                                paused = false;
                                owner.wake();
                            });
        }
    }

    private void attempt(Batch batch) {
        Route to = route;
        if (to == null) {
            rewinding = true;
            return;
        }
        long leftMs = owner.leftMs(batch);
        long waitMs = Math.max(1, Math.min(leftMs, LONGEST_SERVER_WAIT_MS));
        ProduceRequest request =
                owner.request(to, waitMs, batch.dependsOnCount() ? partitions : -1);
        outstanding++;
        long correlation = to.connection().nextCorrelation();
        to.connection()
                .send(
                        correlation,
                        Method.PRODUCE,
                        batch.begin(correlation, request),
                        GRACE.plusMillis(waitMs),
                        new Reply(batch, to));
    }

    /** Handles the answer to one attempt. */
    private final class Reply implements ReplyHandler {
        private final Batch batch;
        private final Route by;

        private Reply(Batch batch, Route by) {
            this.batch = batch;
            this.by = by;
        }

        @Override
        public void replied(Frame frame) throws FrameException {
            ProduceResponse response = frame.header(ProduceResponse.parser());
            outstanding--;
            batch.ended(false);
            backoff.reset();
            lastError = null;
            owner.succeeded();
            leader.worked();
            queue.stuck(false);
            if (response.getLeftOutCount() > 0) {
                leaveOut(batch, response.getLeftOutList());
            } else {
                confirm(batch, response);
            }
            owner.wake();
        }

        @Override
        public void failed(HadronException error) {
            outstanding--;
            batch.ended(error.outcome() == Outcome.UNKNOWN && by.group() == group);
            rewinding = true;
            attemptFailed(batch, by, error);
            owner.wake();
        }
    }

    private void confirm(Batch batch, ProduceResponse response) {
        inFlight.remove(batch);
        if (!batch.expired()) {
            batch.succeed(partition, response.getBaseOffset(), response.getDuplicate());
        }
        owner.memory().give(batch);
    }

    private void leaveOut(Batch batch, List<IdVerdict> verdicts) {
        numbering.outdate();
        rewinding = true;
        new LeftOutRecords(owner, partition, batch).settle(verdicts, inFlight);
    }

    private void attemptFailed(Batch batch, Route by, HadronException error) {
        ErrorCode code = error.code();
        if (code == ErrorCode.OUT_OF_ORDER_SEQUENCE || code == ErrorCode.STALE_PRODUCER) {
            numberRefused(batch, error);
            return;
        }
        lastError = error;
        if (!error.retryable()) {
            refused(batch, error);
            return;
        }
        if (code == ErrorCode.PARTITIONS_CHANGED) {
            // Nodes check this before they store a new batch, so none of these is stored.
            batch.certainlyNotApplied();
            inFlight.clearDoubtAfter(batch);
            owner.lane().doubt(owner.stream());
        }
        queue.stuck(true);
        if (SendFailures.leaderIsInDoubt(code)) {
            dropRoute(by, error);
        } else {
            pause(error);
        }
        if (batch.expired()) {
            giveUp(batch, error);
        }
    }

    /** Handles a refused sequence number. Only the refusal of the first batch counts. */
    private void numberRefused(Batch batch, HadronException error) {
        if (batch.expired()) {
            giveUp(batch, error);
        } else if (batch == inFlight.first() && !numbering.isOutdated()) {
            boolean lost = SendFailures.lacksAcknowledged(error.code(), owner.options().acks());
            if (batch.mayBeApplied() && (numbering.isBroken() || !lost)) {
                giveUp(batch, error);
            } else {
                inFlight.forEach(Batch::certainlyNotApplied);
                numbering.breakOff();
            }
        }
    }

    private void dropRoute(Route by, HadronException error) {
        if (error.code() == ErrorCode.CONNECTION_LOST) {
            // The old attempt may still arrive. Only a new connection keeps the order.
            by.connection().close(error);
        }
        if (by.equals(route)) {
            route = null;
            leader.again(error);
        }
    }

    /** Splits a batch in halves until the one record that causes the error is alone. */
    private void refused(Batch batch, HadronException error) {
        if (batch.records() < 2
                || batch.expired()
                || batch.mayBeApplied()
                || !SendFailures.mayConcernOneRecord(error.code())) {
            giveUp(batch, error);
            return;
        }
        inFlight.clearDoubtAfter(batch);
        inFlight.halve(batch, owner.repacking());
        numbering.breakOff();
    }

    /** Ends an unacknowledged batch without success. */
    private void giveUp(Batch batch, HadronException error) {
        boolean unknown = batch.mayBeApplied();
        if (!unknown) {
            inFlight.clearDoubtAfter(batch);
        }
        inFlight.remove(batch);
        numbering.breakOff();
        rewinding = true;
        if (!batch.expired()) {
            fail(batch, error.fault(), unknown, error);
        }
        owner.memory().give(batch);
    }

    /** Fails the records that have timed out. */
    void expire(long limitNanos) {
        end(limitNanos, this::timeOver, lastError);
    }

    /** Fails all records, since retrying is useless. */
    void failAll(HadronException error) {
        end(System.nanoTime() + 1, batch -> error.fault(), error);
    }

    /** Fails the batches that got their first record before this time. */
    private void end(long limitNanos, Function<Batch, Fault> why, @Nullable HadronException cause) {
        for (Batch batch : inFlight.all()) {
            if (batch.openedNanos() - limitNanos < 0 && !batch.expired()) {
                if (batch.awaiting()) {
                    // The connection uses the batch's memory until the answer arrives.
                    fail(batch, why.apply(batch), true, cause);
                    batch.expire();
                } else {
                    giveUp(batch, HadronException.of(why.apply(batch), cause));
                }
            }
        }
        List<Batch> unsent = queue.takeOlderThan(limitNanos);
        unsent.addAll(inFlight.leavingOlderThan(limitNanos));
        for (Batch batch : unsent) {
            fail(batch, why.apply(batch), false, cause);
            owner.memory().give(batch);
        }
    }

    private void fail(Batch batch, Fault fault, boolean unknown, @Nullable Throwable cause) {
        batch.fail(
                SendFailures.told(batch, owner.stream() + "/" + partition, fault, unknown, cause));
    }

    private Fault timeOver(Batch batch) {
        return SendFailures.timeOver(batch, owner.options().deliveryTimeout(), trouble());
    }

    /** Closes the open batch. Returns the batches whose end means that all have ended. */
    List<Batch> lastOnes() {
        if (leaving) {
            return inFlight.withLeaving();
        }
        Batch queued = queue.seal();
        Batch newest = queued == null ? inFlight.last() : queued;
        return newest == null ? List.of() : List.of(newest);
    }
}
