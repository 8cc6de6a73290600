package io.hadron.server.api;

import io.hadron.core.model.Kind;
import io.hadron.proto.wire.BacklogRequest;
import io.hadron.proto.wire.BacklogResponse;
import io.hadron.proto.wire.ChangeRequest;
import io.hadron.proto.wire.ChangeResponse;
import io.hadron.proto.wire.DelayedRequest;
import io.hadron.proto.wire.DelayedResponse;
import io.hadron.proto.wire.DeleteRequest;
import io.hadron.proto.wire.DescribeRequest;
import io.hadron.proto.wire.DescribeResponse;
import io.hadron.proto.wire.ExplainRequest;
import io.hadron.proto.wire.ExplainResponse;
import io.hadron.proto.wire.GetRequest;
import io.hadron.proto.wire.GetResponse;
import io.hadron.proto.wire.GroupListRequest;
import io.hadron.proto.wire.GroupListResponse;
import io.hadron.proto.wire.GroupRequest;
import io.hadron.proto.wire.GroupSeekRequest;
import io.hadron.proto.wire.InstancesRequest;
import io.hadron.proto.wire.InstancesResponse;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.PipelineFigures;
import io.hadron.proto.wire.PipelineFindRequest;
import io.hadron.proto.wire.PipelineFindResponse;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.PipelineOrderResponse;
import io.hadron.proto.wire.ScheduleNodeRequest;
import io.hadron.proto.wire.ScheduleNodeResponse;
import io.hadron.proto.wire.SchedulePauseResponse;
import io.hadron.proto.wire.ScheduleRequest;
import io.hadron.proto.wire.ScheduleTriggerResponse;
import io.hadron.proto.wire.TrimRequest;
import io.hadron.proto.wire.TrimResponse;
import io.hadron.proto.wire.TxInfo;
import io.hadron.proto.wire.TxListRequest;
import io.hadron.proto.wire.TxListResponse;
import io.hadron.proto.wire.TxQuestion;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.schema.LeftoverCheck;
import io.hadron.server.api.schema.SchemaRequestParser;
import io.hadron.server.audit.Orders;

/** The operations of operators on objects, groups, transactions and pipelines. */
public final class AdminOperations {
    public static final Table<Handlers> TABLE = new Table<>(api -> api.handlers);
    private static final Needs CLUSTER_VIEW = Needs.cluster(Right.CLUSTER_VIEW);
    private static final Needs CLUSTER_OPERATE = Needs.cluster(Right.CLUSTER_OPERATE);
    private static final Needs NODE = Needs.cluster(Right.NODE);

    // ------------------------------------------------------------------ schema

    public static final Unary<ChangeRequest, ChangeResponse> PLAN =
            TABLE.row("PLAN", ChangeRequest.parser())
                    .reading(SchemaRequestParser::documents)
                    .needs(SchemaRequestParser.Documents::needs)
                    .hasDocuments()
                    .unaudited()
                    .blocking((node, call) -> {
                        ChangeResponse plan = node.changes.plan(call.request());
                        LeftoverCheck check = new LeftoverCheck(node.changes.fresh(), call.guard());
                        return call.shown().of(check.addTo(plan, call.request()));
                    });

    public static final Unary<ChangeRequest, ChangeResponse> APPLY =
            TABLE.row("APPLY", ChangeRequest.parser())
                    .reading(SchemaRequestParser::documents)
                    .needs(SchemaRequestParser.Documents::needs)
                    .hasDocuments()
                    .revoking((node, call) -> {
                        new LeftoverCheck(node.changes.fresh(), call.guard())
                                .require(call.request());
                        return node.accessChanges.inForce(
                                call.admissions(), node.changes.apply(call));
                    });

    public static final Unary<ChangeRequest, ChangeResponse> LINT =
            TABLE.row("LINT", ChangeRequest.parser())
                    .needs(Needs.EVERY_CALLER)
                    .hasDocuments()
                    .unaudited()
                    .blocking((node, call) -> node.schema.lint(call.request()));

    public static final Unary<DeleteRequest, ChangeResponse> DELETE =
            TABLE.row("DELETE", DeleteRequest.parser())
                    .reading(SchemaRequestParser::deletion)
                    .needs(changes -> Needs.each(changes.deletes(), Needs::deletion))
                    .subject((changes, _) -> AdminAudit.deletion(changes))
                    .revoking((node, call) ->
                            node.accessChanges.inForce(
                                    call.admissions(), node.changes.delete(call)));

    public static final Unary<GetRequest, GetResponse> GET =
            TABLE.row("GET", GetRequest.parser())
                    .needs(request ->
                            Kind.of(request.getKind())
                                    .map(kind ->
                                            Needs.search(
                                                    kind,
                                                    request.getNamespace(),
                                                    request.getName()))
                                    .orElse(Needs.FILTERED_LIST))
                    .unaudited()
                    .blocking((node, call) ->
                            node.schedules.withStatus(
                                    call.request(),
                                    node.use.addTo(node.schema.get(call.request(), call.guard()))));

    public static final Unary<DescribeRequest, DescribeResponse> DESCRIBE =
            TABLE.row("DESCRIBE", DescribeRequest.parser())
                    .reading(request -> SchemaRequestParser.ref(request.getObject()))
                    .needs(ref -> Needs.object(Right.VIEW, ref))
                    .unaudited()
                    .blocking((node, call) ->
                            node.schedules.withStatus(
                                    call.shown()
                                            .of(
                                                    node.use.addTo(
                                                            node.schema.describe(
                                                                    call.request())))));

    public static final Unary<ScheduleNodeRequest, ScheduleNodeResponse> SCHEDULE_NODE =
            TABLE.row("SCHEDULE_NODE", ScheduleNodeRequest.parser())
                    .needs(Needs.cluster(Right.NODE))
                    .unaudited()
                    .fromMembers()
                    .blocking((node, call) -> node.schedules.answer(call.request()));

    public static final Unary<ScheduleRequest, SchedulePauseResponse> SCHEDULE_PAUSE =
            TABLE.row("SCHEDULE_PAUSE", ScheduleRequest.parser())
                    .reading(ScheduleOrders::ref)
                    .needs(ScheduleOrders::toPause)
                    .blocking((node, call) -> node.scheduleOrders.pause(call.request(), true));

    public static final Unary<ScheduleRequest, SchedulePauseResponse> SCHEDULE_RESUME =
            TABLE.row("SCHEDULE_RESUME", ScheduleRequest.parser())
                    .reading(ScheduleOrders::ref)
                    .needs(ScheduleOrders::toPause)
                    .blocking((node, call) -> node.scheduleOrders.pause(call.request(), false));

    public static final Unary<ScheduleRequest, ScheduleTriggerResponse> SCHEDULE_TRIGGER =
            TABLE.row("SCHEDULE_TRIGGER", ScheduleRequest.parser())
                    .reading(ScheduleOrders::ref)
                    .needs(Needs::change)
                    .blocking((node, call) -> node.scheduleOrders.trigger(call));

    public static final Unary<BacklogRequest, BacklogResponse> BACKLOG =
            TABLE.row("BACKLOG", BacklogRequest.parser())
                    .needs(CLUSTER_VIEW.or(NODE))
                    .unaudited()
                    .fromMembers()
                    .blocking((node, call) -> node.groups.backlogs().local(call.request()));

    public static final Unary<TrimRequest, TrimResponse> TRIM =
            TABLE.row("TRIM", TrimRequest.parser())
                    .needs(request -> Needs.partition(Right.MANAGE, request.getGroup()))
                    .detail(AdminAudit::trim)
                    .order(AdminAudit::purge)
                    .blocking((node, call) -> call.shown().of(node.groups.trim(call.request())));

    // ------------------------------------------------------------------ consumer groups

    public static final Unary<GroupListRequest, GroupListResponse> GROUP_LIST =
            TABLE.row("GROUP_LIST", GroupListRequest.parser())
                    .needs(Needs.FILTERED_LIST)
                    .unaudited()
                    .blocking((node, call) ->
                            call.shown().of(node.groups.list(call.request(), call.guard())));

    public static final Unary<GroupRequest, GroupListResponse> GROUP_DESCRIBE =
            TABLE.row("GROUP_DESCRIBE", GroupRequest.parser())
                    .needs(request ->
                            Needs.group(Right.VIEW, request.getNamespace(), request.getName()))
                    .unaudited()
                    .blocking(
                            (node, call) -> call.shown().of(node.groups.describe(call.request())));

    public static final Unary<GroupRequest, GroupListResponse> GROUP_PAUSE =
            TABLE.row("GROUP_PAUSE", GroupRequest.parser())
                    .needs(AdminOperations::pausing)
                    .blocking((node, call) -> call.shown().of(node.groups.pause(call.request())));

    public static final Unary<GroupRequest, GroupListResponse> GROUP_RESUME =
            TABLE.row("GROUP_RESUME", GroupRequest.parser())
                    .needs(AdminOperations::pausing)
                    .blocking((node, call) -> call.shown().of(node.groups.resume(call.request())));

    public static final Unary<GroupSeekRequest, GroupListResponse> GROUP_SEEK =
            TABLE.row("GROUP_SEEK", GroupSeekRequest.parser())
                    .needs(request ->
                            Needs.group(Right.MANAGE, request.getNamespace(), request.getName()))
                    .detail((asked, _) -> AdminAudit.seek(asked))
                    .blocking((node, call) -> call.shown().of(node.groups.seek(call.request())));

    public static final Unary<DelayedRequest, DelayedResponse> GROUP_DELAYED =
            TABLE.row("GROUP_DELAYED", DelayedRequest.parser())
                    .needs(request ->
                            Needs.groupAt(
                                    Right.VIEW, request.getGroup(), request.getConsumerGroup()))
                    .unaudited()
                    .blocking((node, call) -> node.groups.delayed(call.request()));

    public static final Unary<DelayedRequest, DelayedResponse> GROUP_CANCEL =
            TABLE.row("GROUP_CANCEL", DelayedRequest.parser())
                    .needs(request ->
                            Needs.groupAt(
                                    Right.MANAGE, request.getGroup(), request.getConsumerGroup()))
                    .detail(AdminAudit::cancellation)
                    .blocking((node, call) -> node.groups.cancel(call.request()));

    public static final Unary<ExplainRequest, ExplainResponse> EXPLAIN =
            TABLE.row("EXPLAIN", ExplainRequest.parser())
                    .needs(request ->
                            Needs.groupAt(
                                    Right.VIEW, request.getGroup(), request.getConsumerGroup()))
                    .unaudited()
                    .blocking((node, call) -> node.groups.explain(call.request(), call.shown()));

    // ------------------------------------------------------------------ transactions

    public static final Unary<TxListRequest, TxListResponse> TX_LIST =
            TABLE.row("TX_LIST", TxListRequest.parser())
                    .needs(CLUSTER_VIEW)
                    .unaudited()
                    .blocking((node, call) -> node.transactions.list(call.request()));

    public static final Unary<TxQuestion, TxInfo> TX_DESCRIBE =
            TABLE.row("TX_DESCRIBE", TxQuestion.parser())
                    .needs(CLUSTER_VIEW)
                    .unaudited()
                    .subject((asked, _) -> TransactionAnswers.subject(asked))
                    .blocking((node, call) -> node.transactions.describe(call.request()));

    public static final Unary<TxQuestion, TxInfo> TX_ABORT =
            TABLE.row("TX_ABORT", TxQuestion.parser())
                    .needs(CLUSTER_OPERATE)
                    .subject((asked, _) -> TransactionAnswers.subject(asked))
                    .blocking((node, call) -> node.transactions.abort(call.request()));

    // ------------------------------------------------------------------ pipelines

    public static final Unary<PipelineFindRequest, PipelineFindResponse> PIPELINE_FIND =
            TABLE.row("PIPELINE_FIND", PipelineFindRequest.parser())
                    .needs(request ->
                            Needs.search(Kind.PIPELINE, request.getNamespace(), request.getName()))
                    .unaudited()
                    .blocking((node, call) -> node.pipelines.find(call.request(), call.guard()));

    public static final Unary<PipelineAt, PipelineFigures> PIPELINE_FIGURES =
            TABLE.row("PIPELINE_FIGURES", PipelineAt.parser())
                    .needs(request -> Needs.pipeline(Right.VIEW, request))
                    .unaudited()
                    .atOnce((node, call) -> node.instances.figures(call));

    public static final Unary<InstancesRequest, InstancesResponse> PIPELINE_INSTANCES =
            TABLE.row("PIPELINE_INSTANCES", InstancesRequest.parser())
                    .needs(AdminOperations::searching)
                    .unaudited()
                    .atOnce((node, call) -> node.instances.instances(call));

    public static final Unary<PipelineOrderRequest, PipelineOrderResponse> PIPELINE_ORDER =
            TABLE.row("PIPELINE_ORDER", PipelineOrderRequest.parser())
                    .needs(AdminOperations::ordering)
                    .detail(AdminAudit::order)
                    .order((asked, _) -> Orders.of(asked.getOrder()))
                    .atOnce((node, call) -> node.instances.order(call));

    private AdminOperations() {}

    private static Needs pausing(GroupRequest request) {
        return Needs.pausing(request.getNamespace(), request.getName()).or(CLUSTER_OPERATE);
    }

    /** A search by key shows which keys the input holds. */
    private static Needs searching(InstancesRequest request) {
        // A shape comes with the trace of the event, which only an operator who resolves needs.
        Needs view =
                Needs.pipeline(
                        request.getShapeOf().isEmpty() ? Right.VIEW : Right.MANAGE,
                        request.getAt());
        return request.hasKey()
                ? view.and(Needs.partition(Right.CONSUME, request.getAt().getGroup()))
                : view;
    }

    private static Needs ordering(PipelineOrderRequest request) {
        Needs manage = Needs.pipeline(Right.MANAGE, request.getAt());
        return switch (request.getOrder()) {
            case ORDER_PAUSE, ORDER_RESUME, ORDER_RETRY, ORDER_RETRY_LATEST ->
                    manage.or(CLUSTER_OPERATE);
            // A caller who may publish the event again may also reopen its instance.
            case ORDER_REDRIVE ->
                    Needs.pipeline(Right.VIEW, request.getAt())
                            .and(Needs.partition(Right.PUBLISH, request.getAt().getGroup()))
                            .or(manage);
            case ORDER_CANCEL,
                    ORDER_COMPENSATE,
                    ORDER_RERUN,
                    ORDER_RERUN_LATEST,
                    ORDER_RESOLVE,
                    ORDER_MISSING,
                    UNRECOGNIZED ->
                    manage;
        };
    }
}
