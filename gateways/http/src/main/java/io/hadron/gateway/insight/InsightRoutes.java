package io.hadron.gateway.insight;

import io.hadron.client.StartAt;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.RoleSpec;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.data.Starts;
import io.hadron.operations.finding.Finding;
import io.hadron.operations.finding.Findings;
import io.hadron.operations.pipeline.ParkedReasons;
import io.hadron.operations.pipeline.PipelineOperations;
import io.hadron.operations.pipeline.RecordInstance;
import io.hadron.operations.series.ChartPoints;
import io.hadron.operations.series.Series;
import io.hadron.operations.series.Subject;
import io.hadron.server.gateway.GatewayHost;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The questions of the console that no command asks. */
public final class InsightRoutes {
    private static final Duration LONGEST_RANGE = Duration.ofDays(31);
    private static final long CHART_BYTES = 8 << 20;

    /** The memory for building one summary. It also bounds the number of those built at a time. */
    private static final long BUILD_BYTES = 1 << 20;

    private static final Param<String> FROM =
            Param.text("from", "A time, or how long ago, such as 15m.").orElse("1h");
    private static final Param<String> OBJECT =
            Param.text(
                            "object",
                            "A stream, a group or a pipeline, such as Stream/shop/orders, or Node/1. Default: the cluster.")
                    .orElse("");
    private static final Param<String> STAGE =
            Param.text("stage", "Only at this stage.").orElse("");
    private static final Param<Integer> PARTITION =
            Param.integer("partition", 0, 999_999, "The partition of the record.").required();
    private static final Param<Long> OFFSET =
            Param.number("offset", 0, Long.MAX_VALUE, "The offset of the record.").required();

    private final GatewayHost host;
    private final Polls polls;
    private final Findings findings = new Findings();
    private final Recent<Series> charts = new Recent<>(CHART_BYTES, Series::heapBytes);

    public InsightRoutes(GatewayHost host, Polls polls) {
        this.host = host;
        this.polls = polls;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/findings", "List the troubles that need a person, the worst first.")
                        .params(Param.NAMESPACE)
                        .answersList(
                                Finding.class,
                                request -> polls.summary(request, _ -> findings(request))),
                Route.get("/series", "Return the points of charts; null is a gap.")
                        .params(FROM, OBJECT)
                        .answers(
                                ChartPoints.class,
                                request -> polls.summary(request, _ -> series(request))),
                Route.get(
                                "/pipelines/{namespace}/{name}/failures",
                                "Count all parked instances by stage and reason.")
                        .params(STAGE)
                        .listing()
                        .answers(ParkedReasons.class, this::failures),
                Route.get(
                                "/streams/{namespace}/{name}/instances",
                                "Show the instance of a record in each pipeline of its stream.")
                        .params(PARTITION, OFFSET)
                        .listing()
                        .answersList(RecordInstance.class, InsightRoutes::instances));
    }

    private Report<List<Finding>> findings(Request request) {
        request.charge(BUILD_BYTES);
        return findings.check(request, request.get(Param.NAMESPACE), seesCluster(request));
    }

    /**
     * Without the right, each poll would leave refusals in the audit trail, and put the caller's
     * own transactions into a shared answer.
     */
    private boolean seesCluster(Request request) {
        var caller = request.admin().access().whoAmI();
        return !caller.rolesApply()
                || host.access().roles(caller.roles()).stream()
                        .anyMatch(role -> role.cluster() != RoleSpec.ClusterRight.NONE);
    }

    private Report<ChartPoints> series(Request request) {
        Subject subject = Subject.parse(request.names(), request.get(OBJECT));
        Instant from = from(request);
        request.charge(BUILD_BYTES);
        long stepMs =
                Series.stepMs(
                        Duration.between(from, Instant.now()),
                        Duration.ofSeconds(host.sampleOften() ? 2 : 10));
        Report<ChartPoints> chart =
                charts.get(Polls.keyOf(request) + stepMs, () -> new Series(subject, stepMs))
                        .update(request, from);
        charts.trim();
        return chart;
    }

    private static Instant from(Request request) {
        Instant now = Instant.now();
        if (Starts.parse(request, FROM.name(), request.get(FROM))
                        instanceof StartAt.Time(Instant time)
                && time.isBefore(now)
                && !time.isBefore(now.minus(LONGEST_RANGE))) {
            return time;
        }
        throw OperationFailure.usage(
                "from must be a time within the last " + LONGEST_RANGE.toDays() + " days",
                "For instance from=15m.");
    }

    private HttpAnswer<ParkedReasons> failures(Request request) throws InterruptedException {
        String pipeline = request.pipeline();
        return polls.figures(
                request,
                call -> Report.of(PipelineOperations.failures(call, pipeline, request.get(STAGE))));
    }

    private static HttpAnswer<List<RecordInstance>> instances(Request request) {
        ObjectRef stream = request.names().ref("Stream", request.stream());
        return HttpAnswer.json(
                PipelineOperations.instancesOf(
                        request, stream, request.get(PARTITION) + "/" + request.get(OFFSET)));
    }
}
