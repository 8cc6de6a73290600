package io.hadron.gateway.admin;

import io.hadron.gateway.route.ApiFailure;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.pipeline.PipelineRun;
import io.hadron.operations.pipeline.RunResult;
import java.time.Duration;

/** The route of {@code hadron pipeline run}. */
final class RunRoute {
    private static final long PUBLISHER_BYTES = 128 << 10;
    private static final Param<String> KEY = Param.text("key", "The key of the event.");
    private static final Param<String> TYPE =
            Param.text(
                    "type", "The type of the event. The default is the pipeline's only trigger.");
    private static final Param<String> ID =
            Param.text("id", "The id of the event. A repeat answers with the first instance.");
    private static final Param<Duration> TIME =
            Param.duration(
                    "wait",
                    Duration.ofMinutes(5),
                    "Wait this long for the end and the outputs; true is 30s. The status is 202 if the instance goes on.");
    private static final Param<Duration> WAIT =
            Param.of(TIME.name(), TIME.description(), RunRoute::time).orElse("false");

    private RunRoute() {}

    static Route route() {
        return Route.post(
                        PipelineRoutes.PIPELINE + "/run",
                        "Publish an event that starts an instance.")
                .command("pipeline run")
                .params(KEY, TYPE, ID, WAIT)
                .body("application/octet-stream", "The value of the event.")
                .answers(RunResult.class, RunRoute::run);
    }

    private static Duration time(String text) {
        return switch (text) {
            case "true", "" -> Duration.ofSeconds(30);
            case "false" -> Duration.ZERO;
            default -> TIME.parser().apply(text);
        };
    }

    private static HttpAnswer<RunResult> run(Request request) {
        request.charge(PUBLISHER_BYTES + request.body().length);
        Report<RunResult> report =
                new PipelineRun(request, request.pipeline(), () -> makeRoom(request))
                        .start(
                                new PipelineRun.Trigger(
                                        request.find(KEY), request.find(TYPE), request.find(ID)),
                                request.body(),
                                request.get(WAIT));
        if (report.failure() instanceof OperationFailure open
                && open.kind() == FailureKind.UNAVAILABLE) {
            // Callers repeat a request after 503, which would start a second instance.
            request.say(open.text() + ". " + open.advice());
            return HttpAnswer.json(report.json()).status(202).unbuffered();
        }
        return HttpAnswer.report(report).unbuffered();
    }

    /** The event is stored by now, so a lack of memory must not end as 429 either. */
    private static boolean makeRoom(Request request) {
        try {
            request.charge(PipelineRoutes.VALUES_BYTES);
            return true;
        } catch (ApiFailure e) {
            return false;
        }
    }
}
