package io.hadron.server.api.node;

import io.hadron.control.session.Failures;
import io.hadron.core.cluster.HealCommand;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.ResizeStreams;
import io.hadron.core.cluster.controller.MembershipResult;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.placement.Drains;
import io.hadron.core.cluster.placement.HeapRoom;
import io.hadron.core.cluster.planner.RecoveryLosses;
import io.hadron.core.cluster.planner.ReplicaGrowth;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.cluster.quorum.OnlyCopies;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.text.Plural;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.MaintenanceRequest;
import io.hadron.proto.wire.MaintenanceResponse;
import io.hadron.proto.wire.NodeModeRequest;
import io.hadron.proto.wire.NodeRemoveRequest;
import io.hadron.proto.wire.NodeRemoveResponse;
import io.hadron.proto.wire.NodeSetRequest;
import io.hadron.proto.wire.NodeStatus;
import io.hadron.proto.wire.RecoverRequest;
import io.hadron.proto.wire.RecoverResponse;
import io.hadron.raft.ClusterController;
import io.hadron.server.api.Api;
import io.hadron.server.api.StatusAnswers;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.schema.ControllerCommands;
import io.hadron.server.api.schema.SchemaWireCodec;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Answers operators' requests on nodes, and recovers partitions that have lost their majority. */
record NodeAnswers(
        Api.Node node, ControllerCommands commands, FreshMetadata metadata, StatusAnswers status) {
    private static final Set<String> PLACE = Set.of(NodeProfile.ZONE, NodeProfile.RACK);

    /** A cluster of one voter replaces it within this time. */
    private static final long LEAVE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final long LEAVE_AGAIN_MS = 250;

    /** A forgotten announcement must not switch healing off for good. */
    private static final int MAX_MAINTENANCE_DAYS = 30;

    NodeStatus mode(NodeModeRequest request) throws RequestFailure, InterruptedException {
        NodeId id = nodeId(request.getNode());
        NodeMode mode = mode(request.getMode());
        if (mode == NodeMode.DRAINING) {
            checkDrain(metadata.fresh(), id);
        }
        return update(id, new MetadataCommand.SetNodeMode(id, mode));
    }

    /** Refuses a drain that could not end, but would keep new partitions away from the node. */
    private void checkDrain(MetadataView view, NodeId id) throws RequestFailure {
        String lack = HeapRoom.shortage(view, node.cluster().stateBytes(), id);
        if (lack != null) {
            throw new RequestFailure(
                    Failures.builder(ErrorCode.IN_USE, lack).setAdvice(HeapRoom.ADVICE).build());
        }
        long stuck = Drains.stuck(view, id);
        if (stuck > 0 || Drains.isLast(view, id)) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.IN_USE,
                                    "node "
                                            + id
                                            + (stuck == 0
                                                    ? " is the last node that can lead"
                                                    : " leads "
                                                            + Plural.of(stuck, "control group")
                                                            + " that no other node can lead now")
                                            + Drains.withheld(view))
                            .setAdvice(
                                    "Add a node, bring one back, or uncordon one; then drain. To stop this node for a moment, no drain is needed.")
                            .build());
        }
    }

    MaintenanceResponse maintenance(MaintenanceRequest request)
            throws RequestFailure, InterruptedException {
        long durationMs = request.getDurationMs();
        if (durationMs < 0 || durationMs > TimeUnit.DAYS.toMillis(MAX_MAINTENANCE_DAYS)) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.INVALID_REQUEST,
                                    "maintenance must end within " + MAX_MAINTENANCE_DAYS + " days")
                            .setAdvice("Announce a shorter time, or set cluster.healAfter to off.")
                            .build());
        }
        checkReason(request.getReason());
        long nowMs = node.cluster().time().millis();
        var announce =
                new HealCommand.Announce(
                        durationMs == 0 ? 0 : nowMs + durationMs, request.getReason(), nowMs);
        if (commands.send(announce) instanceof MetadataOutcome.Rejected rejected) {
            throw SchemaWireCodec.rejected(rejected.problems());
        }
        boolean _ = metadata.catchUp();
        return MaintenanceResponse.newBuilder().setUntilMs(nowMs + durationMs).build();
    }

    private static void checkReason(String reason) throws RequestFailure {
        if (reason.length() > AuditRecord.MAX_REASON) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST,
                    "the reason is longer than " + AuditRecord.MAX_REASON);
        }
    }

    /** Sets the zone or rack of a node. Its other properties come from its own configuration. */
    NodeStatus set(NodeSetRequest request) throws RequestFailure, InterruptedException {
        NodeId id = nodeId(request.getNode());
        Map<String, String> properties = request.getPropertiesMap();
        if (properties.isEmpty() || !PLACE.containsAll(properties.keySet())) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST, "only the zone and the rack of a node can be set");
        }
        try {
            return update(id, new MetadataCommand.SetNodeProperties(id, new TreeMap<>(properties)));
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private NodeStatus update(NodeId id, MetadataCommand command)
            throws RequestFailure, InterruptedException {
        MetadataOutcome outcome = commands.send(command);
        if (outcome instanceof MetadataOutcome.Rejected rejected) {
            throw SchemaWireCodec.rejected(rejected.problems());
        }
        return status.one(metadata.fresh(), id);
    }

    private static NodeMode mode(String text) throws RequestFailure {
        for (NodeMode mode : NodeMode.values()) {
            if (mode.name().toLowerCase(Locale.ROOT).equals(text)) {
                return mode;
            }
        }
        throw new RequestFailure(
                ErrorCode.INVALID_REQUEST,
                "mode must be active, cordoned or draining, not " + text);
    }

    /** Removes a node from the metadata, and then from the cluster controller. */
    NodeRemoveResponse remove(NodeRemoveRequest request)
            throws RequestFailure, InterruptedException {
        NodeId id = nodeId(request.getNode());
        MetadataView before = metadata.fresh();
        if (id.equals(node.self()) && before.nodes().size() > 1) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.IN_USE,
                                    FailureCause.SELF_REMOVAL,
                                    "node " + id + " cannot remove itself")
                            .setAdvice("Send the request to another node, with --url.")
                            .build());
        }
        before = withoutSystemReplicas(before, id);
        NodeRemoveResponse.Builder response = NodeRemoveResponse.newBuilder();
        if (before.node(id) != null) {
            OnlyCopies.of(before, id).forEach(copy -> response.addLost(copy.name()));
        }
        MetadataOutcome outcome =
                commands.send(
                        new MetadataCommand.RemoveNode(
                                id, request.getAcceptLoss(), "", System.currentTimeMillis()));
        if (outcome instanceof MetadataOutcome.Rejected rejected) {
            throw stays(id, SchemaWireCodec.rejected(rejected.problems()));
        }
        leaveController(id);
        // The removal stands: a dead node must be able to go, whatever room there is.
        String lack = HeapRoom.shortage(before, node.cluster().stateBytes(), id);
        if (lack != null) {
            response.addWarnings(lack + ". " + HeapRoom.ADVICE);
        }
        return response.build();
    }

    /**
     * Takes the replicas of system, owned and growing streams from a drained node, if no other node
     * has room for them.
     */
    private MetadataView withoutSystemReplicas(MetadataView before, NodeId id)
            throws RequestFailure, InterruptedException {
        if (!SystemStreams.aloneKeep(before, id)) {
            return before;
        }
        ChangeSet fewer = SystemStreams.beforeRemoval(before);
        if (fewer != null
                && commands.send(
                                MetadataCommand.ApplyChangeSet.of(
                                        fewer, System.currentTimeMillis()))
                        instanceof MetadataOutcome.Rejected rejected) {
            throw SchemaWireCodec.rejected(rejected.problems());
        }
        ResizeStreams growing = ReplicaGrowth.beforeRemoval(before, System.currentTimeMillis());
        if (growing.isDue(before)) {
            var _ = commands.commit(growing);
        }
        long deadline = System.nanoTime() + LEAVE_NANOS;
        MetadataView now = metadata.fresh();
        while (SystemStreams.aloneKeep(now, id) && System.nanoTime() - deadline < 0) {
            TimeUnit.MILLISECONDS.sleep(LEAVE_AGAIN_MS);
            now = metadata.fresh();
        }
        return now;
    }

    private static RequestFailure stays(NodeId id, RequestFailure refused) {
        Failure failure = refused.failure();
        return failure.getCode() == ErrorCode.DATA_LOSS_NOT_ALLOWED.number()
                ? new RequestFailure(
                        failure.toBuilder()
                                .setAdvice(
                                        "If it runs: hadron node drain "
                                                + id
                                                + ", then remove it. If it is lost permanently: --accept-loss --yes.")
                                .build())
                : refused;
    }

    private void leaveController(NodeId id) throws RequestFailure, InterruptedException {
        ClusterController controller = node.controller().get();
        if (controller == null) {
            return;
        }
        long deadline = System.nanoTime() + LEAVE_NANOS;
        MembershipResult result = leave(controller, id);
        while (result instanceof MembershipResult.Refused && System.nanoTime() - deadline < 0) {
            // The only voter stays until the controller has made another node a voter.
            TimeUnit.MILLISECONDS.sleep(LEAVE_AGAIN_MS);
            result = leave(controller, id);
        }
        switch (result) {
            case MembershipResult.Changed _ -> {}
            case MembershipResult.Refused(String reason) ->
                    throw new RequestFailure(
                            ErrorCode.IN_USE,
                            "node "
                                    + id
                                    + " is removed, but stays in the cluster controller: "
                                    + reason);
            case MembershipResult.Unfinished(String reason) ->
                    throw new RequestFailure(
                            ErrorCode.CONTROLLER_UNAVAILABLE,
                            "node "
                                    + id
                                    + " is removed, but may still be in the cluster controller: "
                                    + reason);
        }
    }

    private static MembershipResult leave(ClusterController controller, NodeId id)
            throws InterruptedException {
        try {
            return controller.remove(id).toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    "a change of members must not fail with an exception", e.getCause());
        }
    }

    /** Begins a term with the replica of one node, even if it lacks committed records. */
    RecoverResponse recover(RecoverRequest request) throws RequestFailure, InterruptedException {
        NodeId leader = nodeId(request.getLeader());
        checkReason(request.getReason());
        MetadataView view = metadata.fresh();
        ControlGroup group = partition(view, request);
        if (request.getExpectedTerm() != 0 && request.getExpectedTerm() != group.term()) {
            String moved =
                    "%s/%d is in term %d now, led by node %s"
                            .formatted(
                                    request.getStream(),
                                    request.getPartition(),
                                    group.term(),
                                    group.leader());
            throw new RequestFailure(
                    Failures.builder(ErrorCode.REVISION_CONFLICT, moved)
                            .setAdvice(
                                    "Recover it again only if hadron cluster status still shows it as unavailable.")
                            .build());
        }
        List<String> losses = RecoveryLosses.of(view, group, leader);
        if (!request.getAcceptLoss()) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.DATA_LOSS_NOT_ALLOWED,
                                    String.join("; ", losses) + "; " + copies(group))
                            .setAdvice(
                                    "Start the other replicas again, or accept the loss with --accept-loss.")
                            .build());
        }
        MetadataOutcome outcome =
                commands.send(
                        new MetadataCommand.ForceRecovery(
                                group.id(),
                                group.term(),
                                leader,
                                request.getReason(),
                                System.currentTimeMillis()));
        if (outcome instanceof MetadataOutcome.Rejected rejected) {
            throw SchemaWireCodec.rejected(rejected.problems());
        }
        if (!(outcome instanceof MetadataOutcome.RecoveryForced forced)) {
            throw new IllegalStateException("a recovery was answered with " + outcome);
        }
        return RecoverResponse.newBuilder()
                .setTerm(forced.groups().getFirst().term())
                .addAllLost(losses)
                .build();
    }

    private static ControlGroup partition(MetadataView view, RecoverRequest request)
            throws RequestFailure {
        StreamInfo stream;
        try {
            stream = view.stream(QualifiedName.parse(request.getStream()));
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(ErrorCode.INVALID_NAME, String.valueOf(e.getMessage()));
        }
        if (stream == null) {
            throw new RequestFailure(
                    ErrorCode.UNKNOWN_STREAM, "there is no stream " + request.getStream());
        }
        ControlGroup group =
                view.controlGroup(ControlGroupKind.SPC, stream.id(), request.getPartition());
        if (group == null) {
            throw new RequestFailure(
                    ErrorCode.UNKNOWN_OBJECT,
                    request.getStream() + " has no partition " + request.getPartition());
        }
        return group;
    }

    /** Describes the ends of the available replicas, so that operators can choose one. */
    private String copies(ControlGroup group) {
        return "available replicas: "
                + node.cluster().ends(group).entrySet().stream()
                        .map(copy ->
                                "node "
                                        + copy.getKey()
                                        + " up to offset "
                                        + copy.getValue().end()
                                        + " (term "
                                        + copy.getValue().lastTerm()
                                        + ")")
                        .collect(Collectors.joining(", "));
    }

    private static NodeId nodeId(String text) throws RequestFailure {
        try {
            return new NodeId(Integer.parseInt(text));
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(
                    ErrorCode.UNKNOWN_OBJECT, "there is no node " + text + "; ids are numbers");
        }
    }
}
