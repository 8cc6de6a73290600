package io.hadron.control.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.SteppedShard;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.core.replication.StopReason;
import io.hadron.core.replication.TermIndex;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import io.hadron.storage.memory.MemoryStores;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The leader of a partition and of its consumer log, with one follower and a stepped clock. */
class HeldAcksTest {
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId FOLLOWER = new NodeId(2);

    private final MemoryStore store =
            MemoryStores.fresh(
                    new MemoryDisk(),
                    defect -> {
                        throw new AssertionError(defect);
                    });
    private final SteppedShard shard = new SteppedShard(store);
    private final Wire wire = new Wire();
    private final LogServices services =
            new LogServices(
                    TestHost.of(SELF),
                    new Unheard(),
                    new LogReader(
                            store,
                            bytes -> new HeapPayload(ByteBuffer.allocate(bytes)),
                            shard,
                            TrafficObserver.NONE),
                    wire,
                    shard::execute,
                    new ArrivalRoom(1 << 20));
    private final ReplicaLog partition = lead(1, true);
    private final ReplicaLog consumers = lead(2, false);

    private static final class Wire implements PeerPort {
        int held;
        int releases;

        @Override
        public void send(NodeId to, long group, PeerMessage message, List<Payload> batches) {
            held = 0;
        }

        @Override
        public void hold(NodeId to, long group, PeerMessage message, List<Payload> batches) {
            held++;
        }

        @Override
        public void release(NodeId to) {
            held = 0;
            releases++;
        }

        @Override
        public boolean isUp(NodeId peer) {
            return true;
        }
    }

    private ReplicaLog lead(long group, boolean isPartition) {
        ReplicaLog log = TestHost.open(group, isPartition, shard, services, new QuietListener());
        turn(() ->
                log.designated(
                        new ReplicationInput.Designated(
                                1,
                                SELF,
                                ReplicaSet.of(SELF, FOLLOWER),
                                0,
                                ReplicaSet.NONE,
                                ReplicaSet.NONE)));
        hear(log, new PeerMessage.Report(1, 1, TermIndex.EMPTY, 0, 0, 0));
        confirm(log);
        turn(() -> log.step(new ReplicationInput.EstablishedAccepted(1)));
        return log;
    }

    private void turn(Runnable task) {
        shard.execute(task);
        shard.pass(0);
    }

    private void hear(ReplicaLog log, PeerMessage message) {
        turn(() -> log.received(FOLLOWER, message, PeerPayload.Records.NONE));
    }

    private void confirm(ReplicaLog log) {
        hear(log, new PeerMessage.EntriesAck(1, 1, log.endOffset()));
    }

    private void append(ReplicaLog log, long timestamp) {
        ByteBuffer batch = BatchBuilder.single(timestamp, null, new byte[1], List.of());
        turn(() -> log.append(new HeapPayload(batch), 1, () -> {}));
    }

    private void holdAck() {
        int before = wire.held;
        append(consumers, ReplicaLog.PATIENT);
        assertThat(wire.held).isEqualTo(before + 1);
    }

    @Test
    void inASteadyFlowAcksNeedNoMessageOfTheirOwn() {
        for (int i = 0; i < 15; i++) {
            holdAck();
            shard.pass(11);
            append(partition, 1_000);
            confirm(partition);
            confirm(consumers);
        }
        assertThat(wire.releases).isZero();
    }

    @Test
    void theOldestAckLeavesAfterTwentyMilliseconds() {
        holdAck();
        append(partition, 1_000);
        shard.pass(7); // the timer of the first ack is still running
        holdAck();
        shard.pass(13);
        holdAck();
        shard.pass(6);
        assertThat(wire.held).isEqualTo(2);
        shard.pass(1);
        assertThat(wire.held).isZero();
    }

    @Test
    void aCallerThatWaitsSendsThem() {
        holdAck();
        append(consumers, 1_000);
        assertThat(wire.held).isZero();
        holdAck();
        turn(consumers::hurry);
        assertThat(wire.held).isZero();
    }

    @Test
    void noneIsHeldDuringAHandover() {
        holdAck();
        turn(partition::expectHandover);
        assertThat(wire.held).isZero();
        shard.pass(HeldAcks.HANDOVER_MS - 1);
        append(consumers, ReplicaLog.PATIENT);
        assertThat(wire.held).isZero();
        shard.pass(1);
        holdAck();
    }

    @Test
    void theEndOfTheTermSendsThem() {
        holdAck();
        turn(() -> consumers.close(StopReason.DEPOSED));
        assertThat(wire.held).isZero();
    }

    @Test
    void theyDoNotFillThePushWindow() {
        for (int i = 0; i < LogSender.MOST_HELD; i++) {
            holdAck();
        }
        append(consumers, ReplicaLog.PATIENT);
        assertThat(wire.held).isZero();
    }

    @Test
    void aRecordWithTheTimestampZeroIsNotHeld() {
        append(partition, 0);
        assertThat(wire.held).isZero();
    }
}
