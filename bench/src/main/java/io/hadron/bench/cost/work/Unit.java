package io.hadron.bench.cost.work;

import java.util.Base64;
import java.util.SplittableRandom;

/** The work whose cost a row shows. */
public enum Unit {
    /** One record is published and confirmed. */
    RECORD(1),
    /** One record is published, reaches a member of a group, and is acked. */
    HANDLED(1),
    /** One record is published in its own transaction. */
    TRANSACTION(1),
    /** One event starts a pipeline of one stage, whose worker returns one output. */
    STAGE(1),
    /** As a stage, for an event whose id is remembered and whose key is inherited. Only native. */
    TRIGGER(1),
    /** The worker of a stage returns the output that begins its next round. Only native. */
    ROUND(1),
    /** One request publishes many records. */
    BATCH(64),
    /** One request is a large commit by itself. Only on the native path. */
    BULK(768),
    /** One connection stays open for a minute. */
    IDLE(0);

    static final int RECORD_BYTES = 1024;

    private final int records;

    Unit(int records) {
        this.records = records;
    }

    int records() {
        return records;
    }

    public int payloadBytes() {
        return records * RECORD_BYTES;
    }

    /** Returns a record's value: random characters that need no escapes in JSON. */
    static byte[] value() {
        byte[] bytes = new byte[RECORD_BYTES / 4 * 3];
        new SplittableRandom(1).nextBytes(bytes);
        return Base64.getUrlEncoder().encode(bytes);
    }
}
