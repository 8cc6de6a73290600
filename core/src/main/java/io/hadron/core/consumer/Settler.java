package io.hadron.core.consumer;

import io.hadron.core.consumer.model.AttemptRange;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry.Settled;
import io.hadron.core.consumer.model.ConsumerEntry.SettledItem;
import io.hadron.core.consumer.model.ConsumerEntry.SettledKind;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.DeadLetterOrigin;
import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.SettleItem;
import io.hadron.core.consumer.model.SettleItemResult;
import io.hadron.core.model.Postponement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles one settle call. The items are applied in order, so each item sees the effect of the
 * earlier ones. The whole call becomes one log entry.
 */
final class Settler {

    /** Messages to give up after the entry of the call. */
    private record GivenUp(
            DeadLetterOrigin.Cause cause, String reason, List<AttemptRange> ranges) {}

    private final Turn turn;
    private final GroupState group;
    private final GroupLeader leader;
    private final long member;
    private long laterWithinMs;
    private long keptMs;
    private final List<SettledItem> settled = new ArrayList<>();
    private final List<SettleItem> returned = new ArrayList<>(0);
    private final List<GivenUp> givenUp = new ArrayList<>();

    Settler(Turn turn, GroupState group, GroupLeader leader, long member) {
        this.turn = turn;
        this.group = group;
        this.leader = leader;
        this.member = member;
    }

    void settle(List<SettleItem> items, long withinMs, long streamKeepsMs) {
        keptMs = streamKeepsMs;
        laterWithinMs = withinMs;
        List<SettleItemResult> results = new ArrayList<>(items.size());
        for (SettleItem item : items) {
            results.add(settle(item));
        }
        decide();
        for (SettleItem item : returned) {
            Delivery delivery = find(item.token());
            if (delivery != null) {
                TakeBack.buffered(turn, group, delivery, item.ranges());
            }
        }
        leader.active(member, turn.nowMs());
        boolean early = onlyTakes(items);
        if (!early) {
            Promotions.announce(turn, group, leader);
        }
        turn.effect(new ConsumerEffect.SettleReply(results, early));
    }

    /**
     * Fails the attempt of live messages whose member is gone, as its nack would have.
     *
     * @param spared those of the messages that must not be given up
     */
    void nackFor(Delivery delivery, OffsetRanges ranges, OffsetRanges spared) {
        DeliveryToken token =
                new DeliveryToken(turn.state().term(), group.epoch(), delivery.number());
        OffsetRanges others = ranges.minus(spared);
        nack(SettleItem.nack(token, others, SettleItem.BACKOFF), delivery, others);
        nack(
                new SettleItem(
                        token, SettleItem.SettleAction.SPARE, spared, SettleItem.BACKOFF, ""),
                delivery,
                spared);
        decide();
    }

    private void decide() {
        if (!settled.isEmpty()) {
            turn.state().saw(turn.nowMs());
            turn.decided(new Settled(group.id(), turn.nowMs(), settled));
        }
        for (GivenUp each : givenUp) {
            DeadLetters.giveUp(turn, group, each.cause(), each.reason(), each.ranges());
        }
    }

    private static boolean onlyTakes(List<SettleItem> items) {
        for (SettleItem item : items) {
            if (item.kind() != SettleItem.SettleAction.TAKE) {
                return false;
            }
        }
        return !items.isEmpty();
    }

    private SettleItemResult settle(SettleItem item) {
        Delivery delivery = find(item.token());
        if (delivery == null) {
            return new SettleItemResult(0, item.ranges());
        }
        OffsetRanges ranges = item.ranges();
        if (!item.kind().keeps()
                && group.locks().touches(ranges)
                && group.locks().countOf(delivery.number()) > 0) {
            turn.effect(
                    new ConsumerEffect.CreditChanged(member, delivery.number(), -ranges.count()));
            return SettleItemResult.LOCKED;
        }
        if (delivery.holds(ranges)) {
            apply(item, delivery, ranges);
            return new SettleItemResult(ranges.count(), OffsetRanges.empty());
        }
        return settlePart(item, delivery);
    }

    private @Nullable Delivery find(DeliveryToken token) {
        if (token.term() != turn.state().term() || token.epoch() != group.epoch()) {
            return null;
        }
        Delivery delivery = group.inFlight().get(token.number());
        return delivery != null && delivery.member() == member ? delivery : null;
    }

    /**
     * Settles the live offsets of an item. The others are stale, unless they were already acked and
     * the item is an ack.
     */
    private SettleItemResult settlePart(SettleItem item, Delivery delivery) {
        OffsetRanges.Builder live = OffsetRanges.builder();
        for (int i = 0; i < item.ranges().size(); i++) {
            delivery.visitLive(
                    item.ranges().from(i),
                    item.ranges().to(i),
                    (from, to, attempts, none) -> live.add(from, to));
        }
        OffsetRanges toSettle = live.build();
        OffsetRanges notLive = item.ranges().minus(toSettle);
        OffsetRanges stale =
                item.kind() == SettleItem.SettleAction.ACK
                        ? notLive.minus(delivery.ackedIn(notLive))
                        : notLive;
        apply(item, delivery, toSettle);
        return new SettleItemResult(item.ranges().count() - stale.count(), stale);
    }

    private void apply(SettleItem item, Delivery delivery, OffsetRanges ranges) {
        if (ranges.isEmpty()) {
            return;
        }
        if (item.kind() != SettleItem.SettleAction.ACK
                && item.kind() != SettleItem.SettleAction.RETURN) {
            take(delivery, ranges);
        }
        if (!item.kind().keeps()
                && item.kind() != SettleItem.SettleAction.LOST
                && item.kind() != SettleItem.SettleAction.RETURN) {
            leader.suspects.acquit(ranges);
        }
        switch (item.kind()) {
            case ACK -> settled(new SettledItem(delivery.number(), SettledKind.ACKED, ranges, 0));
            case NACK, SPARE -> nack(item, delivery, ranges);
            case LATER -> postpone(item, delivery, ranges);
            case LOST -> lose(item, delivery, ranges);
            case RETURN -> returned.add(item);
            case REJECT -> reject(item, delivery, ranges);
            case EXTEND -> extend(item, delivery, ranges);
            case TAKE, TAKE_DURABLY -> {}
        }
    }

    /**
     * Registers offsets as taken. A member that settles a message has taken it, even without a
     * report.
     */
    private void take(Delivery delivery, OffsetRanges ranges) {
        OffsetRanges taken = delivery.bufferedIn(ranges);
        if (taken.isEmpty()) {
            return;
        }
        if (delivery.counted()) {
            delivery.take(taken);
        } else {
            settled(new SettledItem(delivery.number(), SettledKind.TAKEN, taken, 0));
        }
        Deadlines deadlines = delivery.deadlines();
        if (deadlines != null) {
            extend(delivery, deadlines, taken, turn.nowMs() + deadlines.timeoutMs());
        }
    }

    private void settled(SettledItem item) {
        group.settled(item, turn.nowMs());
        settled.add(item);
    }

    private void reject(SettleItem item, Delivery delivery, OffsetRanges ranges) {
        if (group.settings().deadLetter() == null) {
            settled(new SettledItem(delivery.number(), SettledKind.REJECTED, ranges, 0));
            return;
        }
        List<AttemptRange> rejected = live(delivery, ranges);
        settled(new SettledItem(delivery.number(), SettledKind.REJECTED_TO_DEAD_LETTER, ranges, 0));
        givenUp.add(new GivenUp(DeadLetterOrigin.Cause.REJECTED, item.reason(), rejected));
    }

    /**
     * Messages of one nack may have different numbers of attempts, and therefore different delays.
     */
    private void nack(SettleItem item, Delivery delivery, OffsetRanges ranges) {
        List<AttemptRange> live = live(delivery, ranges);
        List<AttemptRange> exhausted = new ArrayList<>();
        for (int i = 0; i < live.size(); ) {
            int attempt = live.get(i).attempt();
            OffsetRanges.Builder same = OffsetRanges.builder();
            for (; i < live.size() && live.get(i).attempt() == attempt; i++) {
                same.add(live.get(i).from(), live.get(i).to());
                if (item.kind() != SettleItem.SettleAction.SPARE
                        && group.settings().givesUpAfterFailure(attempt)) {
                    exhausted.add(live.get(i));
                }
            }
            long notBeforeMs = Math.addExact(turn.nowMs(), delayMs(item, attempt));
            settled(
                    new SettledItem(
                            delivery.number(), SettledKind.RETRY, same.build(), notBeforeMs));
        }
        if (!exhausted.isEmpty()) {
            givenUp.add(new GivenUp(DeadLetterOrigin.Cause.EXHAUSTED, item.reason(), exhausted));
        }
    }

    private void postpone(SettleItem item, Delivery delivery, OffsetRanges ranges) {
        long delayMs =
                Math.min(
                        SettleItem.MAX_DELAY_MS,
                        Postponement.delayMs(item.delayMs(), turn.nowMs() + 31 * ranges.first()));
        boolean supported = laterWithinMs != ConsumerInput.Settle.NO_LATER;
        // Retention must not take a message before it can become a dead letter. The other half is
        // for its age and its attempts.
        long waitsMs = keptMs / 2 - delayMs;
        boolean outlasts =
                supported
                        && group.settings().givesUpAfterFailure(Integer.MAX_VALUE)
                        && waitsMs < laterWithinMs;
        long boundMs = outlasts ? waitsMs : laterWithinMs;
        OffsetRanges overdue =
                supported && boundMs > 0
                        ? group.heldBack()
                                .postponed()
                                .select(ranges, sinceMs -> turn.nowMs() - sinceMs >= boundMs)
                        : ranges;
        if (overdue.count() < ranges.count()) {
            settled(
                    new SettledItem(
                            delivery.number(),
                            SettledKind.POSTPONED,
                            ranges.minus(overdue),
                            turn.nowMs() + delayMs));
        }
        String reason =
                supported
                        ? Postponement.overdue(
                                outlasts ? "half of the stream's retention.time" : "laterWithin",
                                item.reason())
                        : Postponement.unsupported(item.reason());
        nack(
                new SettleItem(
                        item.token(),
                        SettleItem.SettleAction.NACK,
                        overdue,
                        outlasts ? SettleItem.BACKOFF : delayMs,
                        reason.substring(
                                0, Math.min(reason.length(), SettleItem.MAX_REASON_LENGTH))),
                delivery,
                overdue);
    }

    /** A neighbour may have killed the worker, so a first failure gives up only a suspect. */
    private void lose(SettleItem item, Delivery delivery, OffsetRanges ranges) {
        leader.suspects.forgetFinished(group);
        for (AttemptRange range : live(delivery, ranges)) {
            OffsetRanges part = OffsetRanges.of(range.from(), range.to());
            boolean spared =
                    !group.settings().exhausted(range.attempt())
                            && leader.suspects.among(part).isEmpty();
            leader.suspects.lost(group, range.from(), range.to(), range.attempt());
            nack(
                    new SettleItem(
                            item.token(),
                            spared ? SettleItem.SettleAction.SPARE : SettleItem.SettleAction.NACK,
                            part,
                            item.delayMs(),
                            item.reason()),
                    delivery,
                    part);
        }
    }

    private long delayMs(SettleItem item, int attempt) {
        return item.delayMs() == SettleItem.BACKOFF
                ? group.settings().backoff().delayAfter(attempt).toMillis()
                : item.delayMs();
    }

    private void extend(SettleItem item, Delivery delivery, OffsetRanges ranges) {
        Deadlines deadlines = delivery.deadlines();
        if (deadlines == null) {
            return;
        }
        long more =
                item.delayMs() == SettleItem.BACKOFF
                        ? group.settings().ackTimeoutMs()
                        : item.delayMs();
        extend(delivery, deadlines, ranges, turn.nowMs() + more);
    }

    private static void extend(
            Delivery delivery, Deadlines deadlines, OffsetRanges ranges, long untilMs) {
        for (int i = 0; i < ranges.size(); i++) {
            for (long offset = ranges.from(i); offset < ranges.to(i); offset++) {
                deadlines.extend(delivery.rankOf(offset), untilMs, delivery.total());
            }
        }
    }

    private static List<AttemptRange> live(Delivery delivery, OffsetRanges ranges) {
        List<AttemptRange> live = new ArrayList<>(ranges.size());
        for (int i = 0; i < ranges.size(); i++) {
            delivery.visitLive(
                    ranges.from(i),
                    ranges.to(i),
                    (from, to, attempt, none) -> live.add(new AttemptRange(from, to, attempt)));
        }
        return live;
    }

    /** Restarts the ack timeout of messages that were locked. */
    static void renew(Turn turn, GroupLeader leader, Delivery delivery, OffsetRanges ranges) {
        Deadlines deadlines = delivery.deadlines();
        if (deadlines != null) {
            long untilMs = turn.nowMs() + deadlines.timeoutMs();
            extend(delivery, deadlines, ranges, untilMs);
            leader.deadline(untilMs);
        }
    }
}
