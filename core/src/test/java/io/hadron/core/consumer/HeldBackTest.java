package io.hadron.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.model.BlockedLane;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.ConsumerOutcome;
import io.hadron.core.consumer.model.ConsumerStep;
import io.hadron.core.consumer.model.DeadLetterId;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.OffsetFate;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.ScreenedRecord;
import io.hadron.core.consumer.model.SettleItem;
import io.hadron.core.consumer.model.SkipCause;
import io.hadron.core.model.OnFailure;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that wait for their key or their delay. */
class HeldBackTest extends ScreeningDriver {
    @Test
    void aFailingKeyHoldsOnlyItselfUntilItsMessageIsGivenUp() {
        start(OnFailure.HOLD, 10, 100);
        publish("aabb..");
        assertThat(push()).containsExactly(0L, 2L, 4L, 5L);
        nack(0);
        ack(2);
        ack(4);
        ack(5);
        assertThat(push()).containsExactly(3L);
        ack(3);
        assertThat(machine.explain(GROUP, 1)).isEqualTo(new OffsetFate.BehindKey(0, 1_000));
        assertThat(machine.report(GROUP).blockedLanes(3))
                .containsExactly(new BlockedLane(0, 1, 1_000));
        for (int attempt = 2; attempt <= 3; attempt++) {
            restart();
            after(1_000);
            assertThat(push()).containsExactly(0L);
            nack(0);
        }
        assertThat(push()).containsExactly(1L);
    }

    @Test
    void theNextMessageOfAKeyIsPushedEarlyOnlyWhenTheAckBeforeItIsCommitted() {
        log(machine.lead(++term, 0, 0, now));
        machine.countsTakes(true);
        configure(OnFailure.HOLD, 2, 100);
        step(new ConsumerInput.MemberJoined(GROUP, MEMBER, 1_000, true));
        publish("abaacd");
        assertThat(push()).containsExactly(0L, 1L);

        ConsumerEffect.LanesMoved moved = (ConsumerEffect.LanesMoved) acked(0).effects().getFirst();
        assertThat(nextDelivery()).as("another key goes first").isEqualTo("4 early");
        step(new ConsumerInput.LanesCommitted(GROUP, moved.promotions()));
        acked(1);
        assertThat(nextDelivery()).isEqualTo("2 early");
        acked(4);
        assertThat(nextDelivery()).isEqualTo("5 early");
        acked(2);
        assertThat(nextDelivery()).isEqualTo("3 after the commit");
    }

    private ConsumerStep acked(long offset) {
        return step(
                new ConsumerInput.Settle(
                        GROUP,
                        MEMBER,
                        List.of(SettleItem.ack(out.remove(offset), OffsetRanges.single(offset)))));
    }

    private String nextDelivery() {
        DeliveryPlan plan = machine.plan(1, now);
        ConsumerEffect.Deliver deliver =
                (ConsumerEffect.Deliver)
                        log(machine.deliver(plan, plan.ranges(), plan.ranges().end(), now))
                                .effects()
                                .getFirst();
        out.put(plan.ranges().first(), deliver.token());
        return plan.ranges().first() + (deliver.early() ? " early" : " after the commit");
    }

    @Test
    void withSkipTheFailedMessageJoinsTheEndOfItsLane() {
        start(OnFailure.SKIP, 10, 100);
        publish("aaa");
        push();
        nack(0);
        assertThat(push()).containsExactly(1L);
        after(1_000);
        assertThat(push()).containsExactly(1L);
        ack(1);
        assertThat(push()).containsExactly(2L);
        ack(2);
        assertThat(push()).containsExactly(0L);
    }

    @Test
    void withDeadLetterAFailureGivesUpButALostLeaderDoesNot() {
        start(OnFailure.DEAD_LETTER, 10, 100);
        publish("aaa");
        push();
        restart();
        assertThat(push()).containsExactly(0L);
        nack(0);
        assertThat(push()).containsExactly(1L);
        after(5_000);
        out.clear();
        assertThat(push()).containsExactly(2L);
        assertThat(machine.status(GROUP).progress().deadLettering()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOpenTransactionHoldsOnlyItsKeys(boolean commits) {
        start(OnFailure.HOLD, 10, 100);
        undecided.addAll(List.of(1L, 2L));
        publish("ababc");
        assertThat(push()).containsExactly(0L, 4L);
        step(new ConsumerInput.RecordsDecided(OffsetRanges.of(1, 3), commits));
        assertThat(push()).containsExactly(0L, commits ? 1L : 3L, 4L);
    }

    @Test
    void theOrderingChangesWhileTheGroupRuns() {
        start(null, 10, 100);
        publish("aa");
        push();
        nack(0);
        nack(1);
        configure(OnFailure.HOLD, 10, 100);
        after(1_000);
        publish("a");
        assertThat(push()).containsExactly(0L);
        configure(null, 10, 100);
        assertThat(push()).containsExactly(0L, 1L, 2L);
    }

    @Test
    void retentionAndSeeksFreeTheLanes() {
        start(OnFailure.HOLD, 10, 100);
        publish("aAaa");
        push();
        out.clear();
        assertThat(step(new ConsumerInput.LogTrimmed(2)).effects())
                .contains(new ConsumerEffect.Skipped(GROUP, SkipCause.TRIMMED, 2));
        assertThat(push()).containsExactly(2L);
        step(new ConsumerInput.Seek(GROUP, 3, true, List.of()));
        out.clear();
        assertThat(push()).containsExactly(3L);
    }

    @Test
    void theHeadStopsAtMaxOutstanding() {
        start(OnFailure.HOLD, 10, 3);
        publish("aaaab");
        assertThat(push()).containsExactly(0L);
        assertThat(machine.status(GROUP).progress().head()).isEqualTo(3);
    }

    @Test
    void aDelayedMessageHoldsUpNeitherItsKeyNorAStrictGroup() {
        start(null, 1, 100);
        publish("Aaa");
        assertThat(push()).containsExactly(1L);
        configure(OnFailure.HOLD, 10, 100);
        ack(1);
        push();
        ack(2);
        restart();
        assertThat(machine.explain(GROUP, 0)).isEqualTo(new OffsetFate.Delayed(now + LATER));
        assertThat(machine.nextDeadlineMs()).isEqualTo(now + LATER);
        after(LATER - 1);
        assertThat(push()).isEmpty();
        after(1);
        assertThat(push()).containsExactly(0L);
    }

    @Test
    void delaysFollowAWallClockThatWasSetBack() {
        now += 10 * LATER;
        start(null, 10, 100);
        machine.wallAhead(-2 * LATER);
        records.add(new ScreenedRecord(0, 0, now - LATER));
        publish(".");
        assertThat(push()).containsExactly(1L);
        ack(1);
        assertThat(machine.nextDeadlineMs()).isLessThanOrEqualTo(now + LATER);
        after(LATER - 1);
        assertThat(push()).isEmpty();
        after(1);
        assertThat(push()).containsExactly(0L);
    }

    @Test
    void aWallClockThatJumpsAheadEndsDelaysButNoTimeLimit() {
        start(null, 10, 100);
        publish("A.");
        assertThat(push()).containsExactly(1L);
        machine.wallAhead(1_000 * LATER);
        assertThat(machine.nextDeadlineMs()).isLessThan(now);
        after(0);
        assertThat(push()).containsExactly(0L, 1L);
        assertThat(machine.explain(GROUP, 1))
                .isInstanceOfSatisfying(
                        OffsetFate.InFlight.class,
                        held ->
                                assertThat(machine.toWall(held.sinceMs()))
                                        .isEqualTo(now + 1_000 * LATER));
    }

    @Test
    void aClockThatWasAheadDoesNotEndDelaysEarly() {
        start(null, 10, 100);
        now += 10 * LATER;
        publish(".");
        push();
        ack(0);
        now -= 10 * LATER;
        restart();
        publish("A");
        assertThat(push()).isEmpty();
        after(LATER - 1);
        assertThat(push()).isEmpty();
        after(1);
        assertThat(push()).containsExactly(1L);
    }

    @Test
    void aCancelledMessageIsNeverDeliveredWhereverTheHeadWas() {
        start(null, 10, 100);
        publish("AA");
        push();
        publish("AA");
        step(new ConsumerInput.CancelDelayed(GROUP, 0, 0));
        step(new ConsumerInput.CancelDelayed(GROUP, 2, 0));
        assertThat(step(new ConsumerInput.CancelDelayed(GROUP, 0, 0)).effects())
                .containsExactly(new ConsumerEffect.Reply(new ConsumerOutcome.NotDelayed(0)));
        restart();
        after(LATER);
        assertThat(push()).containsExactly(1L, 3L);
    }

    @Test
    void aMillionDelayedMessagesAreNotOutstanding() {
        start(null, 10, 5);
        checking = false;
        for (int i = 0; i < ConsumerLimits.FREE_DELAYED; i++) {
            records.add(new ScreenedRecord(i, 0, now + LATER + i));
        }
        publish(".");
        assertThat(push()).containsExactly((long) ConsumerLimits.FREE_DELAYED);
        publish("AAAAAAA");
        push();
        assertThat(machine.report(GROUP).delayedCount()).isEqualTo(ConsumerLimits.FREE_DELAYED + 4);
    }

    @Test
    void randomOperationsNeverPutTwoMessagesOfAKeyOut() {
        Random random = new Random(11);
        start(OnFailure.SKIP, 4, 30);
        for (int round = 0; round < 3_000; round++) {
            switch (random.nextInt(12)) {
                case 0, 1 -> publish("" + "abcA.".charAt(random.nextInt(5)));
                case 2 ->
                        configure(
                                List.of(OnFailure.values()).get(random.nextInt(3)),
                                1 + random.nextInt(5),
                                30);
                case 3 -> {
                    after(LATER / 4);
                    out.clear();
                }
                case 4 -> {
                    if (random.nextInt(5) == 0) {
                        restart();
                    }
                }
                case 5 ->
                        step(
                                new ConsumerInput.DeadLettered(
                                        GROUP, new DeadLetterId(Short.MAX_VALUE, 0)));
                case 6, 7 -> {
                    if (!out.isEmpty()) {
                        nack(out.firstKey());
                    }
                }
                default -> {
                    if (!out.isEmpty()) {
                        ack(out.lastKey());
                    }
                }
            }
            assertThat(
                            push().stream()
                                    .map(offset -> records.get(offset.intValue()).lane())
                                    .filter(lane -> lane != 0))
                    .doesNotHaveDuplicates();
        }
        assertThat(machine.status(GROUP).counters().acked()).isGreaterThan(200);
    }

    @Test
    void theBytesOfTheEntriesAndTheLanesNeverChange() {
        byte[] bytes =
                ConsumerEntryCodec.encode(
                        List.of(
                                new ConsumerEntry.Screened(
                                        GROUP,
                                        4,
                                        9,
                                        false,
                                        List.of(
                                                new ScreenedRecord(5, 0, 0),
                                                new ScreenedRecord(6, -1, 0),
                                                new ScreenedRecord(8, 0, 7))),
                                new ConsumerEntry.DelaysEnded(GROUP, OffsetRanges.single(8)),
                                new ConsumerEntry.DelayCancelled(GROUP, 8)));
        assertThat(HexFormat.of().formatHex(bytes))
                .isEqualTo(
                        "01"
                                + "130304120003"
                                + "0500"
                                + "010101"
                                + "020207"
                                + "1403010801"
                                + "150308");
        assertThat(ScreenedRecord.laneOf(ByteBuffer.wrap(new byte[] {'a'})))
                .isEqualTo(0xaf63dc4c8601ec8cL);
    }

    @Test
    void aPushBeyondAGapWaitsForItsCommit() {
        log(machine.lead(++term, 0, 5_000, now));
        machine.countsTakes(true);
        machine.compacted(true);
        step(new ConsumerInput.GroupConfigured(GROUP, 1, ConsumerRig.settings(), 0));
        step(new ConsumerInput.MemberJoined(GROUP, MEMBER, 1, true));
        ConsumerStep step =
                machine.deliver(machine.plan(1, now), OffsetRanges.single(4_000), 4_001, now);
        assertThat(step.effects())
                .filteredOn(ConsumerEffect.Deliver.class::isInstance)
                .singleElement()
                .matches(push -> !push.isEarly());
    }

    @Test
    void replacedOffsetsKeepTheirTypeNumber() {
        List<ConsumerEntry> entries =
                List.of(new ConsumerEntry.OffsetsReplaced(GROUP, OffsetRanges.of(3, 5)));
        byte[] bytes = ConsumerEntryCodec.encode(entries);
        assertThat(bytes).startsWith(1, 22);
        assertThat(ConsumerEntryCodec.decode(ByteBuffer.wrap(bytes))).isEqualTo(entries);
    }
}
