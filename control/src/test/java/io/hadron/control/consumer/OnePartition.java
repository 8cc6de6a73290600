package io.hadron.control.consumer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hadron.control.session.TrafficObserver;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.partition.AckLevel;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.Settlement;
import io.hadron.storage.memory.MemoryDisk;
import java.util.Objects;

/** One partition with one group on a disk in memory, and the steps that its tests share. */
abstract class OnePartition {
    static final ObjectId GROUP = new ObjectId(9);
    static final long CHANNEL = 100;
    static final int STALE = ErrorCode.STALE_DELIVERY.number();

    static final byte[] TABLE_END = "sa".getBytes(US_ASCII);
    static final byte[] MARK = "zz".getBytes(US_ASCII);

    final MemoryDisk disk = new MemoryDisk();
    final FakeDirectory groups = new FakeDirectory();

    PartitionBench bench(boolean deadLetters) {
        groups.groups.put(GROUP, settings(deadLetters));
        return new PartitionBench(disk, groups, 1);
    }

    static GroupSettings settings(boolean deadLetters) {
        return new GroupSettings(
                100_000,
                10,
                Backoff.DEFAULT,
                deadLetters ? new TargetPartition(new ObjectId(11), 0) : null,
                0,
                1_000_000);
    }

    static void settle(PartitionBench bench, long member, long id, SettleRequest.Builder request) {
        bench.on(() ->
                new Settlements(bench.consumers, TrafficObserver.NONE)
                        .settle(
                                member,
                                request.setChannel(CHANNEL).build(),
                                bench.session.reply(id)));
    }

    /** A member to which five messages were delivered. */
    static long holdFive(PartitionBench bench) {
        long member = bench.subscribe(GROUP, CHANNEL, 10);
        bench.produce(5, 10, AckLevel.MAJORITY, 0);
        bench.until(() -> bench.session.delivered() == 5);
        return member;
    }

    /** Asks for it; the answer has the number 1. */
    static void settleFirst(PartitionBench bench, long member) {
        settle(
                bench,
                member,
                1,
                SettleRequest.newBuilder()
                        .addSettlements(whole(bench.session.deliveries().getFirst())));
    }

    static Settlement.Builder whole(Delivery delivery) {
        return Settlement.newBuilder()
                .setDelivery(delivery.getDelivery())
                .setTerm(delivery.getTerm())
                .setEpoch(delivery.getEpoch());
    }

    static Failure failure(PartitionBench.Fate fate) {
        return Objects.requireNonNull(fate.failure);
    }
}
