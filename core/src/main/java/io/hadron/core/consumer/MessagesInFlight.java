package io.hadron.core.consumer;

import io.hadron.core.consumer.GroupTally.Count;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.OnFailure;
import java.util.ArrayList;
import java.util.List;

/**
 * The delivered, unsettled messages of a group, and the locks of transactions on them. A message
 * leaves when it is finished or waits for redelivery. Part of the durable {@link GroupState}.
 */
final class MessagesInFlight {
    private final DeliveryTable deliveries = new DeliveryTable();
    private final LockTable locks = new LockTable();
    private final WaitingRuns waiting;
    private final HeldBack heldBack;
    private final GroupTally tally;
    private long count;

    MessagesInFlight(WaitingRuns waiting, HeldBack heldBack, GroupTally tally) {
        this.waiting = waiting;
        this.heldBack = heldBack;
        this.tally = tally;
    }

    DeliveryTable deliveries() {
        return deliveries;
    }

    LockTable locks() {
        return locks;
    }

    long count() {
        return count;
    }

    void add(Delivery delivery) {
        deliveries.add(delivery);
        count += delivery.liveCount();
    }

    void clear() {
        deliveries.clear();
        count = 0;
        locks.drop(0, Long.MAX_VALUE);
    }

    void settled(ConsumerEntry.SettledItem item, GroupSettings settings) {
        OffsetRanges ranges = item.ranges();
        Delivery delivery = deliveries.require(item.number());
        if (item.kind() == ConsumerEntry.SettledKind.TAKEN) {
            delivery.take(ranges);
            return;
        }
        switch (item.kind()) {
            case ACKED -> {
                tally.add(Count.ACKED, ranges.count());
                for (int i = 0; i < ranges.size(); i++) {
                    delivery.rememberAcked(ranges.from(i), ranges.to(i));
                }
            }
            case REJECTED -> tally.add(Count.REJECTED, ranges.count());
            case REJECTED_TO_DEAD_LETTER -> {
                tally.add(Count.REJECTED, ranges.count());
                wait(delivery, ranges, 0);
            }
            case RETRY -> {
                tally.add(Count.NACKED, ranges.count());
                wait(delivery, ranges, item.notBeforeMs());
                if (settings.byKey() != OnFailure.SKIP) {
                    heldBack.cameBack(ranges);
                }
            }
            case POSTPONED -> {
                // The message keeps its key, whatever follows a failure.
                tally.add(Count.POSTPONED, ranges.count());
                for (int i = 0; i < ranges.size(); i++) {
                    delivery.visitLive(
                            ranges.from(i),
                            ranges.to(i),
                            (from, to, attempts, none) ->
                                    waiting.add(from, to, attempts - 1, item.notBeforeMs()));
                }
                heldBack.cameBack(ranges);
                leave(delivery, ranges);
                return;
            }
            case TAKEN -> throw new IllegalStateException("handled above");
        }
        leave(delivery, ranges);
        if (item.kind() != ConsumerEntry.SettledKind.RETRY) {
            heldBack.leave(ranges);
        } else if (settings.byKey() == OnFailure.SKIP) {
            heldBack.leaveLanes(ranges);
        }
    }

    void returned(
            ConsumerEntry.ReturnedItem item,
            ConsumerEntry.ReturnCause cause,
            GroupSettings settings) {
        Delivery delivery = deliveries.require(item.number());
        OffsetRanges ranges = item.ranges().isEmpty() ? liveRanges(delivery) : item.ranges();
        wait(delivery, ranges, 0);
        if (cause == ConsumerEntry.ReturnCause.TIMED_OUT && settings.byKey() == OnFailure.SKIP) {
            heldBack.leaveLanes(ranges.minus(delivery.bufferedIn(ranges)));
        }
        heldBack.cameBack(ranges);
        leave(delivery, ranges);
        tally.add(
                switch (cause) {
                    case MEMBER_GONE -> Count.RETURNED;
                    case TIMED_OUT -> Count.TIMED_OUT;
                },
                ranges.count());
    }

    void locked(ConsumerEntry.Locked entry) {
        OffsetRanges ranges = entry.ranges();
        Delivery delivery = deliveries.require(entry.number());
        Invariant.check(delivery.holds(ranges), "locked offsets %s are not all live", ranges);
        delivery.take(ranges);
        for (int i = 0; i < ranges.size(); i++) {
            locks.add(
                    new LockTable.Lock(
                            entry.transaction(), entry.number(), ranges.from(i), ranges.to(i)));
        }
    }

    void unlocked(ConsumerEntry.Unlocked entry, GroupSettings settings) {
        for (LockTable.Lock lock : locks.of(entry.transaction())) {
            locks.remove(lock);
            OffsetRanges ranges = lock.offsets();
            switch (entry.ending()) {
                case COMMITTED ->
                        settled(
                                new ConsumerEntry.SettledItem(
                                        lock.number(), ConsumerEntry.SettledKind.ACKED, ranges, 0),
                                settings);
                case WITHDRAWN -> {}
                case REVOKED ->
                        returned(
                                new ConsumerEntry.ReturnedItem(lock.number(), ranges),
                                ConsumerEntry.ReturnCause.TIMED_OUT,
                                settings);
                case LOST -> {
                    Delivery delivery = deliveries.require(lock.number());
                    delivery.visitLive(
                            lock.from(),
                            lock.to(),
                            (from, to, attempts, none) -> waiting.add(from, to, attempts - 1, 0));
                    heldBack.cameBack(ranges);
                    leave(delivery, ranges);
                    tally.add(Count.RETURNED, ranges.count());
                }
            }
        }
    }

    /** Lets all messages wait for redelivery, except those that a transaction has locked. */
    void returnUnlocked() {
        List<Delivery> all = new ArrayList<>();
        deliveries.forEach(all::add);
        for (Delivery delivery : all) {
            OffsetRanges ranges = locks.unlocked(liveRanges(delivery));
            wait(delivery, ranges, 0);
            heldBack.cameBack(ranges);
            leave(delivery, ranges);
            tally.add(Count.RETURNED, ranges.count());
        }
    }

    /** Finishes the offsets in {@code [from, to)}, and returns their number. */
    long drop(long from, long to) {
        locks.drop(from, to);
        List<Delivery> touched = new ArrayList<>();
        deliveries.forEach(delivery -> {
            if (delivery.liveIn(from, to) > 0) {
                touched.add(delivery);
            }
        });
        long before = count;
        for (Delivery delivery : touched) {
            OffsetRanges.Builder live = OffsetRanges.builder();
            delivery.visitLive(from, to, (a, b, attempts, none) -> live.add(a, b));
            leave(delivery, live.build());
        }
        return before - count;
    }

    private void wait(Delivery delivery, OffsetRanges ranges, long notBeforeMs) {
        for (int i = 0; i < ranges.size(); i++) {
            delivery.visitLive(
                    ranges.from(i),
                    ranges.to(i),
                    (from, to, attempts, none) -> waiting.add(from, to, attempts, notBeforeMs));
        }
    }

    private void leave(Delivery delivery, OffsetRanges ranges) {
        for (int i = 0; i < ranges.size(); i++) {
            delivery.clear(ranges.from(i), ranges.to(i));
        }
        count -= ranges.count();
        if (delivery.liveCount() == 0) {
            deliveries.remove(delivery.number());
        }
    }

    static OffsetRanges liveRanges(Delivery delivery) {
        OffsetRanges.Builder live = OffsetRanges.builder();
        delivery.visitLive((from, to, attempts, none) -> live.add(from, to));
        return live.build();
    }
}
