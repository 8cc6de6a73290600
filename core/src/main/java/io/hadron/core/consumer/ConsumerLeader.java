package io.hadron.core.consumer;

import io.hadron.core.consumer.model.AttemptRange;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.ConsumerOutcome;
import io.hadron.core.consumer.model.ConsumerStep;
import io.hadron.core.consumer.model.DeadLetterId;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.HeadLimit;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.ScreenedBatches;
import io.hadron.core.consumer.model.SettleItem;
import io.hadron.core.consumer.model.SkipCause;
import io.hadron.core.machine.MachineClock;
import io.hadron.core.model.ObjectId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the decisions of a {@link ConsumerMachine} that leads. It holds the state that ends with
 * the term: members, open plans and the clock. The machine documents the operations.
 */
final class ConsumerLeader {
    private final ConsumerState state;
    private final MachineClock clock;
    private final TreeMap<ObjectId, GroupLeader> leaders = new TreeMap<>();
    private final GroupDesk desk = new GroupDesk(leaders);
    private final Locking locking = new Locking(leaders);
    private long committedEnd;
    private long nextPlanId = 1;
    private @Nullable ObjectId lastPlanned;

    ConsumerLeader(ConsumerState state, long committedEnd, long nowMs) {
        this.state = state;
        this.clock = new MachineClock(state.lastMs(), nowMs);
        this.committedEnd = committedEnd;
    }

    MachineClock clock() {
        return clock;
    }

    long committedEnd() {
        return committedEnd;
    }

    @Nullable GroupLeader ofGroup(ObjectId id) {
        return leaders.get(id);
    }

    /** Decides the first entries of the term. */
    ConsumerStep begin(long term, long firstOffset) {
        Turn turn = new Turn(state, clock.nowMs());
        Map<GroupState, List<AttemptRange>> last = new LinkedHashMap<>();
        state.groups()
                .forEach(group -> last.put(group, DeadLetters.inLastAttempt(group, firstOffset)));
        turn.decide(new ConsumerEntry.TermBegun(term, turn.nowMs()));
        for (GroupState group : state.groups()) {
            GroupLeader leader = new GroupLeader(new PushReservation(group, committedEnd));
            leader.firstNumber(group.nextNumber());
            leaders.put(group.id(), leader);
        }
        trim(turn, firstOffset);
        last.forEach((group, ranges) -> DeadLetters.giveUpExhausted(turn, group, ranges));
        forEachGroup((group, leader) -> {
            leader.suspects.assumeAtTermBegin(group);
            DeadLetters.ask(turn, group, leader);
        });
        return turn.done();
    }

    ConsumerStep step(ConsumerInput input, long nowMs) {
        Turn turn = new Turn(state, clock.advance(nowMs));
        switch (input) {
            case ConsumerInput.GroupConfigured in ->
                    turn.reply(desk.configure(turn, in, committedEnd));
            case ConsumerInput.DeleteGroup in -> turn.reply(desk.delete(turn, in.group()));
            case ConsumerInput.MemberJoined in -> turn.reply(desk.join(in));
            case ConsumerInput.CreditGranted in -> turn.reply(desk.grant(in));
            case ConsumerInput.Demanded in -> turn.reply(desk.demand(in));
            case ConsumerInput.MemberLeft in -> turn.reply(desk.leave(turn, in));
            case ConsumerInput.Seek in -> turn.reply(desk.seek(turn, in, committedEnd));
            case ConsumerInput.InstallProgress in ->
                    turn.reply(Following.install(turn, ofGroup(in.group()), in, committedEnd));
            case ConsumerInput.Pause in -> turn.reply(desk.pause(turn, in.group()));
            case ConsumerInput.Resume in -> turn.reply(desk.resume(turn, in));
            case ConsumerInput.CancelDelayed in -> turn.reply(Delays.cancel(turn, in));
            case ConsumerInput.CountLost in -> Tombstones.countLost(turn, in);
            case ConsumerInput.CountTombstones in -> Tombstones.count(turn, in);
            case ConsumerInput.LanesCommitted in -> desk.lanesCommitted(in);
            case ConsumerInput.ReservationCommitted in -> desk.reservationCommitted(in);
            case ConsumerInput.LogAdvanced in ->
                    committedEnd = Math.max(committedEnd, in.committedEnd());
            case ConsumerInput.LogTrimmed in -> trim(turn, in.firstOffset());
            case ConsumerInput.SkipRange in -> skip(turn, in);
            case ConsumerInput.Settle in -> settle(turn, in);
            case ConsumerInput.LockMessages in -> locking.lock(turn, in);
            case ConsumerInput.EndLocks in -> locking.end(turn, in);
            case ConsumerInput.RecordsDecided in -> Parking.decided(turn, in);
            case ConsumerInput.DeadLettered in -> finish(turn, in.group(), in.through(), true);
            case ConsumerInput.DeadLetterDropped in ->
                    finish(turn, in.group(), in.through(), false);
            case ConsumerInput.TimePassed in ->
                    forEachGroup((group, leader) -> {
                        TakeBack.late(turn, group, leader);
                        Delays.release(turn, group, clock.driverToWall(nowMs));
                    });
        }
        askForCopies(turn);
        return turn.done();
    }

    @Nullable DeliveryPlan plan(int maxRecords, HeadLimit limit, long nowMs) {
        long now = clock.advance(nowMs);
        for (int i = 0; i < state.groupCount(); i++) {
            GroupState group = state.groupAfter(lastPlanned);
            lastPlanned = group.id();
            DeliveryPlan plan =
                    DeliveryPlanner.plan(
                            group,
                            leader(group.id()),
                            new DeliveryPlanner.PlanRequest(
                                    nextPlanId, maxRecords, committedEnd, limit, now));
            if (plan != null) {
                nextPlanId++;
                return plan;
            }
        }
        return null;
    }

    ConsumerStep deliver(
            DeliveryPlan plan, OffsetRanges records, long readTo, HandOut.Rules rules, long nowMs) {
        Turn turn = new Turn(state, clock.advance(nowMs));
        GroupState group = state.group(plan.group());
        if (close(plan) && group != null) {
            new HandOut(turn, group, leader(plan.group()), plan, rules).deliver(records, readTo);
        }
        return turn.done();
    }

    ConsumerStep park(DeliveryPlan plan, long end, long nowMs) {
        Turn turn = new Turn(state, clock.advance(nowMs));
        GroupState group = state.group(plan.group());
        if (close(plan) && group != null) {
            Parking.park(turn, group, plan, end);
        }
        return turn.done();
    }

    @Nullable ConsumerStep screen(DeliveryPlan plan, ScreenedBatches read, long nowMs) {
        Turn turn = new Turn(state, clock.advance(nowMs));
        GroupState group = state.group(plan.group());
        if (group != null
                && plan.equals(leader(group.id()).openPlan())
                && !Screening.screen(turn, group, plan, read, clock.driverToWall(nowMs))) {
            return null;
        }
        close(plan);
        return turn.done();
    }

    long nextDeadlineMs() {

        long[] next = {Long.MAX_VALUE};
        forEachGroup((group, leader) -> {
            long due =
                    group.paused() ? Long.MAX_VALUE : group.waiting().nextDueAfter(clock.nowMs());
            next[0] = Math.min(next[0], clock.toDriver(Math.min(due, leader.takeBackFromMs())));
            long delayMs = Delays.nextMs(group, clock.toWall(clock.nowMs()));
            next[0] = Math.min(next[0], clock.wallToDriver(delayMs));
        });
        return next[0];
    }

    /**
     * Requests copies of dead letters if the current input has given up messages or finished dead
     * letters.
     */
    private void askForCopies(Turn turn) {
        if (turn.decidedOnLetters()) {
            forEachGroup((group, leader) -> DeadLetters.ask(turn, group, leader));
        }
    }

    private void trim(Turn turn, long firstOffset) {
        if (firstOffset <= state.firstOffset()) {
            return;
        }
        committedEnd = Math.max(committedEnd, firstOffset);
        TreeMap<ObjectId, Long> before = new TreeMap<>();
        state.groups()
                .forEach(group ->
                        before.put(group.id(), group.tally().get(GroupTally.Count.TRIMMED)));
        turn.decide(new ConsumerEntry.OffsetsTrimmed(firstOffset));
        for (GroupState group : state.groups()) {
            long lost =
                    group.tally().get(GroupTally.Count.TRIMMED)
                            - before.getOrDefault(group.id(), 0L);
            if (lost > 0) {
                turn.effect(new ConsumerEffect.Skipped(group.id(), SkipCause.TRIMMED, lost));
            }
        }
    }

    private void skip(Turn turn, ConsumerInput.SkipRange input) {
        GroupState group = state.group(input.group());
        if (group == null) {
            return;
        }
        OffsetRanges known = group.skippable(input.ranges().below(committedEnd));
        if (!known.isEmpty()) {
            long before = group.tally().get(GroupTally.Count.NO_RECORD);
            turn.decide(new ConsumerEntry.OffsetsSkipped(group.id(), known));
            long skipped = group.tally().get(GroupTally.Count.NO_RECORD) - before;
            turn.effect(new ConsumerEffect.Skipped(group.id(), SkipCause.NO_RECORD, skipped));
        }
    }

    private void settle(Turn turn, ConsumerInput.Settle input) {
        GroupState group = state.group(input.group());
        long ranges = 0;
        for (SettleItem item : input.items()) {
            ranges += item.ranges().size();
        }
        if (group == null) {
            turn.reply(new ConsumerOutcome.UnknownGroup(input.group()));
        } else if (input.items().size() > ConsumerLimits.MAX_SETTLE_ITEMS) {
            turn.reply(new ConsumerOutcome.LimitExceeded("items", ConsumerLimits.MAX_SETTLE_ITEMS));
        } else if (ranges > ConsumerLimits.MAX_SETTLE_RANGES) {
            turn.reply(
                    new ConsumerOutcome.LimitExceeded("ranges", ConsumerLimits.MAX_SETTLE_RANGES));
        } else {
            new Settler(turn, group, leader(input.group()), input.member())
                    .settle(input.items(), input.laterWithinMs(), input.keptMs());
        }
    }

    private void finish(Turn turn, ObjectId id, DeadLetterId through, boolean published) {
        GroupState group = state.group(id);
        if (group != null) {
            DeadLetters.finish(turn, group, leader(id), through, published);
        }
    }

    /**
     * Closes a plan.
     *
     * @return whether it was the open plan of its group
     */
    boolean close(DeliveryPlan plan) {
        GroupLeader leader = leaders.get(plan.group());
        if (leader == null || !plan.equals(leader.openPlan())) {
            return false;
        }
        leader.openPlan(null);
        return true;
    }

    private void forEachGroup(BiConsumer<GroupState, GroupLeader> action) {
        for (GroupState group : state.groups()) {
            action.accept(group, leader(group.id()));
        }
    }

    private GroupLeader leader(ObjectId id) {
        GroupLeader leader = leaders.get(id);
        if (leader == null) {
            throw new IllegalStateException("no leader state for group " + id);
        }
        return leader;
    }
}
