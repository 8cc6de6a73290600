package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.ScreenedBatches;
import io.hadron.core.consumer.model.ScreenedRecord;
import java.util.ArrayList;
import java.util.List;

/** Decides which records of a plan must wait for their key or their time. */
final class Screening {
    private Screening() {}

    /** Returns whether the driver must read the keys of a plan. */
    static boolean needsKeys(GroupState group, DeliveryPlan plan) {
        if (group.settings().byKey() == null) {
            return false;
        }
        OffsetRanges ranges = plan.ranges();
        long placed = 0;
        for (int i = 0; i < ranges.size(); i++) {
            placed += group.heldBack().lanes().within(ranges.from(i), ranges.to(i)).size();
        }
        return placed < ranges.count();
    }

    /**
     * Screens the records of a plan.
     *
     * @param wallMs the wall clock. The machine's time may be ahead, and would end delays early
     * @return whether the plan has ended; otherwise nothing has changed, and it may be delivered
     */
    static boolean screen(
            Turn turn, GroupState group, DeliveryPlan plan, ScreenedBatches read, long wallMs) {
        if (!plan.fresh()) {
            return dropUnmatched(turn, group, read) || screenWaiting(turn, group, read, wallMs);
        }
        // Retention may have moved the head since the plan was made.
        if (plan.ranges().first() == group.head() && read.end() > group.head()) {
            screenFresh(turn, group, read, wallMs);
        }
        return true;
    }

    private static void screenFresh(
            Turn turn, GroupState group, ScreenedBatches read, long wallMs) {
        long room = group.settings().maxOutstanding() - group.unfinished();
        long free = ConsumerLimits.FREE_DELAYED - group.heldBack().delayed().count();
        List<ScreenedRecord> passed = new ArrayList<>(read.records().size());
        long end = read.end();
        for (ScreenedRecord record : read.records()) {
            ScreenedRecord kept = relevant(group, record, wallMs);
            if (read.undecided() && kept.dueMs() > 0) {
                // It is screened again after the commit.
                kept = new ScreenedRecord(record.offset(), ScreenedRecord.NO_LANE, 0);
            }
            boolean counts = kept.dueMs() == 0 || free-- <= 0;
            if (counts && room-- <= 0) {
                end = record.offset();
                break;
            }
            passed.add(kept);
        }
        if (end > group.head()) {
            decide(
                    turn,
                    new ConsumerEntry.Screened(
                            group.id(), turn.nowMs(), end, read.undecided(), passed));
            long unmatched = read.unmatched().below(end).count();
            if (unmatched > 0) {
                turn.decide(
                        new ConsumerEntry.Unmatched(group.id(), OffsetRanges.empty(), unmatched));
            }
        }
    }

    /** A message that a member has had stays, even if the group's types have changed since. */
    private static boolean dropUnmatched(Turn turn, GroupState group, ScreenedBatches read) {
        OffsetRanges.Builder unread = OffsetRanges.builder();
        for (int i = 0; i < read.unmatched().size(); i++) {
            group.waiting()
                    .visit(
                            read.unmatched().from(i),
                            read.unmatched().to(i),
                            (from, to, attempts, time) -> {
                                if (attempts == 0 && !HeldBack.wasHandedOut(time)) {
                                    unread.add(from, to);
                                }
                            });
        }
        OffsetRanges dropped = unread.build();
        dropped = dropped.minus(group.heldBack().postponed().select(dropped, _ -> true));
        if (!dropped.isEmpty()) {
            turn.decide(new ConsumerEntry.Unmatched(group.id(), dropped, 0));
        }
        return !dropped.isEmpty();
    }

    private static boolean screenWaiting(
            Turn turn, GroupState group, ScreenedBatches read, long wallMs) {
        List<ScreenedRecord> changed = new ArrayList<>();
        for (ScreenedRecord record : read.records()) {
            if (group.heldBack().lanes().placeOf(record.offset()) != null) {
                continue;
            }
            group.waiting()
                    .visit(
                            record.offset(),
                            record.offset() + 1,
                            (from, to, attempts, time) -> {
                                ScreenedRecord kept =
                                        relevant(
                                                group,
                                                attempts == 0
                                                        ? record
                                                        : new ScreenedRecord(
                                                                from, record.lane(), 0),
                                                wallMs);
                                if (time <= turn.nowMs()
                                        && (kept.dueMs() > 0
                                                || kept.lane() != ScreenedRecord.NO_LANE)) {
                                    changed.add(kept);
                                }
                            });
        }
        if (!changed.isEmpty()) {
            decide(
                    turn,
                    new ConsumerEntry.Screened(
                            group.id(),
                            turn.nowMs(),
                            ConsumerEntry.Delivered.REDELIVERY,
                            false,
                            changed));
        }
        return !changed.isEmpty();
    }

    /** Keeps a delay that has not ended, or else the lane if the group is ordered by key. */
    private static ScreenedRecord relevant(GroupState group, ScreenedRecord record, long wallMs) {
        boolean held =
                record.dueMs() > wallMs
                        || (record.dueMs() > 0
                                && group.heldBack().cancelled().contains(record.offset()));
        return new ScreenedRecord(
                record.offset(),
                held || group.settings().byKey() == null ? ScreenedRecord.NO_LANE : record.lane(),
                held ? record.dueMs() : 0);
    }

    private static void decide(Turn turn, ConsumerEntry.Screened entry) {
        turn.decide(entry);
        turn.effect(new ConsumerEffect.Barrier());
    }
}
