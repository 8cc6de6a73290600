package io.hadron.core.consumer;

import io.hadron.core.consumer.ModelGroup.GiveUp;
import io.hadron.core.consumer.ModelGroup.ModelPlace;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.DeadLetterId;
import io.hadron.core.consumer.model.DeadLetterOrigin;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.SettleItem;
import io.hadron.core.model.ObjectId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** The naive twin of the machine: same inputs, plain code. */
final class ConsumerModel {

    final TreeMap<ObjectId, ModelGroup> groups = new TreeMap<>();
    long term;
    long lastMs;
    long firstOffset;
    long nowMs;
    long shiftMs;
    long committedEnd;
    boolean countsTakes;

    ConsumerModel copy() {
        ConsumerModel copy = new ConsumerModel();
        groups.forEach((id, group) -> copy.groups.put(id, group.copy()));
        copy.term = term;
        copy.lastMs = lastMs;
        copy.firstOffset = firstOffset;
        return copy;
    }

    void advance(long driverMs) {
        nowMs = Math.max(nowMs, driverMs + shiftMs);
    }

    void lead(long newTerm, long mark, long end, long driverMs) {
        shiftMs = Math.max(0, lastMs - driverMs);
        nowMs = driverMs + shiftMs;
        lastMs = nowMs;
        term = newTerm;
        committedEnd = end;
        trim(mark);
        for (ModelGroup group : groups.values()) {
            TreeMap<Long, ModelPlace> before = new TreeMap<>(group.unfinished);
            group.unfinished.replaceAll((o, place) ->
                    place instanceof ModelPlace.Flying f
                            ? new ModelPlace.Postponed(f.counted(), 0)
                            : place);
            group.giveUpExhausted(
                    o -> before.get(o) instanceof ModelPlace.Flying f && f.isAttempt());
        }
    }

    void step(ConsumerInput input) {
        switch (input) {
            case ConsumerInput.LockMessages _,
                    ConsumerInput.EndLocks _,
                    ConsumerInput.RecordsDecided _ ->
                    throw new AssertionError("the model has no transactions");
            case ConsumerInput.CancelDelayed _,
                    ConsumerInput.LanesCommitted _,
                    ConsumerInput.CountLost _,
                    ConsumerInput.CountTombstones _ ->
                    throw new AssertionError("the model has no keys and no delays");
            case ConsumerInput.InstallProgress _ ->
                    throw new AssertionError("the model has no following groups");
            case ConsumerInput.ReservationCommitted _ -> {}
            case ConsumerInput.GroupConfigured in -> configure(in);
            case ConsumerInput.DeleteGroup in -> groups.remove(in.group());
            case ConsumerInput.MemberJoined in -> {
                if (groups.containsKey(in.group())) {
                    ModelGroup group = groups.get(in.group());
                    group.credit.putIfAbsent(in.member(), in.credit());
                    if (in.reports()) {
                        group.reporting.add(in.member());
                    }
                }
            }
            case ConsumerInput.CreditGranted in -> {
                if (groups.containsKey(in.group())) {
                    groups.get(in.group())
                            .credit
                            .computeIfPresent(in.member(), (m, c) -> c + in.credit());
                    groups.get(in.group()).pulling.remove(in.member());
                }
            }
            case ConsumerInput.Demanded in -> {
                ModelGroup group = groups.get(in.group());
                if (group != null && group.credit.replace(in.member(), in.messages()) != null) {
                    group.pulling.add(in.member());
                }
            }
            case ConsumerInput.MemberLeft in -> leave(in);
            case ConsumerInput.Seek in -> {
                ModelGroup group = groups.get(in.group());
                if (group != null && in.offset() >= firstOffset && in.offset() <= committedEnd) {
                    group.seek(in.offset());
                }
            }
            case ConsumerInput.Pause in -> pause(in.group(), true);
            case ConsumerInput.Resume in -> pause(in.group(), false);
            case ConsumerInput.LogAdvanced in ->
                    committedEnd = Math.max(committedEnd, in.committedEnd());
            case ConsumerInput.LogTrimmed in -> trim(in.firstOffset());
            case ConsumerInput.SkipRange in -> {
                if (groups.containsKey(in.group())) {
                    groups.get(in.group()).skip(in.ranges().below(committedEnd));
                }
            }
            case ConsumerInput.Settle in -> throw new IllegalArgumentException("use settle: " + in);
            case ConsumerInput.DeadLettered in -> finish(in.group(), in.through());
            case ConsumerInput.DeadLetterDropped in -> finish(in.group(), in.through());
            case ConsumerInput.TimePassed in -> tick();
        }
    }

    private void configure(ConsumerInput.GroupConfigured in) {
        ModelGroup group = groups.get(in.group());
        if (group == null) {
            long start = Math.max(firstOffset, in.startOffset());
            groups.put(in.group(), new ModelGroup(in.group(), in.revision(), in.settings(), start));
        } else if (in.revision() > group.revision) {
            group.revision = in.revision();
            GroupSettings before = group.settings;
            group.settings = in.settings();
            group.giveUpExhausted(o -> !before.exhausted(group.unfinished.get(o).attempts()));
        }
    }

    private void leave(ConsumerInput.MemberLeft in) {
        ModelGroup group = groups.get(in.group());
        if (group != null && group.credit.remove(in.member()) != null) {
            lastMs = group.takeBack(f -> f.member() == in.member()) ? nowMs : lastMs;
        }
    }

    private void tick() {
        for (ModelGroup group : groups.values()) {
            lastMs = group.takeBack(f -> group.isLate(f, nowMs)) ? nowMs : lastMs;
        }
    }

    private void pause(ObjectId id, boolean paused) {
        if (groups.containsKey(id)) {
            groups.get(id).paused = paused;
        }
    }

    private void trim(long mark) {
        if (mark > firstOffset) {
            firstOffset = mark;
            committedEnd = Math.max(committedEnd, mark);
            groups.values().forEach(group -> group.dropBelow(mark));
        }
    }

    private void finish(ObjectId id, DeadLetterId through) {
        if (groups.containsKey(id)) {
            groups.get(id).finish(through);
        }
    }

    /** The stale offsets of each item. */
    List<OffsetRanges> settle(ConsumerInput.Settle in) {
        ModelGroup group = groups.get(in.group());
        List<OffsetRanges> stale = new ArrayList<>();
        List<GiveUp> givenUp = new ArrayList<>();
        for (SettleItem item : in.items()) {
            stale.add(settle(group, in.member(), item, givenUp));
        }
        group.giveUp(givenUp);
        for (SettleItem item : in.items()) {
            if (item.kind() == SettleItem.SettleAction.RETURN
                    && item.token().term() == term
                    && item.token().epoch() == group.epoch) {
                giveBack(group, in.member(), item);
            }
        }
        if (group.credit.containsKey(in.member())) {
            group.activeMs.put(in.member(), nowMs);
            group.idle.remove(in.member());
        }
        return stale;
    }

    private void giveBack(ModelGroup group, long member, SettleItem item) {
        for (long o : group.flying(item.token().number())) {
            ModelPlace.Flying flying = (ModelPlace.Flying) group.unfinished.get(o);
            if (flying.member() == member && flying.buffer() != null && item.ranges().contains(o)) {
                group.unfinished.put(o, new ModelPlace.Postponed(flying.counted(), 0));
                lastMs = nowMs;
            }
        }
    }

    private OffsetRanges settle(
            ModelGroup group, long member, SettleItem item, List<GiveUp> givenUp) {
        OffsetRanges.Builder stale = OffsetRanges.builder();
        long number = item.token().number();
        boolean current = item.token().term() == term && item.token().epoch() == group.epoch;
        boolean alive =
                current
                        && group.flying(number).stream()
                                .anyMatch(o ->
                                        ((ModelPlace.Flying) group.unfinished.get(o)).member()
                                                == member);
        TreeSet<Long> acked = group.acked.computeIfAbsent(number, n -> new TreeSet<>());
        for (int i = 0; i < item.ranges().size(); i++) {
            for (long o = item.ranges().from(i); o < item.ranges().to(i); o++) {
                boolean live =
                        alive
                                && group.unfinished.get(o) instanceof ModelPlace.Flying f
                                && f.number() == number;
                if (live) {
                    settle(group, item, o, givenUp);
                } else if (!(alive
                        && item.kind() == SettleItem.SettleAction.ACK
                        && acked.contains(o))) {
                    stale.add(o);
                }
            }
        }
        return stale.build();
    }

    private void settle(ModelGroup group, SettleItem item, long o, List<GiveUp> givenUp) {
        if (item.kind() == SettleItem.SettleAction.RETURN) {
            return; // it takes effect after the other items
        }
        ModelPlace.Flying flying = (ModelPlace.Flying) group.unfinished.get(o);
        int attempts = flying.attempts();
        lastMs = item.kind().keeps() ? lastMs : nowMs;
        if (flying.buffer() != null && item.kind() != SettleItem.SettleAction.ACK) {
            flying = take(flying);
            group.unfinished.put(o, flying);
        }
        switch (item.kind()) {
            case LATER, LOST ->
                    throw new IllegalArgumentException("the model does not draw this verdict");
            case ACK -> {
                group.unfinished.remove(o);
                group.acked.get(flying.number()).add(o);
            }
            case NACK, SPARE -> {
                long delay =
                        item.delayMs() == SettleItem.BACKOFF
                                ? group.settings.backoff().delayAfter(attempts).toMillis()
                                : item.delayMs();
                group.unfinished.put(o, new ModelPlace.Postponed(attempts, nowMs + delay));
                if (item.kind() == SettleItem.SettleAction.NACK
                        && group.settings.exhausted(attempts)) {
                    givenUp.add(new GiveUp(o, attempts, DeadLetterOrigin.Cause.EXHAUSTED));
                }
            }
            case REJECT -> {
                if (group.settings.deadLetter() == null) {
                    group.unfinished.remove(o);
                } else {
                    group.unfinished.put(o, new ModelPlace.Postponed(attempts, 0));
                    givenUp.add(new GiveUp(o, attempts, DeadLetterOrigin.Cause.REJECTED));
                }
            }
            case EXTEND -> {
                long more =
                        item.delayMs() == SettleItem.BACKOFF
                                ? group.settings.ackTimeoutMs()
                                : item.delayMs();
                if (flying.deadlineMs() != Long.MAX_VALUE) {
                    long until = Math.max(flying.deadlineMs(), nowMs + more);
                    group.unfinished.put(
                            o,
                            new ModelPlace.Flying(
                                    flying.number(), flying.member(), attempts, until, null));
                }
            }
            case TAKE, TAKE_DURABLY, RETURN -> {}
        }
    }

    private ModelPlace.Flying take(ModelPlace.Flying flying) {
        ModelPlace.Buffer buffer = flying.buffer();
        lastMs = buffer.counted() ? lastMs : nowMs;
        long deadline =
                buffer.timeoutMs() == 0
                        ? Long.MAX_VALUE
                        : Math.max(flying.deadlineMs(), nowMs + buffer.timeoutMs());
        return new ModelPlace.Flying(
                flying.number(), flying.member(), flying.attempts(), deadline, null);
    }

    /** Applies a hand-out and returns what must be sent, attempt by offset. */
    Map<Long, Integer> deliver(DeliveryPlan plan, OffsetRanges records, long readTo) {
        TreeMap<Long, Integer> sent = new TreeMap<>();
        ModelGroup group = groups.get(plan.group());
        boolean possible =
                group != null && !group.paused && group.credit.containsKey(plan.member());
        if (!possible || (plan.fresh() && group.head != plan.ranges().first())) {
            return sent;
        }
        OffsetRanges read = plan.ranges().below(readTo);
        for (int i = 0; i < read.size(); i++) {
            for (long o = read.from(i); o < read.to(i); o++) {
                ModelPlace before = group.unfinished.get(o);
                boolean there = plan.fresh() || before instanceof ModelPlace.Postponed;
                if (there && records.contains(o)) {
                    sent.put(o, before == null ? 1 : before.attempts() + 1);
                } else if (there) {
                    group.unfinished.remove(o);
                }
            }
        }
        group.head = plan.fresh() ? Math.max(group.head, readTo) : group.head;
        long timeout = group.settings.ackTimeoutMs();
        long deadline = timeout == 0 ? Long.MAX_VALUE : nowMs + timeout;
        ModelPlace.Buffer buffer =
                group.reporting.contains(plan.member())
                        ? new ModelPlace.Buffer(!countsTakes, nowMs, timeout)
                        : null;
        sent.forEach((o, attempt) ->
                group.unfinished.put(
                        o,
                        new ModelPlace.Flying(
                                group.nextNumber, plan.member(), attempt, deadline, buffer)));
        if (!sent.isEmpty()) {
            lastMs = nowMs;
            group.nextNumber++;
            group.credit.computeIfPresent(
                    plan.member(), (m, c) -> group.pulling.contains(m) ? 0 : c - sent.size());
        }
        return sent;
    }
}
