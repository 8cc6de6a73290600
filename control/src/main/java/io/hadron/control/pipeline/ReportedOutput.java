package io.hadron.control.pipeline;

import io.hadron.proto.wire.Failure;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An output that a worker has sent.
 *
 * @param bytes a batch of one uncompressed record, on the heap
 * @param flaw why the bytes are not such a batch, or null
 * @param instanceKey what {@code InstanceKeyReader} has found; null = it has not looked
 */
public record ReportedOutput(
        ByteBuffer bytes, @Nullable Failure flaw, @Nullable ByteBuffer instanceKey) {
    public ReportedOutput(ByteBuffer bytes, @Nullable Failure flaw) {
        this(bytes, flaw, null);
    }

    boolean lacksKey() {
        return flaw == null && !Events.record(bytes).hasKey();
    }
}
