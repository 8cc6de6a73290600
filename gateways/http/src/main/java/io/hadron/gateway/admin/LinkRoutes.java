package io.hadron.gateway.admin;

import static io.hadron.gateway.admin.ObjectRoutes.DRY_RUN;
import static io.hadron.gateway.admin.ObjectRoutes.OUTPUT;
import static io.hadron.gateway.admin.ObjectRoutes.TAKE_OVER;

import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.link.LinkRoles;
import io.hadron.operations.link.MirrorResult;
import io.hadron.operations.link.Mirroring;
import io.hadron.operations.link.Promotion;
import io.hadron.operations.link.PromotionResult;
import io.hadron.operations.link.RolesResult;
import java.util.List;

/** The routes of {@code hadron link mirror}, {@code roles} and {@code promote}. */
final class LinkRoutes {
    private static final Param<String> PATTERN =
            Param.text("pattern", "Streams of the source, such as shop/*, or topics of a Kafka.")
                    .required()
                    .repeated();
    private static final Param<Boolean> RECORDS_ONLY =
            Param.flag("recordsOnly", "Leave out the groups, pipelines, schedules and connectors.");
    private static final Param<Boolean> GROUPS = Param.flag("groups", "Names the default.");
    private static final Param<Boolean> PIPELINES = Param.flag("pipelines", "Names the default.");
    private static final Param<Boolean> CONNECTORS = Param.flag("connectors", "Names the default.");
    private static final Param<Boolean> ALLOW_DATA_LOSS =
            Param.flag("allowDataLoss", "Replace local objects of these names.");
    private static final Param<String> STREAM =
            Param.text(
                            "stream",
                            "A mirror such as shop/orders, or a pattern. Default: all of the link.")
                    .repeated();
    private static final Param<Boolean> ACCEPT_LOSS =
            Param.flag(
                    "acceptLoss",
                    "Also if the source is gone, a mirror is behind, or a group, pipeline or connector stays behind.");

    private static final Param<Boolean> REPLACE =
            Param.flag("replace", "Follow the ACLs also for documents that exist already.");

    private LinkRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.post("/links/{name}/mirror", "Create mirrors of a source's streams.")
                        .command("link mirror")
                        .params(
                                PATTERN,
                                RECORDS_ONLY,
                                GROUPS,
                                PIPELINES,
                                CONNECTORS,
                                ALLOW_DATA_LOSS,
                                TAKE_OVER,
                                DRY_RUN,
                                OUTPUT)
                        .alsoAnswers(ObjectRoutes.YAML)
                        .listing()
                        .answers(MirrorResult.class, LinkRoutes::mirror),
                Route.get(
                                "/links/{name}/roles",
                                "Show the roles that match the ACLs of a link's Kafka.")
                        .command("link roles")
                        .params(REPLACE)
                        .listing()
                        .answers(
                                RolesResult.class,
                                request ->
                                        HttpAnswer.json(
                                                LinkRoles.of(
                                                                request,
                                                                request.path("name"),
                                                                "",
                                                                request.get(REPLACE))
                                                        .json())),
                Route.post("/links/{name}/promote", "Make mirrors writable, all or none.")
                        .command("link promote")
                        .params(STREAM, ACCEPT_LOSS, DRY_RUN)
                        .listing()
                        .answers(PromotionResult.class, LinkRoutes::promote));
    }

    private static HttpAnswer<MirrorResult> mirror(Request request) {
        if (request.get(RECORDS_ONLY)
                && (request.get(GROUPS) || request.get(PIPELINES) || request.get(CONNECTORS))) {
            throw OperationFailure.usage(
                    "recordsOnly excludes groups, pipelines and connectors", "Leave them out.");
        }
        var order =
                new Mirroring.Order(
                        request.path("name"),
                        request.all(PATTERN),
                        "default",
                        request.get(RECORDS_ONLY),
                        request.get(ALLOW_DATA_LOSS),
                        request.get(TAKE_OVER));
        if (!ObjectRoutes.wantsYaml(request)) {
            return HttpAnswer.json(
                    Mirroring.apply(request, order, request.get(DRY_RUN), _ -> {}).json());
        }
        if (!request.get(DRY_RUN)) {
            throw OperationFailure.usage("o=yaml only shows the documents", "Add dryRun=true.");
        }
        return ObjectRoutes.yaml(Mirroring.documents(request, order).json());
    }

    private static String fullName(Request request, String stream) {
        var ref = request.names().ref("Stream", stream);
        return ref.namespace() + "/" + ref.name();
    }

    private static HttpAnswer<PromotionResult> promote(Request request) {
        List<String> streams =
                request.all(STREAM).stream()
                        .map(name ->
                                Promotion.Order.isPattern(name) ? name : fullName(request, name))
                        .toList();
        return HttpAnswer.report(
                Promotion.run(
                        request,
                        new Promotion.Order(
                                request.path("name"),
                                streams,
                                request.get(ACCEPT_LOSS),
                                request.get(DRY_RUN)),
                        _ -> {}));
    }
}
