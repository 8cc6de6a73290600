package io.hadron.core.model;

/** One instance of a transactional producer of Kafka's protocol. A later epoch fences it. */
public record ProducerEpoch(long id, int epoch) {
    /** Whether a producer id has bit 61, as all ids of transactions do, and bit 51. */
    public static boolean isKafka(long id) {
        return id >>> 61 == 1 && (id & 1L << 51) != 0;
    }
}
