package io.hadron.server.api.node;

import io.hadron.core.cluster.MetadataView;
import io.hadron.proto.wire.AuditRequest;
import io.hadron.proto.wire.AuditResponse;
import io.hadron.proto.wire.JoinRequest;
import io.hadron.proto.wire.JoinResponse;
import io.hadron.proto.wire.MaintenanceRequest;
import io.hadron.proto.wire.MaintenanceResponse;
import io.hadron.proto.wire.NodeGroupsRequest;
import io.hadron.proto.wire.NodeGroupsResponse;
import io.hadron.proto.wire.NodeModeRequest;
import io.hadron.proto.wire.NodeRemoveRequest;
import io.hadron.proto.wire.NodeRemoveResponse;
import io.hadron.proto.wire.NodeSetRequest;
import io.hadron.proto.wire.NodeStatus;
import io.hadron.proto.wire.RebalanceRequest;
import io.hadron.proto.wire.RebalanceResponse;
import io.hadron.proto.wire.RecoverRequest;
import io.hadron.proto.wire.RecoverResponse;
import io.hadron.proto.wire.StatusRequest;
import io.hadron.proto.wire.StatusResponse;
import io.hadron.proto.wire.UpgradeRequest;
import io.hadron.proto.wire.UpgradeResponse;
import io.hadron.server.api.Api;
import io.hadron.server.api.AuditSubject;
import io.hadron.server.api.NodeParts;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.StatusAnswers;
import io.hadron.server.api.Table;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.schema.ControllerCommands;
import io.hadron.server.audit.Orders;
import io.hadron.server.config.ServerConfig;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The operations on nodes and on the cluster. */
public final class NodeAdminOperations {
    public static final Table<NodeAdminOperations> TABLE = Table.building(NodeAdminOperations::new);

    private static final Needs CLUSTER_VIEW = Needs.cluster(Right.CLUSTER_VIEW);
    private static final Needs CLUSTER_OPERATE = Needs.cluster(Right.CLUSTER_OPERATE);
    private static final Needs CLUSTER_ADMIN = Needs.cluster(Right.CLUSTER_ADMIN);
    private static final Needs NODE = Needs.cluster(Right.NODE);

    public static final Unary<StatusRequest, StatusResponse> STATUS =
            TABLE.row("STATUS", StatusRequest.parser())
                    .needs(CLUSTER_VIEW.or(NODE))
                    .unaudited()
                    .blocking((node, call) ->
                            node.room.addTo(
                                    node.status.status(node.metadata.get(), call.request()),
                                    call.request()));

    public static final Unary<NodeGroupsRequest, NodeGroupsResponse> NODE_GROUPS =
            TABLE.row("NODE_GROUPS", NodeGroupsRequest.parser())
                    .needs(CLUSTER_VIEW)
                    .unaudited()
                    .blocking((node, call) -> node.nodeGroups(call.request()));

    public static final Unary<AuditRequest, AuditResponse> AUDIT =
            TABLE.row("AUDIT", AuditRequest.parser())
                    .needs(CLUSTER_VIEW)
                    .unaudited()
                    .blocking((node, call) -> node.audit(call.request()));

    public static final Unary<NodeModeRequest, NodeStatus> NODE_MODE =
            TABLE.row("NODE_MODE", NodeModeRequest.parser())
                    .needs(CLUSTER_OPERATE)
                    .subject((asked, _) -> node(asked.getNode(), asked.getMode()))
                    .order((asked, _) -> Orders.ofNodeMode(asked.getMode()))
                    .blocking((node, call) -> node.nodes.mode(call.request()));

    public static final Unary<MaintenanceRequest, MaintenanceResponse> MAINTENANCE =
            TABLE.row("MAINTENANCE", MaintenanceRequest.parser())
                    .needs(CLUSTER_OPERATE)
                    .detail((asked, _) -> period(asked))
                    .blocking((node, call) -> node.nodes.maintenance(call.request()));

    public static final Unary<RebalanceRequest, RebalanceResponse> REBALANCE =
            TABLE.row("REBALANCE", Table.unread(RebalanceRequest.getDefaultInstance()))
                    .needs(CLUSTER_OPERATE)
                    .blocking((node, _) -> node.rebalance.rebalance());

    public static final Unary<NodeSetRequest, NodeStatus> NODE_SET =
            TABLE.row("NODE_SET", NodeSetRequest.parser())
                    .needs(CLUSTER_ADMIN)
                    .subject((asked, _) -> node(asked.getNode(), place(asked)))
                    .blocking((node, call) -> node.nodes.set(call.request()));

    public static final Unary<NodeRemoveRequest, NodeRemoveResponse> NODE_REMOVE =
            TABLE.row("NODE_REMOVE", NodeRemoveRequest.parser())
                    .needs(CLUSTER_ADMIN)
                    .subject((asked, _) -> subject(asked))
                    .blocking((node, call) -> node.nodes.remove(call.request()));

    public static final Unary<RecoverRequest, RecoverResponse> RECOVER =
            TABLE.row("RECOVER", RecoverRequest.parser())
                    .needs(CLUSTER_ADMIN)
                    .subject((asked, _) -> subject(asked))
                    .blocking((node, call) -> node.nodes.recover(call.request()));

    public static final Unary<UpgradeRequest, UpgradeResponse> UPGRADE =
            TABLE.row("UPGRADE", UpgradeRequest.parser())
                    .needs(CLUSTER_ADMIN)
                    .blocking((node, call) -> node.upgrades.upgrade(call.request()));

    public static final Unary<JoinRequest, JoinResponse> JOIN =
            TABLE.row("JOIN", JoinRequest.parser())
                    .needs(NODE)
                    .blocking((node, call) -> node.joins.join(call.request()));

    private final Supplier<MetadataView> metadata;
    private final FreshMetadata fresh;
    private final StatusAnswers status;
    private final FreeDiskBytes room;
    private final NodeAnswers nodes;
    private final RebalanceAnswers rebalance;
    private final UpgradeAnswers upgrades;
    private final JoinAnswers joins;

    private NodeAdminOperations(NodeParts parts) {
        ServerConfig config = parts.config();
        Api.Node node = parts.node();
        ControllerCommands commands = parts.commands();
        metadata = parts.metadata();
        fresh = parts.fresh();
        status = new StatusAnswers(node);
        room = new FreeDiskBytes(config.node().data(), config.storage().fullBelow().bytes());
        nodes = new NodeAnswers(node, commands, fresh, status);
        rebalance = new RebalanceAnswers(commands, fresh, node.cluster());
        upgrades = new UpgradeAnswers(commands, fresh);
        joins = new JoinAnswers(metadata, commands, node.membership(), config.security().mode());
    }

    /** Only survivors need the newest metadata; the rest is answered without other nodes, too. */
    private NodeGroupsResponse nodeGroups(NodeGroupsRequest request)
            throws RequestFailure, InterruptedException {
        boolean survivor = request.getRole().equals("survivor");
        return status.groups(survivor ? fresh.fresh() : metadata.get(), request);
    }

    private AuditResponse audit(AuditRequest request) throws RequestFailure, InterruptedException {
        return LossAuditAnswer.of(fresh.fresh().audit(), request.getLimit());
    }

    private static AuditSubject node(String id, String detail) {
        return AuditSubject.of("Node/" + id, detail);
    }

    private static AuditSubject subject(NodeRemoveRequest remove) {
        return node(remove.getNode(), remove.getAcceptLoss() ? "accepts loss" : "");
    }

    private static AuditSubject subject(RecoverRequest recover) {
        return AuditSubject.of(
                "Stream/" + recover.getStream(),
                "partition " + recover.getPartition() + "; " + recover.getReason());
    }

    private static String place(NodeSetRequest set) {
        return new TreeMap<>(set.getPropertiesMap()).toString();
    }

    private static String period(MaintenanceRequest work) {
        return (work.getDurationMs() == 0 ? "ends" : "for " + work.getDurationMs() / 1_000 + "s")
                + (work.getReason().isEmpty() ? "" : "; " + work.getReason());
    }
}
