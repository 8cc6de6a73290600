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
 */
public record CopyRequest(
        long streamId,
        int partition,
        Continuity proof,
        long from,
        long until,
        boolean passesUndecided) {
    /** Asks for all decided batches that the copy lacks. */
    public static CopyRequest following(long streamId, int partition, Continuity proof) {
        return new CopyRequest(streamId, partition, proof, proof.end(), Long.MAX_VALUE, false);
    }
}
