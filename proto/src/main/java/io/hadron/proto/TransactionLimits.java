package io.hadron.proto;

/** The limits of transactions. Clients check them early, and brokers enforce them. */
public final class TransactionLimits {
    /** Records and acknowledged messages of one transaction, together. */
    public static final int MESSAGES = 100_000;

    /** Bytes of all batches of one transaction. */
    public static final long BYTES = 1L << 30;

    /** Batches and acks of one transaction. One ack covers messages of one delivery. */
    public static final int STATEMENTS = 10_000;

    /** Partitions that one transaction writes to, plus partitions that it acknowledges on. */
    public static final int PARTICIPANTS = 1_000;

    /** Open transactions of one channel. */
    public static final int OPEN_PER_CHANNEL = 10_000;

    /** Unfinished transactions of one controller. */
    public static final int OPEN_PER_CONTROLLER = 100_000;

    /** The longest time limit of a transaction. */
    public static final int TIMEOUT_MS = 15 * 60_000;

    private TransactionLimits() {}
}
