package io.hadron.bench.scale;

import io.hadron.bench.compare.Findings;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.placement.PlanMemory;
import io.hadron.core.cluster.placement.Rebalancer;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeMode;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.raft.machine.StateTransfer;
import io.hadron.server.api.leaders.LeaderListing;
import java.lang.management.ManagementFactory;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Makes the cluster, and plays each event on the same metadata at rest. */
final class ScaleRun {
    private static final NodeId FIRST = new NodeId(1);

    private final Sizes sizes;
    private final Findings findings;
    private final PlanMemory memory = new PlanMemory();

    ScaleRun(Sizes sizes, Findings findings) {
        this.sizes = sizes;
        this.findings = findings;
    }

    void play() throws Exception {
        Section size = section("state");
        long empty = liveBytes();
        MetadataState state = transferred(size);
        size.bytes("heap", liveBytes() - empty);
        LeaderListing listing = Follower.listing(state);
        size.bytes(
                "first answer to a client",
                MetadataResponse.newBuilder()
                        .addAllNodes(listing.nodes())
                        .addStreams(listing.stream(state.streams().iterator().next()))
                        .build()
                        .getSerializedSize());
        connections(section("connections"), state);

        plan(section("first plan"), state);
        plan(
                section("next plan"),
                LargeCluster.apply(state, new MetadataCommand.AllocateProducerIds(1)));
        plan(
                section("plan after the loss"),
                new Loss(section("node"), state, List.of(FIRST)).play());
        new Loss(
                        section("busy node"),
                        LargeCluster.withBusyNode(state, FIRST, sizes.leaders),
                        List.of(FIRST))
                .play();
        plan(
                section("plan after the rack"),
                new Loss(
                                section("rack"),
                                state,
                                IntStream.rangeClosed(1, sizes.rackSize)
                                        .mapToObj(NodeId::new)
                                        .toList())
                        .play());
        plan(
                section("plan of a drain"),
                LargeCluster.apply(
                        state, new MetadataCommand.SetNodeMode(FIRST, NodeMode.DRAINING)));
        Section restart = section("restart");
        MetadataState restarted =
                restart.time(
                        "apply",
                        () ->
                                LargeCluster.apply(
                                        state, LargeCluster.started(sizes, FIRST.value(), 2)));
        restart.check(restarted.shareOf(FIRST).leaders() == 0, "the new process leads partitions");
    }

    private Section section(String name) {
        return new Section(findings, name);
    }

    /** Returns the state as a node has it that has read a snapshot. */
    private MetadataState transferred(Section section) throws Exception {
        MetadataState made = section.time("place the partitions", () -> LargeCluster.of(sizes));
        section.add("control groups", made.controlGroups().size());
        List<byte[]> chunks = section.time("write a snapshot", () -> StateTransfer.write(made));
        section.bytes("snapshot", chunks.stream().mapToLong(chunk -> chunk.length).sum());
        MetadataState read = section.time("read the snapshot", () -> StateTransfer.read(chunks));
        section.check(read.entries().equals(made.entries()), "the snapshot gives another state");
        return read;
    }

    private static long liveBytes() {
        var heap = ManagementFactory.getMemoryMXBean();
        heap.gc();
        return heap.getHeapMemoryUsage().getUsed();
    }

    private void connections(Section section, MetadataView view) {
        BitSet sharing = new BitSet();
        for (ControlGroup group : view.controlGroups()) {
            for (NodeId one : group.replicas()) {
                for (NodeId other : group.replicas()) {
                    if (one.value() < other.value()) {
                        sharing.set(one.value() * sizes.nodes + other.value());
                    }
                }
            }
        }
        section.add("pairs of nodes, each with one", sizes.nodes * (sizes.nodes - 1) / 2.0);
        section.add("pairs that share a partition", sharing.cardinality());
    }

    private void plan(Section section, MetadataState state) {
        Rebalancer.Limits limits = Rebalancer.Limits.usual(state);
        List<MetadataCommand> commands =
                section.time(
                        "plan",
                        () -> Rebalancer.plan(state, limits, (_, _) -> true, Map.of(), memory));
        section.add("looks at partitions", (double) memory.looks());
        MetadataState after = state;
        for (MetadataCommand command : commands) {
            after = LargeCluster.apply(after, command);
        }
        section.add("changed control groups", after.notIn(state).controlGroups().size());
    }
}
