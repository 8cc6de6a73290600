package io.hadron.storage.journal;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads batches from payload files. Any thread. */
@FunctionalInterface
public interface PayloadSource {
    /** Copies a payload to {@code target} at its position, without moving the position. */
    void read(PayloadPointer pointer, ByteBuffer target) throws IOException;
}
