package io.hadron.server.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.healing.HealProgress;
import io.hadron.core.cluster.leadership.LeaderChoice.LogEnd;
import io.hadron.core.cluster.placement.Rebalancer;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.proto.frame.Method;
import io.hadron.proto.tls.TlsFileException;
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
import io.hadron.proto.wire.SecurityRequest;
import io.hadron.proto.wire.TierNodeRequest;
import io.hadron.proto.wire.TierStatusResponse;
import io.hadron.server.config.HostPort;
import io.hadron.server.network.NodePorts;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about the cluster. Without {@link MemberParts} it knows only this node. Any
 * thread.
 */
final class MemberSight implements ClusterSight {
    private static final long ENDS_MS = 2_000;
    private static final long CONNECTION_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final NodeId self;
    private final GroupTraffic groups;
    private final NodeClock clock;
    private final Watches watches;
    private final NodePorts ports;
    private final Supplier<@Nullable MemberParts> parts;

    /** The parts that a node has from its start. */
    record Watches(IsolationWatch isolation, HealWatch healing) {}

    MemberSight(
            NodeId self,
            GroupTraffic groups,
            NodeClock clock,
            Watches watches,
            NodePorts ports,
            Supplier<@Nullable MemberParts> parts) {
        this.self = self;
        this.groups = groups;
        this.clock = clock;
        this.watches = watches;
        this.ports = ports;
        this.parts = parts;
    }

    @Override
    public List<NodeId> missing() {
        MemberParts known = parts.get();
        return known == null ? List.of() : known.watch().missing();
    }

    @Override
    public List<NodeId> lost() {
        MemberParts known = parts.get();
        return known == null
                ? List.of()
                : known.watch().lost().stream().map(MetadataCommand.LostNode::node).toList();
    }

    @Override
    public Set<NodeId> detached() {
        MemberParts known = parts.get();
        return known == null ? Set.of() : known.reports().contact().detached();
    }

    @Override
    public boolean isCutOff() {
        return !missing().isEmpty() || detached().contains(self);
    }

    @Override
    public Duration healAfter(MetadataView view) {
        return watches.healing().delay(view);
    }

    @Override
    public @Nullable HealProgress healing(MetadataView view, NodeInfo node) {
        MemberParts known = parts.get();
        return known == null || node.isUp()
                ? null
                : watches.healing().progress(view, node, known.reports().usage());
    }

    @Override
    public List<String> certificateTroubles() {
        try {
            return ports.tls().certificates().stream()
                    .flatMap(one -> one.troubles().stream())
                    .toList();
        } catch (TlsFileException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Duration clockError() {
        return Duration.ofMillis(clock.errorMs());
    }

    @Override
    public InstantSource time() {
        return clock.clusterTime();
    }

    @Override
    public OptionalLong scheduleTimeMs() {
        return clock.scheduleTimeMs();
    }

    @Override
    public long latestTimeMs() {
        return clock.latestMs();
    }

    @Override
    public Map<NodeId, Set<Long>> stopped() {
        MemberParts known = parts.get();
        return known == null ? Map.of(self, groups.stopped()) : known.stopped().all();
    }

    @Override
    public boolean isFull(NodeId node) {
        MemberParts known = parts.get();
        return node.equals(self)
                ? groups.isDiskFull()
                : known != null && known.stopped().isFull(node);
    }

    @Override
    public boolean isLow(NodeId node) {
        MemberParts known = parts.get();
        return node.equals(self)
                ? groups.isDiskLow()
                : known != null && known.stopped().isLow(node);
    }

    @Override
    public int failedCompactions(NodeId node) {
        if (node.equals(self)) {
            return groups.failedCompactions();
        }
        MemberParts known = parts.get();
        return known == null ? 0 : known.stopped().failedCompactions(node);
    }

    @Override
    public Map<Long, Long> stateBytes() {
        MemberParts known = parts.get();
        return known == null ? groups.stateBytes() : known.reports().sizes().all();
    }

    @Override
    public List<MetadataCommand> plan(MetadataView view, Rebalancer.Limits limits)
            throws InterruptedException {
        MemberParts known = parts.get();
        return known == null ? Rebalancer.plan(view, limits) : known.sync().plan(view, limits);
    }

    @Override
    public Map<NodeId, LogEnd> ends(ControlGroup group) {
        MemberParts known = parts.get();
        Map<NodeId, LogEnd> ends = new TreeMap<>();
        if (known != null) {
            Map<NodeId, List<ControlGroupId>> wanted = new TreeMap<>();
            group.holders().stream()
                    .filter(node -> node.equals(self) || known.network().isUp(node))
                    .forEach(node -> wanted.put(node, List.of(group.id())));
            known.survey()
                    .ask(wanted, ENDS_MS)
                    .logs()
                    .forEach((node, logs) -> {
                        LogEnd end = logs.get(group.id());
                        if (end != null) {
                            ends.put(node, end);
                        }
                    });
        }
        return ends;
    }

    @Override
    public void whenAlone(Runnable action) {
        watches.isolation().whenAlone(action);
    }

    @Override
    public BacklogResponse backlog(NodeInfo node, BacklogRequest request) throws IOException {
        return ask(node, Method.BACKLOG, request, BacklogResponse.parser());
    }

    @Override
    public KafkaNodeResponse kafkaGroups(NodeInfo node, KafkaNodeRequest request)
            throws IOException {
        return ask(node, Method.KAFKA_GROUP_NODE, request, KafkaNodeResponse.parser());
    }

    @Override
    public LinkStatusResponse mirrors(NodeInfo node, LinkNodeRequest request) throws IOException {
        return ask(node, Method.LINK_NODE, request, LinkStatusResponse.parser());
    }

    @Override
    public ScheduleNodeResponse schedules(NodeInfo node, ScheduleNodeRequest request)
            throws IOException {
        return ask(node, Method.SCHEDULE_NODE, request, ScheduleNodeResponse.parser());
    }

    @Override
    public TierStatusResponse tiers(NodeInfo node, TierNodeRequest request) throws IOException {
        return ask(node, Method.TIER_NODE, request, TierStatusResponse.parser());
    }

    @Override
    public AccessSyncResponse syncAccess(NodeInfo node, AccessSyncRequest request)
            throws IOException {
        return ask(node, Method.ACCESS_SYNC, request, AccessSyncResponse.parser());
    }

    @Override
    public NodeSecurity security(NodeInfo node) throws IOException {
        return ask(
                node,
                Method.SECURITY_NODE,
                SecurityRequest.getDefaultInstance(),
                NodeSecurity.parser());
    }

    @Override
    public HostPort boundAddress(NodeInfo node) throws IOException {
        MemberParts known = parts.get();
        if (known == null
                || !known.network().isUp(node.id())
                || node.profile().versions().level() < FeatureLevel.ACCESS) {
            throw new IOException("node " + node.id() + " takes no calls");
        }
        ByteString answer =
                known.calls()
                        .call(
                                node.id(),
                                BOUND_ADDRESS,
                                ByteString.EMPTY,
                                call -> known.network().send(node.id(), call));
        return HostPort.parse("the address of a node", answer.toStringUtf8());
    }

    private <A extends MessageLite> A ask(
            NodeInfo node, Method method, MessageLite request, Parser<A> answer)
            throws IOException {
        if (node.profile().versions().level() < FeatureLevel.ACCESS) {
            return askAtBrokerPort(node, method, request, answer);
        }
        MemberParts known = parts.get();
        if (known == null || !awaitConnection(known, node)) {
            throw new IOException("no connection to its peer port");
        }
        return answer.parseFrom(
                known.calls()
                        .call(
                                node.id(),
                                method.name(),
                                request.toByteString(),
                                call -> known.network().send(node.id(), call)));
    }

    /** A node that has just started counts as up a moment before it is connected. */
    private static boolean awaitConnection(MemberParts known, NodeInfo node) {
        long deadline = System.nanoTime() + (node.isUp() ? CONNECTION_NANOS : 0);
        while (!known.network().isUp(node.id())) {
            if (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    private <A extends MessageLite> A askAtBrokerPort(
            NodeInfo node, Method method, MessageLite request, Parser<A> answer)
            throws IOException {
        String address = node.profile().address();
        HostPort target = HostPort.parse("the address of a node", address);
        try {
            return WireCall.call(ports, target, method, request, answer);
        } catch (WireCall.FailedException e) {
            throw new IOException(address + ": " + e.getMessage(), e);
        }
    }

    @Override
    public Map<NodeId, Map<ControlGroupId, LogEnd>> survey(
            Map<NodeId, List<ControlGroupId>> wanted) {
        MemberParts known = parts.get();
        if (known == null) {
            return Map.of();
        }
        Map<NodeId, List<ControlGroupId>> reachable = new TreeMap<>(wanted);
        reachable.keySet().removeIf(node -> !known.sync().isThere(node));
        return known.survey().ask(reachable, ENDS_MS).logs();
    }
}
