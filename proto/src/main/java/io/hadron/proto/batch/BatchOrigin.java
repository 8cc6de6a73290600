package io.hadron.proto.batch;

/** The source of a batch, which decides what the batch may contain. */
public enum BatchOrigin {
    /** A producer. It may send neither control batches nor timestamps set by a broker. */
    CLIENT,
    /** The log of this broker or of another one. Its batches may be thinned. */
    LOG
}
