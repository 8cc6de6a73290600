package io.hadron.core.consumer;

import io.hadron.core.consumer.model.GroupCounters;
import java.util.Arrays;

/**
 * The durable counters of a group. Snapshots store them at the positions given by {@link Count},
 * which must not change.
 */
final class GroupTally {

    /** A counter; {@link GroupCounters} describes those without a comment. */
    enum Count {
        DELIVERED(0),
        REDELIVERED(1),
        ACKED(2),
        NACKED(3),
        REJECTED(4),
        TIMED_OUT(5),
        RETURNED(6),
        TRIMMED(7),
        NO_RECORD(8),
        DEAD_LETTERED(9),
        DEAD_LETTER_DROPPED(10),
        /** An offset: see {@code ConsumerEntry.TombstonesPassed}. 0 until the first such entry. */
        TOMBSTONES_TO(11),
        /** Since the last seek. */
        MISSED_TOMBSTONES(12),
        POSTPONED(13),
        UNMATCHED(14);

        private final int place;

        Count(int place) {
            this.place = place;
        }
    }

    static final int SIZE = Count.values().length;

    private final long[] values = new long[SIZE];

    void add(Count what, long number) {
        values[what.place] += number;
    }

    long get(Count what) {
        return values[what.place];
    }

    void set(Count what, long value) {
        values[what.place] = value;
    }

    /** Leaves out unused counters of feature levels 14 and 19, which older builds would refuse. */
    long[] values() {
        return Arrays.copyOf(
                values,
                get(Count.POSTPONED) + get(Count.UNMATCHED) > 0
                        ? SIZE
                        : get(Count.TOMBSTONES_TO) > 0
                                ? Count.POSTPONED.place
                                : Count.TOMBSTONES_TO.place);
    }

    void restore(int index, long value) {
        values[index] = value;
    }

    GroupCounters counters() {
        return new GroupCounters(
                get(Count.DELIVERED),
                get(Count.REDELIVERED),
                get(Count.ACKED),
                get(Count.NACKED),
                get(Count.REJECTED),
                get(Count.TIMED_OUT),
                get(Count.RETURNED),
                get(Count.TRIMMED),
                get(Count.NO_RECORD),
                get(Count.DEAD_LETTERED),
                get(Count.DEAD_LETTER_DROPPED),
                get(Count.POSTPONED),
                get(Count.UNMATCHED));
    }
}
