package io.hadron.gateway.admin;

import io.hadron.client.StageOutcome;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.pipeline.InstanceOrders;
import io.hadron.operations.pipeline.Resolutions;
import io.hadron.operations.pipeline.ResolveResult;

/** The route of {@code hadron pipeline resolve}. */
final class ResolveRoute {
    private static final Param<String> STAGE = Param.text("stage", "The parked stage.").required();
    private static final Param<Integer> INDEX =
            Param.integer("index", 0, Integer.MAX_VALUE, "The parked item of a stage with each.");
    private static final Param<String> OUTPUTS =
            Param.text("outputs", "Instead of a body: the outputs as JSON.");
    private static final Param<String> REJECT =
            Param.text("reject", "Instead of a body: why the work was not done.");

    private ResolveRoute() {}

    static Route route() {
        return Route.post(
                        PipelineRoutes.PIPELINE + "/resolve",
                        "End a parked stage with the outcome that you have looked up.")
                .command("pipeline resolve")
                .params(PipelineRoutes.INSTANCE.required(), STAGE, INDEX, OUTPUTS, REJECT)
                .body(
                        ResolveBody.class,
                        "An object with outputs, as a worker gives them, or with reject and the reason.")
                .answers(ResolveResult.class, ResolveRoute::resolve);
    }

    private static HttpAnswer<ResolveResult> resolve(Request request) {
        return HttpAnswer.json(
                new InstanceOrders(request, request.pipeline())
                        .resolve(
                                request.get(PipelineRoutes.INSTANCE),
                                request.get(STAGE),
                                request.find(INDEX),
                                outcome(request)));
    }

    private static StageOutcome outcome(Request request) {
        if (request.body().length == 0) {
            return Resolutions.of(request.find(OUTPUTS), request.find(REJECT));
        }
        if (request.has(OUTPUTS) || request.has(REJECT)) {
            throw OperationFailure.usage(
                    "both the body and a parameter give an outcome", "Send only one of them.");
        }
        // This charges the tree. Only the text shows a field that appears twice.
        var _ = request.json();
        return Resolutions.of(request.text());
    }
}
