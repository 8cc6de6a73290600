package io.hadron.client.internal.publish;

import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.internal.cluster.Backoff;
import io.hadron.client.internal.cluster.LeaderSeeker;
import io.hadron.client.internal.cluster.Route;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.ProduceRequest;
import io.hadron.proto.wire.ProduceResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Sends batches to the leader of one partition and handles the answers. It follows the leader when
 * that changes, and backs off after a failure. Runs on the event loop.
 */
final class ProduceAttempts implements LeaderSeeker.Seeking {
    private static final Duration GRACE = Duration.ofSeconds(10);
    private static final long LONGEST_SERVER_WAIT_MS = 30_000;

    private final SendLoop owner;
    private final PartitionBatches batches;
    private final int partition;
    private final int partitions;
    private final Backoff backoff;
    private final LeaderSeeker leader;
    private @Nullable Route route;
    private @Nullable HadronException lastError;
    private int outstanding;
    private long group;
    private long slowedNanos;
    private boolean paused;

    ProduceAttempts(SendLoop owner, int partition, int partitions, PartitionBatches batches) {
        this.owner = owner;
        this.partition = partition;
        this.partitions = partitions;
        this.batches = batches;
        this.slowedNanos = System.nanoTime() - owner.options().deliveryTimeout().toNanos();
        this.backoff = owner.lane().backoff();
        this.leader = LeaderSeeker.early(owner.lane(), owner.stream(), partition, this);
    }

    boolean hasRoute() {
        Route to = route;
        return to != null && to.connection().isOpen();
    }

    void seekLeader() {
        route = null;
        leader.seek();
    }

    boolean isPaused() {
        return paused;
    }

    boolean allEnded() {
        return outstanding == 0;
    }

    @Nullable HadronException lastError() {
        return lastError;
    }

    private boolean isSlowed() {
        Route to = route;
        return lastError == null && to != null && to.connection().pace().delaysPublishes();
    }

    /** The delivery timeout counts from this time at the earliest: a quota must fail no record. */
    long lastSlowedNanos() {
        if (isSlowed()) {
            slowedNanos = System.nanoTime();
        }
        return slowedNanos;
    }

    @Nullable HadronException trouble() {
        return lastError != null || batches.isIdle() || isSlowed()
                ? lastError
                : batches.inFlight().silence(owner.stream(), partition, route);
    }

    /** A search without records could end in a refusal that is outdated for the next record. */
    @Override
    public boolean needsLeader() {
        return !batches.isIdle();
    }

    @Override
    public void found(Route found) {
        if (group != found.group()) {
            // The stream was deleted and created again, so its old batches are gone.
            batches.inFlight().forEach(Batch::certainlyNotApplied);
            group = found.group();
        }
        route = found;
        if (!leader.isReady()) {
            batches.queue().stuck(true);
        }
        owner.wake();
    }

    @Override
    public void delayed(HadronException why) {
        lastError = why;
        batches.queue().stuck(true);
    }

    @Override
    public void failed(HadronException why) {
        lastError = why;
        batches.failAll(why);
    }

    /** The old leader still ends its open requests. Then the new one gets all batches. */
    @Override
    public void moved(Route from) {
        if (from.equals(route)) {
            route = null;
        }
        if (outstanding > 0) {
            batches.beginRewind();
            batches.queue().stuck(true);
            owner.lane().later(LeaderSeeker.GRACE_MS, () -> endSilence(from));
        }
        owner.wake();
    }

    private void endSilence(Route from) {
        if (batches.isRewinding() && outstanding > 0 && from.connection().isOpen()) {
            if (from.connection().pace().delaysPublishes()) {
                slowedNanos = System.nanoTime();
                owner.lane().later(LeaderSeeker.GRACE_MS, () -> endSilence(from));
            } else {
                from.connection().close(LeaderSeeker.silent(from));
            }
        }
    }

    /** Handles a failure before sending: retries later, or fails all records. */
    void notNow(HadronException error) {
        lastError = error;
        if (error.retryable()) {
            pause(error);
        } else {
            batches.failAll(error);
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

    void begin(Batch batch) {
        Route to = route;
        if (to == null) {
            batches.beginRewind();
            return;
        }
        long leftMs = owner.leftMs(batch.openedNanos(), lastSlowedNanos());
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
        public Object line() {
            return owner;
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
            batches.queue().stuck(false);
            if (response.getLeftOutCount() > 0) {
                batches.leaveOut(batch, response.getLeftOutList());
            } else {
                batches.confirm(batch, response);
            }
            owner.wake();
        }

        @Override
        public void failed(HadronException error) {
            outstanding--;
            batch.ended(error.outcome() == Outcome.UNKNOWN && by.group() == group);
            batches.beginRewind();
            attemptFailed(batch, by, error);
            owner.wake();
        }
    }

    private void attemptFailed(Batch batch, Route by, HadronException error) {
        ErrorCode code = error.code();
        if (code == ErrorCode.OUT_OF_ORDER_SEQUENCE || code == ErrorCode.STALE_PRODUCER) {
            batches.numberRefused(batch, error);
            return;
        }
        lastError = error;
        if (!owner.lane().repeatsAfter(error)) {
            if (error instanceof HadronException.Unauthorized && by.equals(route)) {
                route = null; // the next search brings the pushed metadata back
            }
            batches.refused(batch, error);
            return;
        }
        if (code == ErrorCode.PARTITIONS_CHANGED) {
            // Nodes check this before they store a new batch, so none of these is stored.
            batch.certainlyNotApplied();
            batches.inFlight().clearDoubtAfter(batch);
            owner.lane().doubt(owner.stream());
        }
        batches.queue().stuck(true);
        if (SendFailures.leaderIsInDoubt(code)) {
            dropRoute(by, error);
        } else {
            pause(error);
        }
        if (batch.expired()) {
            batches.giveUp(batch, error);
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

    void close() {
        leader.close();
    }
}
