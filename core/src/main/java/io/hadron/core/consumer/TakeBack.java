package io.hadron.core.consumer;

import io.hadron.core.consumer.model.AttemptRange;
import io.hadron.core.consumer.model.ConsumerEntry.ReturnCause;
import io.hadron.core.consumer.model.ConsumerEntry.Returned;
import io.hadron.core.consumer.model.ConsumerEntry.ReturnedItem;
import io.hadron.core.consumer.model.OffsetRanges;
import java.util.ArrayList;
import java.util.List;

/** Takes messages back from members that have left or did not settle in time. */
final class TakeBack {

    private TakeBack() {}

    /** Takes all messages back from a member that has left. They are due for redelivery. */
    static void fromMember(Turn turn, GroupState group, GroupLeader leader, long member) {
        leader.suspects.forgetFinished(group);
        List<ReturnedItem> items = new ArrayList<>();
        List<AttemptRange> exhausted = new ArrayList<>();
        RunVisitor collector = DeadLetters.collector(group, exhausted);
        group.inFlight()
                .forEach(delivery -> {
                    if (delivery.member() == member
                            && delivery.liveCount() > group.locks().countOf(delivery.number())) {
                        OffsetRanges held =
                                group.locks().unlocked(MessagesInFlight.liveRanges(delivery));
                        items.add(item(delivery, held));
                        visitAttempted(delivery, held, collector);
                        visitAttempted(
                                delivery,
                                held,
                                (from, to, attempts, _) ->
                                        leader.suspects.lost(group, from, to, attempts));
                    }
                });
        decide(turn, group, ReturnCause.MEMBER_GONE, items, exhausted);
    }

    /** Takes back the given offsets, as far as they are still in the member's buffer. */
    static void buffered(Turn turn, GroupState group, Delivery delivery, OffsetRanges ranges) {
        OffsetRanges live = ranges.minus(ranges.minus(MessagesInFlight.liveRanges(delivery)));
        OffsetRanges back = group.locks().unlocked(delivery.bufferedIn(live));
        if (!back.isEmpty()) {
            decide(turn, group, ReturnCause.MEMBER_GONE, List.of(item(delivery, back)), List.of());
        }
    }

    /** Takes back all messages that were not settled in time. */
    static void late(Turn turn, GroupState group, GroupLeader leader) {
        if (leader.takeBackFromMs() > turn.nowMs()) {
            return;
        }
        List<ReturnedItem> items = new ArrayList<>();
        List<AttemptRange> exhausted = new ArrayList<>();
        RunVisitor collector =
                (from, to, attempts, none) -> {
                    if (group.settings().givesUpAfterFailure(attempts)) {
                        exhausted.add(new AttemptRange(from, to, attempts));
                    }
                };
        leader.takeBackFrom(Long.MAX_VALUE);
        group.inFlight()
                .forEach(delivery -> {
                    Deadlines deadlines = delivery.deadlines();
                    if (deadlines != null) {
                        OffsetRanges late =
                                group.locks()
                                        .unlocked(late(turn.nowMs(), delivery, deadlines, leader));
                        if (!late.isEmpty()) {
                            visitAttempted(delivery, late, collector);
                            items.add(item(delivery, late));
                        }
                    }
                });
        decide(turn, group, ReturnCause.TIMED_OUT, items, exhausted);
    }

    /**
     * Returns the offsets of a delivery whose deadline has passed, and registers the next deadline
     * of the others. Messages in a member's buffer are late only if the member has neither taken
     * nor settled any message for the whole ack timeout. It probably hangs, so other members get
     * the messages.
     */
    private static OffsetRanges late(
            long nowMs, Delivery delivery, Deadlines deadlines, GroupLeader leader) {
        long activeMs = Math.max(delivery.sinceMs(), leader.activeMs(delivery.member()));
        long idleMs = activeMs + deadlines.timeoutMs();
        if (deadlines.areOne() && !delivery.hasBuffered() && deadlines.of(0) > nowMs) {
            leader.deadline(deadlines.of(0));
            return OffsetRanges.empty();
        }
        OffsetRanges.Builder late = OffsetRanges.builder();
        long next = Long.MAX_VALUE;
        int at = Bits.nextSet(delivery.liveBits(), 0, delivery.total());
        while (at < delivery.total()) {
            boolean buffered = delivery.isBuffered(at);
            long until = buffered ? idleMs : deadlines.of(at);
            if (until <= nowMs) {
                late.add(delivery.offsetAt(at));
                if (buffered) {
                    leader.idle(delivery.member());
                }
            } else {
                next = Math.min(next, until);
            }
            at = Bits.nextSet(delivery.liveBits(), at + 1, delivery.total());
        }
        leader.deadline(next);
        return late.build();
    }

    /** Skips buffered messages: a spared one has no attempts left, but must still get its retry. */
    static void visitAttempted(Delivery delivery, OffsetRanges live, RunVisitor visitor) {
        OffsetRanges ranges = live.minus(delivery.uncounted());
        for (int i = 0; i < ranges.size(); i++) {
            delivery.visitLive(ranges.from(i), ranges.to(i), visitor);
        }
    }

    private static ReturnedItem item(Delivery delivery, OffsetRanges late) {
        boolean all = late.count() == delivery.liveCount();
        return new ReturnedItem(delivery.number(), all ? OffsetRanges.empty() : late);
    }

    private static void decide(
            Turn turn,
            GroupState group,
            ReturnCause cause,
            List<ReturnedItem> items,
            List<AttemptRange> exhausted) {
        if (!items.isEmpty()) {
            turn.decide(new Returned(group.id(), cause, turn.nowMs(), items));
            DeadLetters.giveUpExhausted(turn, group, exhausted);
        }
    }
}
