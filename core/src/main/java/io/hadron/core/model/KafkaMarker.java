package io.hadron.core.model;

import java.nio.ByteBuffer;

/**
 * The end of one of Kafka's transactions, and the value of its control batch. The marker ends all
 * open intents of the producer id before it. A commit keeps the intents of its epoch.
 *
 * @param producer the id and epoch of the transaction's batches
 * @param number grows with each transaction of the producer id
 */
public record KafkaMarker(ProducerEpoch producer, long number, boolean commit) {
    /** A number is a term of the controller, followed by a counter of this many bits. */
    public static final int COUNTER_BITS = 32;

    private static final int BYTES = 2 * Long.BYTES + Short.BYTES + 1;

    public byte[] encode() {
        return ByteBuffer.allocate(BYTES)
                .putLong(producer.id())
                .putShort((short) producer.epoch())
                .putLong(number)
                .put((byte) (commit ? 1 : 0))
                .array();
    }

    public static KafkaMarker decode(ByteBuffer bytes) {
        if (bytes.remaining() < BYTES) {
            throw new IllegalArgumentException("a marker has " + bytes.remaining() + " bytes");
        }
        return new KafkaMarker(
                new ProducerEpoch(bytes.getLong(), bytes.getShort()),
                bytes.getLong(),
                bytes.get() != 0);
    }
}
