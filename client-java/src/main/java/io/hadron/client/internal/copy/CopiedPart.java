package io.hadron.client.internal.copy;

import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.Lineage;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One push of a source.
 *
 * @param offset the first offset of the batches
 * @param next the offset after them
 * @param batches checked and converted, in heap memory that the receiver owns; may be empty
 * @param lineage of the batches; null unless the stream is dense
 * @param proof the proof of the copy with these batches
 * @param done returns the bytes to the window. Run it once, on any thread
 * @param damage null unless the batches begin a loss that stands for unreadable offsets
 */
public record CopiedPart(
        long offset,
        long next,
        SourceEnds source,
        ByteBuffer batches,
        @Nullable Lineage lineage,
        Continuity proof,
        Runnable done,
        @Nullable Damage damage) {
    /**
     * @param end the offset after the damage. Its gaps may go on in the next parts
     */
    public record Damage(long end, String cause) {}
}
