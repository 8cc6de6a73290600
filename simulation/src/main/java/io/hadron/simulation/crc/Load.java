package io.hadron.simulation.crc;

/** The objects and clients of a run. Each load includes the ones before it. */
public enum Load {
    PLAIN,
    /** Clients move messages between streams in transactions. */
    TRANSACTIONS,
    /** Producers repeat ids to OutTable streams, whose groups are ordered by key. */
    OUT_TABLE;

    public Load atLeast(Load other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
