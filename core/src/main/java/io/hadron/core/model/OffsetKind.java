package io.hadron.core.model;

import java.util.Locale;

/** How the partitions of a stream number their records. It is fixed when the stream is created. */
public enum OffsetKind {
    /** From 0. Only records and the markers of transactions take offsets, as in Kafka. */
    DENSE,
    /** From 1. Each change of the leader takes an offset too. */
    SPACED;

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
