package io.hadron.client.internal.copy;

import io.hadron.proto.batch.Continuity;

/**
 * Says which batches of a partition to copy.
 *
 * @param streamId the id that the stream must have
 * @param proof the proof of the copy so far
 * @param from the start of a batch, at most the proof's end
 * @param until the end of a batch, or {@link Long#MAX_VALUE}. Later pushes have no batches
 * @param passesUndecided whether batches of open transactions come as gaps, without a wait
 * @param wantsIds whether deleted offsets come with the ids of their records
 * @param takesDense whether the copy keeps the lineage of a dense stream
 * @param passesDamage whether offsets that cannot be read come as a loss. Older nodes fail instead
 */
public record CopyRequest(
        long streamId,
        int partition,
        Continuity proof,
        long from,
        long until,
        boolean passesUndecided,
        boolean wantsIds,
        boolean takesDense,
        boolean passesDamage) {

    /** Only a copy that may hold the formats of feature level 14 asks for ids. */
    public CopyRequest withIds() {
        return new CopyRequest(
                streamId,
                partition,
                proof,
                from,
                until,
                passesUndecided,
                true,
                takesDense,
                passesDamage);
    }

    /** Returns a request that a dense stream refuses. */
    public CopyRequest spacedOnly() {
        return new CopyRequest(
                streamId,
                partition,
                proof,
                from,
                until,
                passesUndecided,
                wantsIds,
                false,
                passesDamage);
    }

    /** Asks for all decided batches that the copy lacks. */
    public static CopyRequest following(long streamId, int partition, Continuity proof) {
        return new CopyRequest(
                streamId, partition, proof, proof.end(), Long.MAX_VALUE, false, false, true, false);
    }
}
