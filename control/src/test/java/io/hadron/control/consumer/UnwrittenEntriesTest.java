package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.LogSizes;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.TrafficObserver;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.replication.PushWindow;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.SettleRequest;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class UnwrittenEntriesTest extends OnePartition {
    private static final int MESSAGES = 200;

    /** The hand-out of one batch stays below this size, and its single acks exceed it. */
    private static final int SNAPSHOT_BYTES = 500;

    @Test
    void aBorrowedTurnAppendsItsEntriesAndLeavesOnlyTheSnapshot() throws InterruptedException {
        groups.groups.put(GROUP, settings(false));
        var frequentSnapshots =
                new LogSizes(PushWindow.DEFAULT, 1 << 20, 1 << 20, SNAPSHOT_BYTES, 1 << 30);
        try (PartitionBench bench = new PartitionBench(groups, frequentSnapshots)) {
            long member = bench.subscribe(GROUP, CHANNEL, MESSAGES);
            ReplicaLog log = bench.consumers.log();
            var batch = bench.produce(MESSAGES, 10, AckLevel.MAJORITY, 0);
            bench.until(() -> batch.acks.get() == 1 && bench.session.delivered() == MESSAGES);
            long first = bench.ask(log::endOffset);

            // The shard has no turn of its own between the acks.
            List<Long> appended =
                    bench.ask(() ->
                            LongStream.range(batch.offset, batch.offset + MESSAGES)
                                    .mapToObj(offset -> recordsForAck(bench, member, offset))
                                    .toList());

            assertThat(appended).hasSize(MESSAGES).containsOnly(1L);
            bench.until(() -> log.lowMark() > first);
        }
    }

    private static long recordsForAck(PartitionBench bench, long member, long offset) {
        Delivery delivery = bench.session.deliveries().getFirst();
        var request =
                SettleRequest.newBuilder()
                        .setChannel(CHANNEL)
                        .addSettlements(whole(delivery).addRanges(offset).addRanges(1))
                        .build();
        long before = bench.consumers.log().endOffset();
        bench.shard.borrow(() ->
                new Settlements(bench.consumers, TrafficObserver.NONE)
                        .settle(member, request, bench.session.reply(1_000 + before)));
        return bench.consumers.log().endOffset() - before;
    }
}
