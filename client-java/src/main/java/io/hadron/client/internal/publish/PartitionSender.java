package io.hadron.client.internal.publish;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Calls;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends the batches of one partition in order. Runs on the event loop.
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
final class PartitionSender {
    /** Most unacknowledged batches. Nodes remember 16 per producer, so this must be less. */
    static final int MAX_IN_FLIGHT = 12;

    private static final int MIN_IN_FLIGHT = 5;

    /** Unacknowledged bytes that suffice for full speed. */
    private static final int BYTES_IN_FLIGHT = 4 << 20;

    private final SendLoop owner;
    private final PartitionBatches batches;
    private final ProduceAttempts attempts;
    private final PartitionQueue queue;
    private final Unconfirmed inFlight;
    private final int maxInFlight;
    private final Numbering numbering;

    private boolean asking;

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
        this.batches = new PartitionBatches(owner, partition, identity);
        this.queue = batches.queue();
        this.inFlight = batches.inFlight();
        this.numbering = batches.numbering();
        this.maxInFlight =
                Math.max(
                        MIN_IN_FLIGHT,
                        Math.min(MAX_IN_FLIGHT, BYTES_IN_FLIGHT / owner.options().batchBytes()));
        this.attempts = new ProduceAttempts(owner, partition, partitions, batches);
    }

    PartitionQueue queue() {
        return queue;
    }

    /** Returns the reason why records are waiting; null = they are not. */
    @Nullable HadronException trouble() {
        return attempts.trouble();
    }

    /** Returns the milliseconds until the oldest waiting record times out. */
    long leftMs() {
        long openedNanos = queue.oldestNanos();
        for (Batch batch : inFlight.withLeaving()) {
            if (!batch.expired() && batch.openedNanos() - openedNanos < 0) {
                openedNanos = batch.openedNanos();
            }
        }
        return owner.leftMs(openedNanos, attempts.lastSlowedNanos());
    }

    boolean isIdle() {
        return batches.isIdle();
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

    /** Returns the number of unacknowledged batches. */
    int inFlight() {
        return inFlight.size();
    }

    /** Returns the batches that no node has stored. Their records move to the new partitions. */
    ArrayDeque<Batch> moved() {
        return inFlight.leaving();
    }

    /** Returns whether a new batch may be sent now. */
    boolean canSend() {
        return !batches.isRewinding()
                && !held
                && !leaving
                && numbering.isSound()
                && inFlight.size() < maxInFlight
                && attempts.hasRoute();
    }

    /** Returns the next batch for {@link #send}; null = none may be sent now. */
    @Nullable Batch takeNext(boolean alsoOpen) {
        return canSend() ? queue.take(alsoOpen) : null;
    }

    void send(Batch batch) {
        numbering.number(batch);
        inFlight.add(batch);
        attempts.begin(batch);
    }

    /** Takes the next step before sending: find the leader, get a producer id, or rewind. */
    void advance() {
        if (attempts.isPaused() || asking || held || !attempts.needsLeader()) {
            return;
        }
        if (!attempts.hasRoute()) {
            attempts.seekLeader();
        } else if (!numbering.hasIdentity()) {
            findIdentity();
        } else if (attempts.allEnded() && (batches.isRewinding() || numbering.isBroken())) {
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
                attempts.begin(head);
            } else {
                numbering.dropIdentity();
                findIdentity();
            }
            return;
        }
        batches.endRewind();
        // An attempt may fail at once and start the next rewind.
        for (Batch batch : inFlight.all()) {
            if (!batches.isRewinding()) {
                attempts.begin(batch);
            }
        }
    }

    /** Stops the sender after the last batch. */
    void close() {
        attempts.close();
    }

    private void findIdentity() {
        asking = true;
        owner.newIdentity()
                .whenComplete((found, failure) -> {
                    asking = false;
                    if (failure != null) {
                        attempts.notNow(Calls.errorOf(failure));
                    } else {
                        numbering.restart(found, inFlight);
                        if (inFlight.isEmpty()) {
                            batches.endRewind();
                        } else {
                            batches.beginRewind();
                        }
                    }
                    owner.wake();
                });
    }

    /** Fails the records that have timed out. */
    void expire(long limitNanos) {
        if (attempts.lastSlowedNanos() - limitNanos <= 0) {
            batches.end(limitNanos, this::timeOver, attempts.lastError());
        }
    }

    /** Fails all records, since retrying is useless. */
    void failAll(HadronException error) {
        batches.failAll(error);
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
