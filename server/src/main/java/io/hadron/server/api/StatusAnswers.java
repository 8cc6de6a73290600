package io.hadron.server.api;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.ControllerMember;
import io.hadron.core.cluster.machine.LevelPlan;
import io.hadron.core.cluster.planner.ReplicaGrowth;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.cluster.quorum.OnlyCopies;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.GroupCounts;
import io.hadron.proto.wire.GroupTrouble;
import io.hadron.proto.wire.NodeGroupsRequest;
import io.hadron.proto.wire.NodeGroupsResponse;
import io.hadron.proto.wire.NodeStatus;
import io.hadron.proto.wire.StatusRequest;
import io.hadron.proto.wire.StatusResponse;
import io.hadron.raft.ClusterController;
import io.hadron.server.api.calls.RequestFailure;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Answers with the status of the cluster, as this node sees it. */
public final class StatusAnswers {
    private static final int MAX_TROUBLES = 100;

    /** The node property with the id of its process. */
    private static final String PID = "pid";

    private static final Map<String, String> FULL = Map.of("space", "full");
    private static final Map<String, String> LOW = Map.of("space", "low");

    private final Api.Node node;

    public StatusAnswers(Api.Node node) {
        this.node = node;
    }

    public StatusResponse status(MetadataView view, StatusRequest request) throws RequestFailure {
        return request.getLags()
                ? status(view).toBuilder()
                        .addAllLags(ReplicaLags.find(view, node.cluster()))
                        .build()
                : status(view);
    }

    StatusResponse status(MetadataView metadata) {
        List<NodeId> missing = node.cluster().missing();
        MetadataView view = missing.isEmpty() ? metadata : metadata.without(missing);
        ClusterController controller = node.controller().get();
        // Without a majority the cluster controller has no leader, even if this node remembers one.
        NodeId leader = controller == null || !missing.isEmpty() ? null : controller.leader();
        Map<NodeId, ControllerMember> members = new TreeMap<>();
        if (controller != null) {
            controller.members().forEach(member -> members.put(member.node(), member));
        }
        Map<NodeId, Set<Long>> stopped = node.cluster().stopped();
        List<NodeId> full =
                view.nodes().stream().map(NodeInfo::id).filter(node.cluster()::isFull).toList();
        GroupCounts groups = groups(view, stopped, full, node.cluster().detached());
        StatusResponse.Builder response =
                StatusResponse.newBuilder()
                        .setClusterId(String.valueOf(view.clusterId()))
                        .setMetadataVersion(view.version())
                        .setReady(leader != null && groups.getLeaderless() == 0)
                        .setCrcLeader(leader == null ? "" : leader.toString())
                        .setGroups(groups)
                        .setFeatureLevel(view.featureLevel())
                        .setPossibleLevel(LevelPlan.of(view).to());
        Map<NodeId, Roles> roles = roles(view);
        long dormant = view.controlGroups().stream().filter(ControlGroup::isDormant).count();
        for (NodeInfo info : view.nodes()) {
            int failed = node.cluster().failedCompactions(info.id());
            response.addNodes(
                    status(
                                    roles.getOrDefault(info.id(), new Roles()),
                                    info,
                                    members.get(info.id()),
                                    info.id().equals(leader))
                            .putAllProperties(node.cluster().isLow(info.id()) ? LOW : Map.of())
                            .putAllProperties(full.contains(info.id()) ? FULL : Map.of())
                            .putAllProperties(
                                    failed == 0
                                            ? Map.of()
                                            : Map.of("failedCompactions", Integer.toString(failed)))
                            .putAllProperties(HealingStatus.of(node.cluster(), view, info))
                            .putAllProperties(
                                    dormant == 0
                                            ? Map.of()
                                            : Map.of("dormantGroups", Long.toString(dormant)))
                            .setReplicas(view.shareOf(info.id()).held())
                            .setStopped(stopped.getOrDefault(info.id(), Set.of()).size()));
        }
        members.values().stream()
                .filter(member -> member.role() == ControllerMember.MemberRole.VOTER)
                .forEach(member -> response.addCrcVoters(member.node().toString()));
        return response.build();
    }

    /** The status of one node. */
    public NodeStatus one(MetadataView view, NodeId id) throws RequestFailure {
        if (view.node(id) == null) {
            throw new RequestFailure(ErrorCode.UNKNOWN_OBJECT, "there is no node " + id);
        }
        return status(view).getNodesList().stream()
                .filter(status -> status.getId().equals(id.toString()))
                .findFirst()
                .orElseThrow();
    }

    /** Lists control groups of a node. */
    public NodeGroupsResponse groups(MetadataView view, NodeGroupsRequest request)
            throws RequestFailure {
        return NodeGroupsPage.of(view, node.cluster().stopped(), request);
    }

    /** Numbers of control groups on one node. */
    private static final class Roles {
        int leaders;
        int learners;
        int onlyCopies;
        int awaited;
    }

    private static Map<NodeId, Roles> roles(MetadataView view) {
        Map<NodeId, Roles> all = new HashMap<>();
        Function<NodeId, Roles> of = id -> all.computeIfAbsent(id, _ -> new Roles());
        for (ControlGroup group : view.controlGroups()) {
            of.apply(Dormancy.countedLeader(view, group)).leaders++;
            group.learners().forEach(id -> of.apply(id).learners++);
            for (NodeId id : group.establishedReplicas()) {
                if (OnlyCopies.isLastLive(group, id, view::isUp)) {
                    of.apply(id).onlyCopies++;
                }
                if (!view.isUp(id)
                        && group.countsForRecovery(id)
                        && GroupPair.lacksWitness(group, view::isUp)) {
                    of.apply(id).awaited++;
                }
            }
        }
        return all;
    }

    private NodeStatus.Builder status(
            Roles roles,
            NodeInfo info,
            @Nullable ControllerMember member,
            boolean leadsController) {
        boolean own = info.id().equals(node.self());
        return NodeStatus.newBuilder()
                .setId(info.id().toString())
                .setAddress(info.address())
                .setRack(rack(info))
                .setState(info.state().name().toLowerCase(Locale.ROOT))
                .setMode(info.mode().name().toLowerCase(Locale.ROOT))
                .setPid(own ? ProcessHandle.current().pid() : pid(info))
                .setLeaders(roles.leaders)
                .setLearners(roles.learners)
                .setOnlyCopies(roles.onlyCopies)
                .setCrc(role(member, leadsController))
                .setVersion(own ? node.version() : info.versions().build())
                .setUptimeMs(uptimeMs(info, own))
                .setPeerAddress(info.peerAddress())
                .setCrcAddress(info.controllerAddress())
                .setIncarnation(info.incarnation())
                .setSession(info.session())
                .setFeatureLevel(info.versions().level())
                .putAllProperties(info.properties())
                .putAllProperties(
                        roles.awaited == 0
                                ? Map.of()
                                : Map.of("awaitedGroups", Integer.toString(roles.awaited)));
    }

    private static String rack(NodeInfo info) {
        String rack = info.profile().rack();
        return rack.startsWith("/") ? rack.substring(1) : rack;
    }

    private static long pid(NodeInfo info) {
        String pid = Objects.requireNonNullElse(info.properties().get(PID), "");
        return info.isUp() && pid.matches("[0-9]{1,18}") ? Long.parseLong(pid) : 0;
    }

    private static long uptimeMs(NodeInfo info, boolean own) {
        if (own) {
            return ManagementFactory.getRuntimeMXBean().getUptime();
        }
        return info.isUp() ? Math.max(0, System.currentTimeMillis() - info.startedMs()) : 0;
    }

    private static String role(@Nullable ControllerMember member, boolean leads) {
        if (leads) {
            return "leader";
        }
        return member == null ? "none" : member.role().name().toLowerCase(Locale.ROOT);
    }

    /**
     * Counts control groups by state. A stopped or detached replica counts as missing, but not
     * against the majority: the log of stopped consumer groups goes on.
     */
    private static GroupCounts groups(
            MetadataView view,
            Map<NodeId, Set<Long>> stopped,
            List<NodeId> full,
            Set<NodeId> detached) {
        GroupCounts.Builder counts = GroupCounts.newBuilder();
        int leaderless = 0;
        int underReplicated = 0;
        int unavailable = 0;
        long usable = view.nodes().stream().filter(each -> each.isUp() && each.isUsable()).count();

        for (ControlGroup group : view.controlGroups()) {
            List<NodeId> missing =
                    group.replicas().stream()
                            .filter(id ->
                                    !isThere(view, group, id)
                                            || detached.contains(id)
                                            || (full.contains(id) && !group.leader().equals(id))
                                            || stopped.getOrDefault(id, Set.of())
                                                    .contains(group.id().value()))
                            .toList();
            boolean noMajority =
                    !hasMajority(view, group) || GroupPair.lacksWitness(group, view::isUp);
            boolean noLeader =
                    Dormancy.isVacant(view, group)
                            ? noMajority
                            : !isUp(view, group.leader()) || !group.isEstablished();

            unavailable += noMajority ? 1 : 0;
            leaderless += noLeader ? 1 : 0;
            boolean lacks = !missing.isEmpty() || isGrowing(view, group, usable);
            underReplicated += lacks ? 1 : 0;
            if ((noLeader || lacks) && counts.getTroublesCount() < MAX_TROUBLES) {
                String state =
                        noMajority ? "unavailable" : noLeader ? "leaderless" : "under-replicated";
                counts.addTroubles(trouble(view, group, state, missing));
            }
        }
        return counts.setTotal(view.controlGroups().size())
                .setLeaderless(leaderless)
                .setUnderReplicated(underReplicated)
                .setUnavailable(unavailable)
                .build();
    }

    /** Returns true if the stream asks for more replicas, and there are nodes for them. */
    private static boolean isGrowing(MetadataView view, ControlGroup group, long usableNodes) {
        var stream = view.stream(group.stream());
        return stream != null
                && group.replicas().size() < Math.min(ReplicaGrowth.wanted(stream), usableNodes);
    }

    private static GroupTrouble.Builder trouble(
            MetadataView view, ControlGroup group, String state, List<NodeId> missing) {
        var stream = view.stream(group.stream());
        GroupTrouble.Builder trouble =
                GroupTrouble.newBuilder()
                        .setGroup(
                                group.kind()
                                        + " "
                                        + (stream == null ? group.stream() : stream.name())
                                        + "/"
                                        + group.partition())
                        .setState(state)
                        .setLeader(Dormancy.contact(view, group).toString())
                        .setTerm(group.term());
        group.replicas().forEach(id -> trouble.addReplicas(id.toString()));
        missing.forEach(id -> trouble.addMissing(id.toString()));
        return trouble;
    }

    static boolean hasMajority(MetadataView view, ControlGroup group) {
        long there = group.replicas().stream().filter(id -> isThere(view, group, id)).count();
        return there > group.replicas().size() / 2;
    }

    private static boolean isThere(MetadataView view, ControlGroup group, NodeId id) {
        return group.counts(id) && isUp(view, id);
    }

    private static boolean isUp(MetadataView view, NodeId id) {
        NodeInfo info = view.node(id);
        return info != null && info.isUp();
    }
}
