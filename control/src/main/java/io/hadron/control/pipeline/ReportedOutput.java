package io.hadron.control.pipeline;

import io.hadron.proto.wire.Failure;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An output that a worker has sent.
 *
 * @param bytes a batch of one uncompressed record, on the heap
 * @param flaw why the bytes are not such a batch, or null
 */
public record ReportedOutput(ByteBuffer bytes, @Nullable Failure flaw) {}
