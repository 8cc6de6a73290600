package io.hadron.core.consumer.model;

/** Fixed limits of every machine. They are checked before memory is allocated. */
public final class ConsumerLimits {

    /** Maximum number of groups on a partition. */
    public static final int MAX_GROUPS = 10_000;

    /** Maximum number of members of a group on a partition. */
    public static final int MAX_MEMBERS = 10_000;

    /** Maximum number of items in a settle call. */
    public static final int MAX_SETTLE_ITEMS = 65_536;

    /**
     * Maximum number of ranges in a settle call, over all its items. A client with more ranges must
     * send several calls.
     */
    public static final int MAX_SETTLE_RANGES = 65_536;

    /** Maximum number of separate ranges in a delivery. */
    public static final int MAX_DELIVERY_RANGES = 256;

    /** Maximum number of dead letters per group that are being copied at the same time. */
    public static final int DEAD_LETTER_WINDOW = 256;

    /**
     * Maximum total length of the reject reasons that a group keeps for dead letters not copied
     * yet, in characters.
     */
    public static final int MAX_REASON_CHARS = 1 << 20;

    /** Maximum credit of a member. */
    public static final int MAX_CREDIT = 10_000_000;

    /**
     * The offsets above a group's head that are reserved without an entry. Builds before feature
     * level 19 know only these.
     */
    public static final int LEAST_RESERVED = 128;

    /**
     * The largest reservation. It bounds the takes that are confirmed one by one after a failover.
     */
    public static final int MOST_RESERVED = 16_384;

    /**
     * The number of delayed messages of a group that do not count toward {@code maxOutstanding}.
     */
    public static final int FREE_DELAYED = 1_000_000;

    /** Maximum number of cancelled messages that a group has not reached yet. */
    public static final int MAX_CANCELLED_AHEAD = 100_000;

    private ConsumerLimits() {}
}
