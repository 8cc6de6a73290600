package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.ProgressPace;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.SettleItem;
import io.hadron.core.consumer.model.SettleItemResult;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.wire.Delivery;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Acks for which no caller waits. */
class TimedProgressTest extends OnePartition {
    private final AtomicInteger answers = new AtomicInteger();

    @Test
    void anAckIsAnsweredAtOnceAndWrittenLater() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            long member = holdFive(bench);
            long end =
                    bench.ask(() -> {
                        assertThat(recordsOf(bench, () -> ack(bench, member, 1_000))).isZero();
                        assertThat(answers).hasValue(1);
                        return bench.consumers.log().endOffset();
                    });
            bench.until(() -> bench.consumers.log().committedEnd() > end);
        }
    }

    @Test
    void anAckWithoutTimeIsWrittenInItsTurn() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            long member = holdFive(bench);
            assertThat(bench.ask(() -> recordsOf(bench, () -> ack(bench, member, 0)))).isOne();
        }
    }

    @Test
    void aHandoverWritesTheHeldAcks() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            long member = holdFive(bench);
            assertThat(afterHeldAck(bench, member, bench.consumers.log()::expectHandover)).isOne();
        }
    }

    @Test
    void aMemberThatLeavesWritesTheHeldAcks() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            long member = holdFive(bench);
            assertThat(
                            afterHeldAck(
                                    bench,
                                    member,
                                    () -> bench.consumers.channels().close(member, false)))
                    .isOne();
        }
    }

    @Test
    void aNewTermKeepsTheHeldAcks() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            long member = holdFive(bench);
            afterHeldAck(
                    bench, member, () -> bench.consumers.log().designated(bench.designated(2)));
            bench.until(() -> bench.consumers.isLeading() && bench.consumers.machine().term() == 2);
            assertAllAcked(bench);
        }
    }

    @Test
    void aNodeThatStopsKeepsTheHeldAcks() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            long member = holdFive(bench);
            afterHeldAck(bench, member, () -> bench.consumers.close(StopReason.SHUTDOWN));
            bench.store.close();
        }
        try (PartitionBench bench = new PartitionBench(disk, groups, 2)) {
            assertAllAcked(bench);
        }
    }

    @Test
    void manyPartitionsHoldTheirProgressLongerButWithinTheGroupsTime() {
        ProgressPace pace = new ProgressPace();
        assertThat(pace.holdMs(1_000)).isEqualTo(100);
        pace.count(100);
        assertThat(pace.holdMs(1_000)).isEqualTo(500);
        pace.count(900);
        assertThat(pace.holdMs(1_000)).isEqualTo(960);
        assertThat(pace.holdMs(0)).isZero();
    }

    private static void assertAllAcked(PartitionBench bench) {
        var progress = bench.ask(() -> bench.consumers.machine().progress(GROUP));
        assertThat(progress.head()).isGreaterThanOrEqualTo(5);
        assertThat(progress.unfinished().isEmpty()).isTrue();
    }

    /** No timer of the shard runs between the ack and the action. */
    private long afterHeldAck(PartitionBench bench, long member, Runnable action) {
        return bench.ask(() -> {
            assertThat(recordsOf(bench, () -> ack(bench, member, 1_000))).isZero();
            return recordsOf(bench, action);
        });
    }

    private static long recordsOf(PartitionBench bench, Runnable turn) {
        bench.shard.borrow(() -> {});
        long before = bench.consumers.log().endOffset();
        bench.shard.borrow(turn);
        return bench.consumers.log().endOffset() - before;
    }

    private void ack(PartitionBench bench, long member, long withinMs) {
        Delivery delivery = bench.session.deliveries().getFirst();
        long first = delivery.getRanges(0).getFirst();
        var token =
                new DeliveryToken(delivery.getTerm(), delivery.getEpoch(), delivery.getDelivery());
        bench.consumers
                .leader()
                .step(
                        new ConsumerInput.Settle(
                                GROUP,
                                member,
                                List.of(SettleItem.ack(token, OffsetRanges.of(first, first + 5)))),
                        new ConsumerReply() {
                            @Override
                            public long commitWithinMs() {
                                return withinMs;
                            }

                            @Override
                            public void settled(List<SettleItemResult> results) {
                                answers.incrementAndGet();
                            }
                        });
    }
}
