package io.hadron.client.internal.publish;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.proto.wire.IdVerdict;
import io.hadron.proto.wire.ProduceResponse;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished batches of one partition, and the ways in which they end: confirmed, split,
 * refused or timed out. {@link PartitionSender} explains rewinds and gaps. Runs on the event loop.
 */
final class PartitionBatches {
    private final SendLoop owner;
    private final int partition;
    private final PartitionQueue queue;
    private final Unconfirmed inFlight = new Unconfirmed();
    private final Numbering numbering;
    private boolean rewinding;

    PartitionBatches(SendLoop owner, int partition, @Nullable ProducerIdentity identity) {
        this.owner = owner;
        this.partition = partition;
        this.queue = new PartitionQueue(owner.memory());
        this.numbering = new Numbering(identity, owner.options().compression());
    }

    PartitionQueue queue() {
        return queue;
    }

    Unconfirmed inFlight() {
        return inFlight;
    }

    Numbering numbering() {
        return numbering;
    }

    boolean isIdle() {
        return inFlight.isEmpty() && queue.isEmpty();
    }

    /** Returns whether the unacknowledged batches must be sent again before any new one. */
    boolean isRewinding() {
        return rewinding;
    }

    void beginRewind() {
        rewinding = true;
    }

    void endRewind() {
        rewinding = false;
    }

    void confirm(Batch batch, ProduceResponse response) {
        inFlight.remove(batch);
        if (!batch.expired()) {
            batch.succeed(partition, response.getBaseOffset(), response.getDuplicate());
        }
        owner.memory().give(batch);
    }

    void leaveOut(Batch batch, List<IdVerdict> verdicts) {
        numbering.outdate();
        rewinding = true;
        new LeftOutRecords(owner, partition, batch).settle(verdicts, inFlight);
    }

    /** Handles a refused sequence number. Only the refusal of the first batch counts. */
    void numberRefused(Batch batch, HadronException error) {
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

    /** Splits a batch in halves until the one record that causes the error is alone. */
    void refused(Batch batch, HadronException error) {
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
    void giveUp(Batch batch, HadronException error) {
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

    void failAll(HadronException error) {
        end(System.nanoTime() + 1, batch -> error.fault(), error);
    }

    /** Fails the batches that got their first record before this time. */
    void end(long limitNanos, Function<Batch, Fault> why, @Nullable HadronException cause) {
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
}
