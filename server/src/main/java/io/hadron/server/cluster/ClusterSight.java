package io.hadron.server.cluster;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.healing.HealProgress;
import io.hadron.core.cluster.leadership.LeaderChoice.LogEnd;
import io.hadron.core.cluster.placement.Rebalancer;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.proto.wire.AccessSyncRequest;
import io.hadron.proto.wire.AccessSyncResponse;
import io.hadron.proto.wire.BacklogRequest;
import io.hadron.proto.wire.BacklogResponse;
import io.hadron.proto.wire.KafkaNodeRequest;
import io.hadron.proto.wire.KafkaNodeResponse;
import io.hadron.proto.wire.LinkNodeRequest;
import io.hadron.proto.wire.LinkStatusResponse;
import io.hadron.proto.wire.NodeSecurity;
import io.hadron.proto.wire.ScheduleNodeRequest;
import io.hadron.proto.wire.ScheduleNodeResponse;
import io.hadron.proto.wire.TierNodeRequest;
import io.hadron.proto.wire.TierStatusResponse;
import io.hadron.server.config.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The state of the cluster beyond its metadata, as far as this node knows it. */
public interface ClusterSight {

    /** The client name of a node at another node's broker port. */
    String NODE_CLIENT = WireCall.CLIENT;

    /** The call behind {@link #boundAddress}. Its answer is {@code host:port} in UTF-8. */
    String BOUND_ADDRESS = "BOUND_ADDRESS";

    /** The control groups that have stopped for good on a node, by node. */
    Map<NodeId, Set<Long>> stopped();

    /** Whether the disk of a node is below {@code storage.fullBelow}. */
    default boolean isFull(NodeId node) {
        return false;
    }

    /** Returns true if the node's disk is nearly full. */
    default boolean isLow(NodeId node) {
        return false;
    }

    /** The number of the node's partitions whose last pass of key compaction has failed. */
    default int failedCompactions(NodeId node) {
        return 0;
    }

    /**
     * The members that this node lacks for a majority; empty if it has one. Without a majority its
     * metadata is outdated.
     */
    default List<NodeId> missing() {
        return List.of();
    }

    /** The nodes that most others have lost, but that the metadata may still show as up. */
    default List<NodeId> lost() {
        return List.of();
    }

    /** The nodes that reach their peers, but not the cluster controller. */
    default Set<NodeId> detached() {
        return Set.of();
    }

    /** Returns true if this node does not learn of new leaders. */
    default boolean isCutOff() {
        return !missing().isEmpty();
    }

    /** The time that a node may stay away; zero if the cluster does not heal. */
    default Duration healAfter(MetadataView view) {
        return Duration.ZERO;
    }

    /** The state of a node's healing; null if healing does not concern the node. */
    default @Nullable HealProgress healing(MetadataView view, NodeInfo node) {
        return null;
    }

    /** The heap that the state of the larger control groups takes on a replica. */
    default Map<Long, Long> stateBytes() {
        return Map.of();
    }

    /** The problems of this node's certificates, such as a near expiry. */
    default List<String> certificateTroubles() {
        return List.of();
    }

    /**
     * How far this node's clock is ahead of the cluster's time; zero unless that needs a person.
     */
    default Duration clockError() {
        return Duration.ZERO;
    }

    /** The cluster's time, which one wrong clock does not change. Never virtual. */
    default InstantSource time() {
        return InstantSource.system();
    }

    /** The time that schedules follow. Empty while one half of the clocks contradicts the other. */
    default OptionalLong scheduleTimeMs() {
        return OptionalLong.of(time().millis());
    }

    /** The latest time on the clocks of this node and the others. */
    default long latestTimeMs() {
        return System.currentTimeMillis();
    }

    /**
     * The ends of a control group's log on all nodes that answer now, this node included. May block
     * for a moment.
     */
    default Map<NodeId, LogEnd> ends(ControlGroup group) {
        return Map.of();
    }

    /**
     * Asks another node for the unfinished work on the partitions that it leads. Blocks.
     *
     * @throws IOException if the node does not answer, or is too old for the question
     */
    default BacklogResponse backlog(NodeInfo node, BacklogRequest request) throws IOException {
        throw new IOException("node " + node.id() + " is out of reach");
    }

    /**
     * Asks another node about Kafka's groups. Blocks.
     *
     * @throws IOException if the node does not answer
     */
    default KafkaNodeResponse kafkaGroups(NodeInfo node, KafkaNodeRequest request)
            throws IOException {
        throw new IOException("node " + node.id() + " is out of reach");
    }

    /**
     * Asks another node about the mirrors that it leads. Blocks.
     *
     * @throws IOException if the node does not answer
     */
    default LinkStatusResponse mirrors(NodeInfo node, LinkNodeRequest request) throws IOException {
        throw new IOException("node " + node.id() + " is out of reach");
    }

    /**
     * Asks another node for its security settings, and for the callers that it tolerates. Blocks.
     *
     * @throws IOException if the node does not answer
     */
    default NodeSecurity security(NodeInfo node) throws IOException {
        throw new IOException("node " + node.id() + " is out of reach");
    }

    /**
     * Asks another node for the address to which its broker port is bound. Blocks.
     *
     * @throws IOException if the node does not answer, or is too old for the question
     */
    default HostPort boundAddress(NodeInfo node) throws IOException {
        throw new IOException("node " + node.id() + " is out of reach");
    }

    /**
     * Waits until another node has applied a revocation. Blocks.
     *
     * @throws IOException if the node does not confirm it
     */
    default AccessSyncResponse syncAccess(NodeInfo node, AccessSyncRequest request)
            throws IOException {
        throw new IOException("node " + node.id() + " is out of reach");
    }

    /**
     * Runs the action when this node {@link #isCutOff is cut off}, and every few seconds while that
     * lasts. The action must return at once.
     */
    default void whenAlone(Runnable action) {}

    /**
     * Plans the next commands that balance replicas and leaders. May block for a moment, to ask
     * other nodes for the ends of their logs.
     */
    List<MetadataCommand> plan(MetadataView view, Rebalancer.Limits limits)
            throws InterruptedException;

    /**
     * Asks another node about the schedules that it leads. Blocks.
     *
     * @throws IOException if the node does not answer
     */
    default ScheduleNodeResponse schedules(NodeInfo node, ScheduleNodeRequest request)
            throws IOException {
        throw new IOException("node " + node.id() + " is out of reach");
    }

    /**
     * Asks another node about the tiered partitions that it leads. Blocks.
     *
     * @throws IOException if the node does not answer
     */
    default TierStatusResponse tiers(NodeInfo node, TierNodeRequest request) throws IOException {
        throw new IOException("node " + node.id() + " is out of reach");
    }

    /** Asks nodes for the ends of these logs, and leaves out the silent ones. Blocks. */
    default Map<NodeId, Map<ControlGroupId, LogEnd>> survey(
            Map<NodeId, List<ControlGroupId>> wanted) {
        return Map.of();
    }
}
