package io.hadron.bench.sustain;

/** The clients of a {@link Flow}. */
public enum Shape {
    /** Each record is sent after the ack of the record before it. */
    SINGLE,
    /** A publisher without a consumer. */
    BULK,
    /** Like {@link #BULK}, with records of 100 bytes. All others have 1 KiB. */
    SMALL,
    /** A reader without a group. */
    READ,
    /** A member of a group acks each poll. */
    HANDLED,
    /** The member acks each record. With Kafka's client, it is in a share group. */
    SHARED,
    /** Like {@link #HANDLED}, with keys that spread the records over many partitions. */
    KEYED;

    boolean hasHandler() {
        return this != SINGLE && !isBulk();
    }

    boolean isBulk() {
        return this == BULK || this == SMALL;
    }
}
