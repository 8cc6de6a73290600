package io.hadron.links;

import io.hadron.proto.batch.Lineage;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The batches of one push, from any kind of source.
 *
 * @param lineage null for a spaced stream
 * @param first the first offset that the source still has
 * @param start the first offset that a dense mirror may show
 * @param done returns the bytes to the window
 */
record SourceBatches(
        ByteBuffer bytes, @Nullable Lineage lineage, long first, long start, Runnable done) {}
