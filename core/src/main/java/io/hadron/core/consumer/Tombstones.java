package io.hadron.core.consumer;

import io.hadron.core.compaction.RemovedTombstones;
import io.hadron.core.consumer.GroupTally.Count;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.OffsetRanges;

/** Counts the tombstones that key compaction has removed before a group had finished them. */
final class Tombstones {
    private Tombstones() {}

    static void count(Turn turn, ConsumerInput.CountTombstones input) {
        GroupState group = turn.state().group(input.group());
        if (group == null) {
            return;
        }
        RemovedTombstones removed = input.removed();
        long counted = group.tally().get(Count.TOMBSTONES_TO);
        if (group.tally().get(Count.DELIVERED) == 0 && group.epoch() == 1) {
            // A group that begins now never gets the values that these tombstones have replaced.
            long below = Math.max(1, Math.max(removed.end(), input.cleanEnd()));
            if (below > counted) {
                turn.decide(new ConsumerEntry.TombstonesPassed(group.id(), below, 0, 0));
            }
        } else if (removed.end() > counted) {
            long unread = removed.countFrom(Math.max(counted, group.head()));
            long missed = unread;
            OffsetRanges open = Following.read(group).unfinished().below(removed.end());
            open = open.minus(open.below(counted));
            for (int i = 0; i < open.size(); i++) {
                missed += removed.countFrom(open.from(i)) - removed.countFrom(open.to(i));
            }
            turn.decide(
                    new ConsumerEntry.TombstonesPassed(group.id(), removed.end(), missed, unread));
        }
    }

    /** Lost records are counted like removed tombstones that the group had not read. */
    static void countLost(Turn turn, ConsumerInput.CountLost input) {
        GroupState group = turn.state().group(input.group());
        if (group != null && input.offsets() > 0) {
            turn.decide(
                    new ConsumerEntry.TombstonesPassed(
                            group.id(),
                            group.tally().get(Count.TOMBSTONES_TO),
                            0,
                            input.offsets()));
        }
    }

    /** A waiting message counts as trimmed later, when its turn comes. */
    static void apply(GroupState group, ConsumerEntry.TombstonesPassed entry) {
        group.tally().set(Count.TOMBSTONES_TO, entry.below());
        group.tally().add(Count.MISSED_TOMBSTONES, entry.missed());
        group.tally().add(Count.TRIMMED, entry.unread());
    }

    /** A seek clears the count. The group has had the tombstones below its old head. */
    static void beforeSeek(GroupState group) {
        long counted = group.tally().get(Count.TOMBSTONES_TO);
        if (counted > 0) {
            group.tally().set(Count.TOMBSTONES_TO, Math.max(counted, group.head()));
            group.tally().set(Count.MISSED_TOMBSTONES, 0);
        }
    }
}
