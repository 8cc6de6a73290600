package io.hadron.bench.sustain;

/** The clients of a {@link Flow}. */
public enum Shape {
    /** Each record is sent after the ack of the record before it. */
    SINGLE,
    /** A publisher without a consumer. */
    BULK,
    /** A member of a group acks each poll. */
    HANDLED,
    /** The member acks each record. With Kafka's client, it is in a share group. */
    SHARED,
    /** Like {@link #HANDLED}, with keys that spread the records over many partitions. */
    KEYED;

    boolean hasHandler() {
        return this != SINGLE && this != BULK;
    }
}
