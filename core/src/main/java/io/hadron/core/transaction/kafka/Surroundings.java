package io.hadron.core.transaction.kafka;

/** The clocks, the metadata and the heap, as the machine's node has them. */
public interface Surroundings {
    /** A clock that never jumps. */
    long nowMs();

    /** The system's clock, for times that other nodes and people read. */
    long wallMs();

    long metadataVersion();

    /** Whether the metadata contains a control group. */
    boolean exists(long group);

    /** Whether the heap takes no further transactional ids. */
    boolean isHeapFull();
}
