package io.hadron.proto.batch;

/** The source of a batch, which decides what the batch may contain. */
public enum BatchOrigin {
    /** A producer. It may send neither control batches nor timestamps set by a broker. */
    CLIENT,

    /**
     * A producer that is not Hadron's. As {@link #CLIENT}, but the validator derives the max
     * timestamp and the delays flag from the records, and corrects the header in place.
     */
    FOREIGN,
    /** The log of this broker or of another one. Its batches may be thinned. */
    LOG
}
