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
import org.junit.jupiter.api.Test;

class UnwrittenEntriesTest extends OnePartition {
    private static final int MESSAGES = 40;

    @Test
    void aBorrowedTurnAppendsItsEntriesAndLeavesOnlyTheSnapshot() throws InterruptedException {
        groups.groups.put(GROUP, settings(false));
        var frequentSnapshots = new LogSizes(PushWindow.DEFAULT, 1 << 20, 1 << 20, 1, 1 << 30);
        try (PartitionBench bench = new PartitionBench(groups, frequentSnapshots)) {
            long member = bench.subscribe(GROUP, CHANNEL, MESSAGES);
            ReplicaLog log = bench.consumers.log();
            for (int i = 0; i < MESSAGES; i++) {
                int delivered = i + 1;
                bench.produce(1, 10, AckLevel.MAJORITY, i);
                bench.until(() -> bench.session.delivered() == delivered);
            }
            long first = bench.ask(log::endOffset);

            // The shard has no turn of its own between the acks.
            List<Long> appended =
                    bench.ask(() ->
                            bench.session.deliveries().stream()
                                    .map(delivery -> recordsForAck(bench, member, delivery))
                                    .toList());

            assertThat(appended).hasSize(MESSAGES).containsOnly(1L);
            bench.until(() -> log.lowMark() > first);
        }
    }

    private static long recordsForAck(PartitionBench bench, long member, Delivery delivery) {
        var request =
                SettleRequest.newBuilder()
                        .setChannel(CHANNEL)
                        .addSettlements(whole(delivery))
                        .build();
        long before = bench.consumers.log().endOffset();
        bench.shard.borrow(() ->
                new Settlements(bench.consumers, TrafficObserver.NONE)
                        .settle(member, request, bench.session.reply(1_000 + before)));
        return bench.consumers.log().endOffset() - before;
    }
}
