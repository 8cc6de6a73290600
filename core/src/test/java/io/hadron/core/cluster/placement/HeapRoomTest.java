package io.hadron.core.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.machine.ClusterRig;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.NodeProfile;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HeapRoomTest {
    private static final long MIB = 1L << 20;
    private static final Rebalancer.Limits LIMITS = new Rebalancer.Limits(100, 100, true, true);

    private final ClusterRig rig = new ClusterRig();
    private final Map<Long, Long> state = new TreeMap<>();

    private NodeId join(long heapMib) {
        return rig.join(Map.of(NodeProfile.HEAP, Long.toString(heapMib * MIB)));
    }

    private void fill(int partitions, int replicas, long mibEach) {
        rig.stream("s", partitions, replicas);
        rig.settle();
        rig.partitions().forEach(group -> state.put(group.id().value(), mibEach * MIB));
    }

    private long balancedOn(NodeId node) {
        for (int round = 0; round < 12; round++) {
            Rebalancer.plan(rig.scene.state, LIMITS, (_, _) -> true, state).forEach(rig.scene::run);
            rig.settle();
        }
        assertThat(Rebalancer.plan(rig.scene.state, LIMITS, (_, _) -> true, state)).isEmpty();
        return rig.partitions().stream().filter(group -> group.replicas().contains(node)).count();
    }

    private void remove(NodeId node) {
        rig.lose(node);
        rig.settle();
        rig.scene.run(new MetadataCommand.RemoveNode(node, false, "", 0));
    }

    @Test
    void aSmallNodeGetsOnlyThePartitionsThatItCanStartWith() {
        join(256);
        fill(400, 1, 0);
        assertThat(balancedOn(join(33))).isEqualTo((MIB - 400 * 600) / 5_000);
    }

    @Test
    void backlogsMoveWhenTheyFit() {
        join(1024);
        fill(8, 1, 50);
        NodeId small = join(128);
        assertThat(balancedOn(small)).isOne();
        state.clear();
        assertThat(balancedOn(small)).isEqualTo(4);
    }

    @Test
    void lostReplicasWaitForANodeWithRoom() {
        NodeId dead = join(1024);
        join(1024);
        join(1024);
        fill(4, 3, 50);
        remove(dead);
        assertThat(balancedOn(join(128))).isOne();
        assertThat(HeapRoom.shortage(rig.scene.state, state, null))
                .endsWith("default/s/1 and 2 more partitions: 226 MiB are needed");
        assertThat(balancedOn(join(32 + 226))).isEqualTo(3);
        assertThat(HeapRoom.shortage(rig.scene.state, state, null)).isNull();
    }

    @Test
    void aNodeOfTheSameSizeReplacesAFullOne() {
        NodeId dead = join(256);
        join(256);
        join(256);
        fill(4, 3, 42);
        remove(dead);
        assertThat(balancedOn(join(256))).isEqualTo(4);
    }

    @Test
    void aDrainNeedsOneNodeWithRoomForEachReplica() {
        NodeId drained = join(1024);
        fill(1, 1, 100);
        join(128);
        join(128);
        assertThat(HeapRoom.shortage(rig.scene.state, state, drained)).contains("default/s/0");
        NodeId large = join(256);
        assertThat(HeapRoom.shortage(rig.scene.state, state, drained)).isNull();
        rig.mode(drained, NodeMode.DRAINING);
        assertThat(balancedOn(large)).isOne();
    }
}
