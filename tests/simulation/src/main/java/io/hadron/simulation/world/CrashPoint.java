package io.hadron.simulation.world;

import java.util.Arrays;
import java.util.List;

/**
 * Named points at which a process can die: before and after each step of a driver that changes the
 * disk or sends something to another process.
 */
public enum CrashPoint {
    BEFORE_WRITE,
    WRITTEN_NOT_SYNCED,
    BEFORE_SYNC,
    SYNCED_NOT_REPORTED,
    FENCE_ASKED,
    FENCE_DURABLE,
    ENTRIES_APPENDED,
    ENTRIES_DURABLE,
    CUT_ASKED,
    CUT_DURABLE,
    STATE_INSTALLED,
    STATE_DURABLE,
    TRIM_ASKED,
    TRIM_DURABLE,
    PRODUCERS_STORED,
    SNAPSHOT_STORED,
    GROUP_DROPPED,
    LOG_READ,
    STATE_READ,
    BEFORE_PEER_MESSAGE,
    BEFORE_STATE_PART,
    BEFORE_REPORTING_ESTABLISHED,
    BEFORE_COMMAND,
    SERVING,
    BATCH_ADMITTED,
    BEFORE_RECEIPT,
    BEFORE_DELIVERY,
    BEFORE_SETTLED,
    BEFORE_DEAD_LETTER,
    DEAD_LETTER_COMMITTED,

    // Only runs with transactions pass the following points.
    BEFORE_STATEMENT,
    STATEMENT_HELD,
    BEFORE_DECISION,
    BEFORE_DONE,
    BEFORE_QUESTION,
    BEFORE_TRANSACTION_ANSWER;

    /** Returns the points of transactions, or all others. */
    public static List<CrashPoint> of(boolean transactions) {
        return Arrays.stream(values())
                .filter(point -> (point.compareTo(BEFORE_STATEMENT) >= 0) == transactions)
                .toList();
    }

    /**
     * Whether processes reach this point so rarely that they always die there if the point is
     * armed.
     */
    boolean isRare() {
        return this == CUT_ASKED
                || this == CUT_DURABLE
                || this == STATE_READ
                || this == STATE_INSTALLED
                || this == STATE_DURABLE
                || this == BEFORE_STATE_PART
                || this == SNAPSHOT_STORED
                || this == GROUP_DROPPED;
    }
}
