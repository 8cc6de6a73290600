package io.hadron.core.partition;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The value of a control batch that ends intents before it in the log. The first marker that names
 * an intent decides.
 *
 * @param kept base offsets of the intents that become ordinary records
 * @param dropped base offsets of the intents that no reader ever sees
 */
public record Marker(List<Long> kept, List<Long> dropped) {
    public Marker {
        kept = List.copyOf(kept);
        dropped = List.copyOf(dropped);
    }

    /** Eight bytes for each intent: its base offset, inverted if it is dropped. */
    public byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * (kept.size() + dropped.size()));
        kept.forEach(bytes::putLong);
        dropped.forEach(offset -> bytes.putLong(~offset));
        return bytes.array();
    }

    public static Marker decode(ByteBuffer bytes) {
        if (bytes.remaining() % Long.BYTES != 0) {
            throw new IllegalArgumentException("a marker has " + bytes.remaining() + " bytes");
        }
        List<Long> kept = new ArrayList<>();
        List<Long> dropped = new ArrayList<>();
        while (bytes.hasRemaining()) {
            long value = bytes.getLong();
            if (value < 0) {
                dropped.add(~value);
            } else {
                kept.add(value);
            }
        }
        return new Marker(kept, dropped);
    }
}
