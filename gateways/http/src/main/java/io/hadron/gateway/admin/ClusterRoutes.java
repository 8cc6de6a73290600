package io.hadron.gateway.admin;

import io.hadron.client.admin.ObjectRef;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.cluster.AuditRow;
import io.hadron.operations.cluster.AuditTrail;
import io.hadron.operations.cluster.ClusterDetails;
import io.hadron.operations.cluster.ClusterOperations;
import io.hadron.operations.cluster.MaintenanceResult;
import io.hadron.operations.cluster.Partition;
import io.hadron.operations.cluster.RebalanceResult;
import io.hadron.operations.cluster.RecoveredPartition;
import io.hadron.operations.cluster.Recoveries;
import io.hadron.operations.cluster.RecoveryRow;
import io.hadron.operations.cluster.Securing;
import io.hadron.operations.cluster.SecurityReport;
import io.hadron.operations.cluster.UpgradeResult;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The routes of {@code hadron cluster}. */
final class ClusterRoutes {
    private static final int NEWEST = 50;
    private static final Param<Integer> LIMIT =
            Param.integer(
                    "limit",
                    1,
                    AuditTrail.MOST,
                    "Number of entries, the newest ones. Default: 50, or 10,000 with from.");
    private static final Param<String> FROM =
            Param.text("from", "Only entries since then: 1h, 2026-03-01T12:00Z, or first.");
    private static final Param<Boolean> ALL = Param.flag("all", "Also logins and readers.");
    private static final Param<Boolean> UNDO = Param.flag("undo", "Must be true.").required();
    private static final Param<Boolean> DRY_RUN = Param.flag("dryRun", "Only show the change.");
    private static final Param<String> PARTITION =
            Param.text("partition", "A partition, such as shop/orders/0.").repeated();
    private static final Param<Boolean> ALL_LOST =
            Param.flag(
                    "allLost",
                    "All partitions without a majority of which the node has the best copy.");
    private static final Param<String> LEADER =
            Param.text("leader", "The node whose copies are kept.").required();
    private static final Param<Boolean> ACCEPT_LOSS =
            Param.flag("acceptLoss", "Give up the records that these copies lack.");
    private static final Param<String> REASON =
            Param.text("reason", "Reason for the audit.").orElse("");

    private static final Param<Duration> FOR =
            Param.duration("for", "The length of the maintenance, at most 30d.");
    private static final Param<Boolean> END = Param.flag("end", "End the maintenance now.");

    private ClusterRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.get("/cluster", "Show the cluster's readiness, leader, nodes and problems.")
                        .command("cluster status")
                        .answers(
                                ClusterDetails.class,
                                request -> HttpAnswer.json(ClusterOperations.status(request))),
                Route.get("/cluster/audit", "List changes, refusals, and possible losses of data.")
                        .command("cluster audit")
                        .params(LIMIT, FROM, ALL)
                        .listing()
                        .answersList(AuditRow.class, ClusterRoutes::audit),
                Route.get("/cluster/secure", "Show each node's security mode, and the next step.")
                        .command("cluster secure")
                        .listing()
                        .answers(
                                SecurityReport.class,
                                request -> HttpAnswer.json(Securing.status(request))),
                Route.post("/cluster/secure", "Let nodes start in weaker modes again.")
                        .command("cluster secure")
                        .params(UNDO)
                        .answers(SecurityReport.class, ClusterRoutes::undo),
                Route.post("/cluster/rebalance", "Start to spread replicas and leaders evenly.")
                        .command("cluster rebalance")
                        .answers(
                                RebalanceResult.class,
                                request -> HttpAnswer.json(ClusterOperations.rebalance(request))),
                Route.post("/cluster/maintenance", "Keep healing from giving up absent nodes.")
                        .command("cluster maintenance")
                        .params(FOR, END, REASON)
                        .answers(MaintenanceResult.class, ClusterRoutes::maintenance),
                Route.post("/cluster/upgrade", "Raise the feature level permanently.")
                        .command("cluster upgrade")
                        .params(DRY_RUN)
                        .answers(UpgradeResult.class, ClusterRoutes::upgrade),
                Route.post("/cluster/recover", "Restore partitions that have lost their majority.")
                        .command("cluster recover")
                        .params(PARTITION, ALL_LOST, LEADER, ACCEPT_LOSS, REASON)
                        .answersOneOrList(
                                RecoveredPartition.class,
                                RecoveryRow.class,
                                ClusterRoutes::recover));
    }

    private static HttpAnswer<List<AuditRow>> audit(Request request) {
        String from = request.find(FROM);
        int limit =
                Objects.requireNonNullElse(
                        request.find(LIMIT), from == null ? NEWEST : AuditTrail.MOST);
        AuditTrail trail = new AuditTrail(request, limit, request.get(ALL)).withoutCreating();
        return HttpAnswer.report(from == null ? trail.newest() : trail.since(from));
    }

    private static HttpAnswer<MaintenanceResult> maintenance(Request request) {
        return HttpAnswer.json(
                ClusterOperations.maintenance(
                        request, request.find(FOR), request.get(END), request.get(REASON)));
    }

    private static HttpAnswer<SecurityReport> undo(Request request) {
        if (!request.get(UNDO)) {
            throw OperationFailure.usage(
                    "only the settings of its nodes secure a cluster",
                    "GET /api/v1/cluster/secure names the next step.");
        }
        return HttpAnswer.json(Securing.undo(request));
    }

    private static HttpAnswer<UpgradeResult> upgrade(Request request) {
        return HttpAnswer.json(ClusterOperations.upgrade(request, request.get(DRY_RUN), _ -> {}));
    }

    private static HttpAnswer<Object> recover(Request request) {
        Set<Partition> named =
                Partition.parse(
                        request.all(PARTITION),
                        request.get(ALL_LOST),
                        stream -> {
                            ObjectRef ref = request.names().ref("Stream", stream);
                            return ref.namespace() + "/" + ref.name();
                        });
        String leader = request.get(LEADER);
        String reason = request.get(REASON);
        boolean accepted = request.get(ACCEPT_LOSS);
        if (named.size() == 1) {
            return HttpAnswer.json(
                    ClusterOperations.recover(
                            request, named.iterator().next(), leader, accepted, reason, () -> {}));
        }
        Recoveries recoveries = new Recoveries(request, leader, named);
        return HttpAnswer.report(
                accepted ? recoveries.run(reason, _ -> {}) : recoveries.foretell());
    }
}
