package io.hadron.control.consumer;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.session.TrafficObserver;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.RecordHolders;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.ConsumerOutcome;
import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.SettleItem;
import io.hadron.core.consumer.model.SettleItemResult;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.SettleResponse;
import io.hadron.proto.wire.Settlement;
import io.hadron.proto.wire.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates settle requests into inputs of the machine, and its results into responses. Shard
 * thread only.
 */
public final class Settlements {
    private final ConsumerController controller;
    private final TrafficObserver traffic;

    public Settlements(ConsumerController controller, TrafficObserver traffic) {
        this.controller = controller;
        this.traffic = traffic;
    }

    /** Settles messages, and answers when the settlements are durable, unless no caller waits. */
    public void settle(long member, SettleRequest request, Reply<SettleResponse> reply) {
        long received = controller.partition().shard().nanoTime();
        DeliveryChannel channel = controller.channels().get(member);
        if (channel == null) {
            reply.fail(Failures.of(ErrorCode.UNKNOWN_CHANNEL, "the channel is closed"));
            return;
        }
        if (request.getSettlementsCount() > ConsumerLimits.MAX_SETTLE_ITEMS) {
            tooMany(reply);
            return;
        }
        List<SettleItem> items = new ArrayList<>(request.getSettlementsCount());
        boolean[] known = new boolean[request.getSettlementsCount()];
        int ranges = 0;
        boolean refusesTakes =
                channel.pulls() && controller.leader().machine().isPaused(channel.group());
        try {
            for (int i = 0; i < known.length; i++) {
                Settlement settlement = request.getSettlements(i);
                if (channel.pulls() && settlement.getVerdict() == Verdict.TAKE_DURABLY) {
                    if (refusesTakes) {
                        continue; // answered as stale, so the member returns the messages
                    }
                    // An extension implies the take, and covers the lease from its start.
                    settlement = settlement.toBuilder().setVerdict(Verdict.EXTEND).build();
                }
                OffsetRanges offsets = offsets(channel, settlement);
                if (offsets != null && !offsets.isEmpty() && isToken(settlement)) {
                    known[i] = true;
                    ranges += offsets.size();
                    items.add(item(settlement, offsets));
                }
            }
        } catch (IllegalArgumentException | ArithmeticException e) {
            reply.fail(Failures.of(ErrorCode.INVALID_REQUEST, "settle: " + e.getMessage()));
            return;
        }
        if (ranges > ConsumerLimits.MAX_SETTLE_RANGES) {
            tooMany(reply);
            return;
        }
        giveCreditBack(channel, items);
        long withinMs =
                request.getUnawaited() ? commitWithinMs(channel, items) : ConsumerReply.AWAITED;
        controller
                .leader()
                .step(
                        new ConsumerInput.Settle(
                                channel.group(),
                                member,
                                items,
                                laterWithinMs(channel),
                                keptMs(channel)),
                        new ConsumerReply() {
                            @Override
                            public long commitWithinMs() {
                                return withinMs;
                            }

                            @Override
                            public void outcome(ConsumerOutcome outcome) {
                                refused(reply, outcome);
                            }

                            @Override
                            public void settled(List<SettleItemResult> results) {
                                long settled = count(items);
                                if (settled > 0) {
                                    traffic.settled(
                                            settled,
                                            controller.partition().shard().nanoTime() - received);
                                }
                                dropped(channel, items, results);
                                answer(reply, known, results);
                            }

                            @Override
                            public void lost(Failure failure) {
                                reply.fail(failure);
                            }
                        });
    }

    /**
     * Only plain acks and takes may wait. An ordered group must not repeat a message after a later
     * one.
     */
    private long commitWithinMs(DeliveryChannel channel, List<SettleItem> items) {
        for (SettleItem item : items) {
            if (item.kind() != SettleItem.SettleAction.ACK
                    && item.kind() != SettleItem.SettleAction.TAKE) {
                return ConsumerReply.AWAITED;
            }
        }
        SchemaObject.GroupInfo group = controller.partition().metadata().group(channel.group());
        return group == null || group.spec().isOrdered()
                ? 0
                : group.spec().commitWithin().toMillis();
    }

    /** Returns the age at which the stream deletes the group's unfinished messages. */
    private long keptMs(DeliveryChannel channel) {
        MetadataView view = controller.partition().metadata();
        SchemaObject.StreamInfo stream = view.stream(controller.partition().place().name());
        Duration kept = stream == null ? null : stream.spec().retention().time();
        if (kept == null) {
            return Long.MAX_VALUE;
        }
        SchemaObject.GroupInfo group = view.group(channel.group());
        return group != null && RecordHolders.includes(view, group)
                ? Long.MAX_VALUE
                : kept.toMillis();
    }

    private long laterWithinMs(DeliveryChannel channel) {
        MetadataView metadata = controller.partition().metadata();
        SchemaObject.GroupInfo group = metadata.group(channel.group());
        return group == null || metadata.featureLevel() < FeatureLevel.HANDLERS
                ? ConsumerInput.Settle.NO_LATER
                : group.spec().laterWithin().toMillis();
    }

    private static void tooMany(Reply<SettleResponse> reply) {
        reply.fail(
                Failures.of(
                        ErrorCode.LIMIT_EXCEEDED,
                        "settle: at most "
                                + ConsumerLimits.MAX_SETTLE_ITEMS
                                + " settlements with "
                                + ConsumerLimits.MAX_SETTLE_RANGES
                                + " ranges in one request"));
    }

    private static long count(List<SettleItem> items) {
        long count = 0;
        for (SettleItem item : items) {
            count += item.kind().keeps() ? 0 : item.ranges().count();
        }
        return count;
    }

    /**
     * A client gets credit back for every message that it settles, even if the settlement came too
     * late.
     */
    private static void giveCreditBack(DeliveryChannel channel, List<SettleItem> items) {
        for (SettleItem item : items) {
            if (item.kind() == SettleItem.SettleAction.RETURN && !channel.pulls()) {
                channel.leaving();
            }
            if (!item.kind().keeps()) {
                channel.settled(item.token().number(), item.ranges().count());
            }
        }
    }

    /**
     * A client that takes messages durably drops those that it no longer holds, and gets credit for
     * them.
     */
    private static void dropped(
            DeliveryChannel channel, List<SettleItem> items, List<SettleItemResult> results) {
        for (int i = 0; i < items.size(); i++) {
            if (items.get(i).kind() == SettleItem.SettleAction.TAKE_DURABLY) {
                channel.dropped(results.get(i).stale().count());
            }
        }
    }

    private static @org.jspecify.annotations.Nullable OffsetRanges offsets(
            DeliveryChannel channel, Settlement settlement) {
        return settlement.getRangesCount() == 0
                ? channel.offsetsOf(settlement.getDelivery())
                : ranges(settlement);
    }

    /** Decodes the ranges of a settlement that names at least one. */
    static OffsetRanges ranges(Settlement settlement) {
        int numbers = settlement.getRangesCount();
        if (numbers == 0 || numbers % 2 != 0) {
            throw new IllegalArgumentException("ranges come in pairs");
        }
        OffsetRanges.Builder offsets = OffsetRanges.builder();
        long end = 0;
        for (int i = 0; i < numbers; i += 2) {
            long from = Math.addExact(end, settlement.getRanges(i));
            end = Math.addExact(from, settlement.getRanges(i + 1));
            if (settlement.getRanges(i) < 0 || end <= from) {
                throw new IllegalArgumentException("ranges must ascend and not be empty");
            }
            offsets.add(from, end);
        }
        return offsets.build();
    }

    /** Whether a settlement names a possible delivery; all others are stale. */
    private static boolean isToken(Settlement settlement) {
        return settlement.getTerm() >= 0
                && settlement.getEpoch() >= 1
                && settlement.getDelivery() >= 1;
    }

    private static SettleItem item(Settlement settlement, OffsetRanges offsets) {
        DeliveryToken token =
                new DeliveryToken(
                        settlement.getTerm(), settlement.getEpoch(), settlement.getDelivery());
        long delay = Integer.toUnsignedLong(settlement.getDelayMs());
        return switch (settlement.getVerdict()) {
            case ACK -> SettleItem.ack(token, offsets);
            case NACK ->
                    new SettleItem(
                            token,
                            SettleItem.SettleAction.NACK,
                            offsets,
                            delay == 0 ? SettleItem.BACKOFF : delay,
                            settlement.getReason());
            case LATER ->
                    new SettleItem(
                            token,
                            SettleItem.SettleAction.LATER,
                            offsets,
                            delay,
                            settlement.getReason());
            case LOST ->
                    new SettleItem(
                            token,
                            SettleItem.SettleAction.LOST,
                            offsets,
                            SettleItem.BACKOFF,
                            settlement.getReason());
            case REJECT -> SettleItem.reject(token, offsets, settlement.getReason());
            case EXTEND ->
                    SettleItem.extend(token, offsets, delay == 0 ? SettleItem.BACKOFF : delay);
            case TAKE -> SettleItem.take(token, offsets, false);
            case TAKE_DURABLY -> SettleItem.take(token, offsets, true);
            case SPARE ->
                    new SettleItem(
                            token,
                            SettleItem.SettleAction.SPARE,
                            offsets,
                            delay == 0 ? SettleItem.BACKOFF : delay,
                            "");
            case RETURN -> new SettleItem(token, SettleItem.SettleAction.RETURN, offsets, 0, "");
            case UNRECOGNIZED -> throw new IllegalArgumentException("unknown verdict");
        };
    }

    private static void answer(
            Reply<SettleResponse> reply, boolean[] known, List<SettleItemResult> results) {
        SettleResponse.Builder response = SettleResponse.newBuilder();
        boolean allOk = true;
        int next = 0;
        for (boolean item : known) {
            ErrorCode code = item ? codeOf(results.get(next++)) : ErrorCode.STALE_DELIVERY;
            allOk &= code == ErrorCode.OK;
            response.addCodes(code.number());
        }
        if (allOk) {
            response.clearCodes();
        }
        reply.answer(response.build());
    }

    private static void refused(Reply<SettleResponse> reply, ConsumerOutcome outcome) {
        Failure failure = ChannelTable.refusal(outcome);
        if (failure != null) {
            reply.fail(failure);
        }
    }

    private static ErrorCode codeOf(SettleItemResult result) {
        if (result.locked()) {
            return ErrorCode.MESSAGE_LOCKED;
        }
        return result.isStale() ? ErrorCode.STALE_DELIVERY : ErrorCode.OK;
    }
}
