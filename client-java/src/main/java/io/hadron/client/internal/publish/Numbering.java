package io.hadron.client.internal.publish;

import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import org.jspecify.annotations.Nullable;

/**
 * Assigns sequence numbers to the batches of one partition, under the publisher's current producer
 * id. Runs on the event loop.
 */
final class Numbering {
    private final Compression compression;
    private @Nullable ProducerIdentity identity;
    private int next;
    private boolean broken;
    private boolean outdated;

    Numbering(@Nullable ProducerIdentity identity, Compression compression) {
        this.identity = identity;
        this.compression = UsableCompression.of(compression);
    }

    /** Returns whether new batches can be numbered. */
    boolean isSound() {
        return identity != null && !broken && !outdated;
    }

    boolean hasIdentity() {
        return identity != null;
    }

    /** Returns whether the sequence has a gap that will never be filled. */
    boolean isBroken() {
        return broken;
    }

    void breakOff() {
        broken = true;
    }

    /**
     * Whether an OutTable stream has left records out, so that all unacknowledged batches need new
     * numbers.
     */
    boolean isOutdated() {
        return outdated;
    }

    void outdate() {
        outdated = true;
    }

    /**
     * Starts a new sequence in the next epoch. Returns false if the producer id has no epoch left.
     */
    boolean nextEpoch(Iterable<Batch> batches) {
        ProducerIdentity as = identity;
        if (as == null || as.epoch() == Short.MAX_VALUE) {
            return false;
        }
        restart(new ProducerIdentity(as.id(), (short) (as.epoch() + 1)), batches);
        return true;
    }

    void dropIdentity() {
        identity = null;
    }

    /** Assigns the next sequence numbers to a batch. */
    void number(Batch batch) {
        ProducerIdentity as = identity;
        if (as == null) {
            throw new IllegalStateException("a batch is numbered without an identity");
        }
        batch.stamp(new ProducerStamp(as.id(), as.epoch(), next), compression);
        next = ProducerStamp.sequenceAfter(next, batch.records());
    }

    /**
     * Starts a new sequence. The batches must not have been stored under their old numbers, unless
     * they go to an OutTable stream, which recognizes their records.
     */
    void restart(ProducerIdentity as, Iterable<Batch> batches) {
        identity = as;
        broken = false;
        next = 0;
        for (Batch batch : batches) {
            if (!outdated) {
                batch.certainlyNotApplied();
            }
            number(batch);
        }
        outdated = false;
    }
}
