package io.hadron.core.consumer;

import io.hadron.core.consumer.model.AttemptRange;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerEntry.Delivered;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.SkipCause;
import io.hadron.core.machine.Invariant;
import java.util.ArrayList;
import java.util.List;

/** Delivers the records that were read for a plan. */
final class HandOut {

    private final Turn turn;
    private final GroupState group;
    private final GroupLeader leader;
    private final DeliveryPlan plan;
    private final Rules rules;

    /**
     * The choices of the driver.
     *
     * @param countsTakes whether a delivery may count as an attempt only when the application takes
     *     the message
     * @param compacted whether offsets may lack records
     * @param mostReserved the widest reservation, in offsets
     */
    record Rules(boolean countsTakes, boolean compacted, int mostReserved) {}

    HandOut(Turn turn, GroupState group, GroupLeader leader, DeliveryPlan plan, Rules rules) {
        this.turn = turn;
        this.group = group;
        this.leader = leader;
        this.plan = plan;
        this.rules = rules;
    }

    void deliver(OffsetRanges records, long readTo) {
        boolean widens = rules.compacted && plan.fresh() && readTo > plan.ranges().end();
        OffsetRanges read =
                widens
                        ? OffsetRanges.of(plan.ranges().first(), readTo)
                        : plan.ranges().below(readTo);
        Invariant.check(
                records.minus(read).isEmpty(),
                "records outside the part of the plan that was read: %s",
                plan);
        Invariant.check(
                widens ? records.count() <= plan.ranges().count() : readTo <= plan.ranges().end(),
                "read up to %d, beyond the end of the plan",
                readTo);
        if (group.paused() || !leader.has(plan.member()) || read.isEmpty()) {
            return;
        }
        if (plan.fresh()) {
            deliverFresh(records, readTo);
        } else {
            redeliver(records, read);
        }
    }

    private void deliverFresh(OffsetRanges records, long readTo) {
        if (group.head() != plan.ranges().first()) {
            return;
        }
        long gaps = readTo - group.head() - records.count();
        if (records.isEmpty()) {
            skip(OffsetRanges.of(group.head(), readTo));
            return;
        }
        List<AttemptRange> ranges = new ArrayList<>(records.size());
        for (int i = 0; i < records.size(); i++) {
            ranges.add(new AttemptRange(records.from(i), records.to(i), 1));
        }
        if (gaps > 0) {
            turn.effect(new ConsumerEffect.Skipped(group.id(), SkipCause.NO_RECORD, gaps));
        }
        send(ranges, readTo);
    }

    /**
     * Redelivers the messages that still wait. Others may have been finished since the plan was
     * made.
     */
    private void redeliver(OffsetRanges records, OffsetRanges read) {
        OffsetRanges gone = group.waiting().select(read.minus(records), _ -> true);
        if (!gone.isEmpty() && rules.compacted) {
            turn.decide(new ConsumerEntry.OffsetsReplaced(group.id(), gone));
            turn.effect(new ConsumerEffect.Skipped(group.id(), SkipCause.REPLACED, gone.count()));
            Promotions.announce(turn, group, leader);
        } else if (!gone.isEmpty()) {
            skip(gone);
        }
        OffsetRanges admitted = new RunPlanner(group, leader, plan.member()).admit(records);
        List<AttemptRange> ranges = new ArrayList<>(admitted.size());
        RunVisitor attempts = (from, to, count, notBeforeMs) -> join(ranges, from, to, count + 1);
        for (int i = 0; i < admitted.size(); i++) {
            group.waiting().visit(admitted.from(i), admitted.to(i), attempts);
        }
        if (!ranges.isEmpty()) {
            send(ranges, Delivered.REDELIVERY);
        }
    }

    private static void join(List<AttemptRange> ranges, long from, long to, int attempt) {
        AttemptRange last = ranges.isEmpty() ? null : ranges.getLast();
        if (last != null && last.to() == from && last.attempt() == attempt) {
            ranges.set(ranges.size() - 1, new AttemptRange(last.from(), to, attempt));
        } else {
            ranges.add(new AttemptRange(from, to, attempt));
        }
    }

    private void skip(OffsetRanges ranges) {
        turn.decide(new ConsumerEntry.OffsetsSkipped(group.id(), ranges));
        turn.effect(new ConsumerEffect.Skipped(group.id(), SkipCause.NO_RECORD, ranges.count()));
    }

    private void send(List<AttemptRange> ranges, long headAfter) {
        long number = group.nextNumber();
        boolean reports = leader.reports(plan.member());
        boolean buffered = reports && rules.countsTakes;
        boolean again =
                leader.limited
                        || !(plan.fresh() || isUntried(ranges))
                        || leader.reservation.isUncertain(plan.ranges().first());
        Delivered handOut =
                new Delivered(group.id(), number, plan.member(), turn.nowMs(), headAfter, ranges);
        turn.decide(buffered ? new ConsumerEntry.Buffered(handOut) : handOut);
        Delivery delivery = group.inFlight().require(number);
        leader.spend(plan.member(), delivery.liveCount());
        if (reports && !buffered) {
            delivery.buffer();
        }
        long ackTimeoutMs = group.settings().ackTimeoutMs();
        if (ackTimeoutMs > 0) {
            delivery.deadlines(new Deadlines(turn.nowMs(), ackTimeoutMs));
            leader.deadline(turn.nowMs() + ackTimeoutMs);
        }
        DeliveryToken token = new DeliveryToken(turn.state().term(), group.epoch(), number);
        // In an ordered group, a message must not be pushed before the previous one is durably
        // finished. The parts of a run must not overtake each other.
        boolean reserves =
                buffered && !leader.takesRuns(plan.member()) && !group.settings().strictOrder();
        boolean early =
                reserves
                        && leader.reservation.covers(ranges.getLast().to())
                        && !Promotions.anyUncommitted(group, leader, plan.ranges());
        boolean suspect =
                !plan.fresh()
                        && delivery.total() == 1
                        && leader.suspects.has(delivery.first())
                        && leader.suspects.isolates(plan.member());
        if (suspect) {
            leader.suspects.delivered(plan.member(), delivery, turn.nowMs());
        }
        turn.effect(
                new ConsumerEffect.Deliver(
                        group.id(),
                        plan.member(),
                        token,
                        ranges,
                        buffered && again,
                        early,
                        suspect));
        if (reserves) {
            leader.reservation.renew(turn, group, rules.mostReserved);
        }
    }

    /** Whether no record of the plan was handed out before. */
    private boolean isUntried(List<AttemptRange> ranges) {
        return group.waiting().select(plan.ranges(), HeldBack::wasHandedOut).isEmpty()
                && (!leader.takesRuns(plan.member())
                        || ranges.stream().allMatch(range -> range.attempt() == 1));
    }
}
