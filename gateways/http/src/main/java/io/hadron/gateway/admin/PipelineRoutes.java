package io.hadron.gateway.admin;

import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceScope;
import io.hadron.gateway.insight.Polls;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.Call;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.pipeline.CancelResult;
import io.hadron.operations.pipeline.InstanceChoice;
import io.hadron.operations.pipeline.InstanceHistory;
import io.hadron.operations.pipeline.InstanceOrders;
import io.hadron.operations.pipeline.InstanceQuery;
import io.hadron.operations.pipeline.InstanceRow;
import io.hadron.operations.pipeline.PipelineOperations;
import io.hadron.operations.pipeline.PipelinePause;
import io.hadron.operations.pipeline.PipelineStatus;
import io.hadron.operations.pipeline.RerunResult;
import io.hadron.operations.pipeline.RetryResult;
import io.hadron.proto.batch.ShownValues;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The routes of {@code hadron pipeline}, except those of workers. */
final class PipelineRoutes {
    static final String PIPELINE = "/pipelines/{namespace}/{name}";

    /** An instance with a usual timeline, and its row. */
    private static final long INSTANCE_BYTES = 2_500;

    /** The values of an instance. Their JSON is charged when it is written. */
    static final long VALUES_BYTES = ShownValues.ALL_BYTES;

    private static final Param<Boolean> PARKED =
            Param.flag("parked", "The instances with a parked stage.");
    private static final Param<Boolean> OPEN =
            Param.flag("open", "Only instances that have not ended.");
    private static final Param<String> STAGE =
            Param.text("stage", "Only instances at this stage.").orElse("");
    private static final Param<String> KEY = Param.text("key", "Only instances of this key.");
    private static final Param<String> REASON =
            Param.text("reason", "Only instances whose failure has exactly this text.");
    private static final Param<Boolean> NEWEST =
            Param.flag("newest", "The newest of all partitions first.");
    private static final Param<Integer> LIMIT =
            Param.integer("limit", 1, 10_000, "At most this many.")
                    .orElse(Integer.toString(InstanceFilter.ALL.limit()));
    static final Param<String> INSTANCE =
            Param.text("instance", "PARTITION/OFFSET of the instance's event, such as 0/42.");
    private static final Param<String> FROM =
            Param.text("from", "Only this stage and those after it.").orElse("");
    private static final Param<Boolean> LATEST =
            Param.flag("latest", "Use the newest revision of the pipeline.");
    private static final Param<Boolean> ABANDON =
            Param.flag("abandon", "End them and their children at once, and undo nothing.");

    /** False cannot mean abandon: the Python client of 1.2 sends it with a plain cancel. */
    private static final Param<Boolean> COMPENSATE =
            Param.flag("compensate", "Has no effect. Only abandon leaves the compensation out.");

    private static final Param<String> STATE =
            Param.text(
                    "state",
                    "Only instances in this state: "
                            + String.join(", ", InstanceScope.STATES)
                            + ".");
    private static final Param<String> SINCE =
            Param.text(
                    "since",
                    "Only instances that ended from this time on, or began and are open. 15m is fifteen minutes ago.");
    private static final Param<String> UNTIL =
            Param.text("until", "As since, but before this time.");
    private static final Param<Boolean> VALUES =
            Param.flag("values", "Add the event and the outputs, if the caller may consume them.");

    private PipelineRoutes() {}

    static List<Route> routes(Polls polls) {
        return List.of(
                Route.get("/pipelines", "List pipelines, with the figures of each stage.")
                        .command("pipeline list")
                        .params(Param.NAMESPACE)
                        .listing()
                        .answersList(
                                PipelineStatus.class,
                                request -> polls.figures(request, _ -> list(request))),
                Route.get(PIPELINE, "Show a pipeline, with the figures of each stage.")
                        .command("pipeline list")
                        .answers(PipelineStatus.class, PipelineRoutes::describe),
                Route.get(PIPELINE + "/instances", "List open instances, and kept ended ones.")
                        .command("pipeline instances")
                        .params(PARKED, OPEN, STAGE, KEY, REASON, NEWEST, LIMIT)
                        .params(STATE, SINCE, UNTIL)
                        .listing()
                        .answersList(InstanceRow.class, PipelineRoutes::instances),
                Route.get("/instances", "Find the instances of a key in all pipelines.")
                        .command("pipeline find")
                        .params(KEY.required(), Param.NAMESPACE, PARKED, OPEN, STAGE, REASON, LIMIT)
                        .params(STATE, SINCE, UNTIL)
                        .listing()
                        .answersList(InstanceRow.class, PipelineRoutes::find),
                Route.get(
                                PIPELINE + "/instances/{partition}/{offset}",
                                "Show an instance's timeline.")
                        .command("pipeline show")
                        .params(VALUES)
                        .answers(InstanceHistory.class, PipelineRoutes::show),
                Route.post(PIPELINE + "/retry", "Give parked stages all their attempts again.")
                        .command("pipeline retry")
                        .params(INSTANCE.repeated(), PARKED, STAGE, REASON, LATEST)
                        .answers(RetryResult.class, PipelineRoutes::retry),
                Route.post(PIPELINE + "/cancel", "Stop open instances, and compensate them.")
                        .command("pipeline cancel")
                        .params(INSTANCE.repeated(), PARKED, STAGE, REASON, KEY)
                        .params(ABANDON, COMPENSATE)
                        .answers(CancelResult.class, PipelineRoutes::cancel),
                ResolveRoute.route(),
                RunRoute.route(),
                Route.post(PIPELINE + "/rerun", "Run an ended instance again.")
                        .command("pipeline rerun")
                        .params(INSTANCE.required(), FROM, LATEST)
                        .answers(RerunResult.class, PipelineRoutes::rerun),
                Route.post(PIPELINE + "/pause", "Start no instances and hand out no tasks.")
                        .command("pipeline pause")
                        .answers(PipelinePause.class, ofPipeline(PipelineOperations::pause)),
                Route.post(PIPELINE + "/resume", "End a pause.")
                        .command("pipeline resume")
                        .answers(PipelinePause.class, ofPipeline(PipelineOperations::resume)));
    }

    private static Route.Answering<PipelinePause> ofPipeline(
            BiFunction<Call, String, PipelinePause> operation) {
        return request -> HttpAnswer.json(operation.apply(request, request.pipeline()));
    }

    private static Report<List<PipelineStatus>> list(Request request) {
        return PipelineOperations.list(request, request.get(Param.NAMESPACE));
    }

    private static HttpAnswer<PipelineStatus> describe(Request request) {
        Report<List<PipelineStatus>> one = PipelineOperations.listOne(request, request.pipeline());
        return HttpAnswer.report(
                new Report<>(one.json().getFirst(), one.notes(), one.shortfall(), one.failure()));
    }

    private static InstanceQuery query(Request request) {
        int limit = request.get(LIMIT);
        // The turn of a listing covers the default limit.
        request.charge(Math.max(0, limit - InstanceFilter.ALL.limit()) * INSTANCE_BYTES);
        InstanceFilter filter =
                new InstanceFilter(
                        request.get(PARKED),
                        request.get(OPEN),
                        request.get(STAGE),
                        request.find(KEY),
                        limit);
        return new InstanceQuery(
                filter,
                InstanceQuery.scope(
                        request, request.find(STATE), request.find(SINCE), request.find(UNTIL)),
                request.find(REASON));
    }

    private static HttpAnswer<List<InstanceRow>> find(Request request) {
        return HttpAnswer.report(
                PipelineOperations.find(request, request.get(Param.NAMESPACE), query(request)));
    }

    private static HttpAnswer<List<InstanceRow>> instances(Request request) {
        return HttpAnswer.report(
                PipelineOperations.instances(
                        request, request.pipeline(), query(request), request.get(NEWEST)));
    }

    private static HttpAnswer<InstanceHistory> show(Request request) {
        String id = request.path("partition") + "/" + request.path("offset");
        InstanceHistory instance = PipelineOperations.instance(request, request.pipeline(), id);
        if (request.get(VALUES)) {
            request.charge(VALUES_BYTES);
            instance =
                    instance.withValues(PipelineOperations.values(request, request.pipeline(), id));
        }
        return HttpAnswer.json(instance);
    }

    private static HttpAnswer<RetryResult> retry(Request request) {
        return HttpAnswer.report(orders(request).retry(choice(request), request.get(LATEST)));
    }

    private static HttpAnswer<CancelResult> cancel(Request request) {
        boolean abandon = request.get(ABANDON);
        if (abandon && request.get(COMPENSATE)) {
            throw OperationFailure.usage(
                    "abandon compensates nothing", "Leave out abandon or compensate.");
        }
        String key = request.find(KEY);
        if (key == null) {
            return HttpAnswer.report(orders(request).cancel(choice(request), !abandon));
        }
        if (request.get(PARKED) || Stream.of(INSTANCE, STAGE, REASON).anyMatch(request::has)) {
            throw OperationFailure.usage(
                    "key chooses the instances by itself",
                    "Leave out instance, parked, stage and reason.");
        }
        return HttpAnswer.report(orders(request).cancelKey(key, !abandon));
    }

    private static HttpAnswer<RerunResult> rerun(Request request) {
        return HttpAnswer.json(
                orders(request)
                        .rerun(request.get(INSTANCE), request.get(FROM), request.get(LATEST)));
    }

    private static InstanceOrders orders(Request request) {
        return new InstanceOrders(request, request.pipeline());
    }

    private static InstanceChoice choice(Request request) {
        List<String> ids = request.all(INSTANCE);
        boolean parked = request.get(PARKED);
        String stage = request.get(STAGE);
        if (parked != ids.isEmpty() || (!parked && (!stage.isEmpty() || request.has(REASON)))) {
            throw OperationFailure.usage(
                    "give either instance, or parked=true with its filters",
                    "GET /api/v1/pipelines/"
                            + request.pipeline()
                            + "/instances?parked=true lists the instances.");
        }
        return parked
                ? InstanceChoice.parked(stage, request.find(REASON))
                : new InstanceChoice.Named(ids);
    }
}
