package io.hadron.core.transaction.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The leader's state of one transactional id. Its row runs ahead of the log. */
final class Slot {
    /** A request that waits for the end of the last transaction. */
    record Parked(long untilMs, Runnable ended, Runnable late) {}

    ProducerRow row;

    /** Whether an earlier leader may have opened the coming transaction without a row. */
    boolean unsure;

    /** The time of the last use, on the clock that never jumps. */
    long activeMs;

    /** The timeout of the open transaction, on the same clock. */
    long deadlineMs;

    /** Whether the outcome of the ending transaction is committed. */
    boolean decided;

    /** The ticks since the outcome was logged, and then since its commit. */
    int ticks;

    /** The partitions that have not confirmed the marker. */
    final Set<Long> missing = new TreeSet<>();

    /** The records of the unfinished transaction, as each partition has last reported them. */
    final Map<Long, Long> records = new TreeMap<>();

    final List<Parked> parked = new ArrayList<>(0);

    Slot(ProducerRow row, long activeMs) {
        this.row = row;
        this.activeMs = activeMs;
    }

    KafkaOutcome granted() {
        return new KafkaOutcome.Granted(row.producer(), row.next().number());
    }

    ProducerRow.Last last() {
        return Objects.requireNonNull(row.last());
    }
}
