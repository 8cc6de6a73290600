package io.hadron.gateway.admin;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.Dedupe;
import io.hadron.gateway.insight.Polls;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.schema.ChangeOperations;
import io.hadron.operations.schema.ChangeReport;
import io.hadron.operations.schema.NewStream;
import io.hadron.operations.schema.ObjectDetails;
import io.hadron.operations.schema.ObjectOperations;
import io.hadron.operations.schema.ObjectRow;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Lists, describes and deletes objects, and creates streams. */
final class ObjectRoutes {
    static final String YAML = "application/yaml";
    static final Param<Boolean> TAKE_OVER =
            Param.flag("takeOver", "Also objects that another branch manages.");
    static final Param<Boolean> DRY_RUN = Param.flag("dryRun", "Only show the changes.");

    static final Param<String> OUTPUT =
            Param.choice("o", "With yaml, the answer is documents for apply.", "json", "yaml")
                    .orElse("json");
    private static final Param<String> KIND =
            Param.text("kind", "Only this kind. Roles, issuers and links are listed only by kind.")
                    .orElse("");
    private static final Param<String> OBJECT =
            Param.text("object", "An object, such as Stream/shop/orders.").required().repeated();
    private static final Param<Boolean> ALLOW_DATA_LOSS =
            Param.flag("allowDataLoss", "Also objects that hold data.");
    private static final Param<Boolean> IGNORE_NOT_FOUND =
            Param.flag("ignoreNotFound", "Ignore objects that do not exist.");
    private static final Param<Integer> PARTITIONS =
            Param.integer(
                    "partitions",
                    1,
                    Integer.MAX_VALUE,
                    "Default: cluster.defaultPartitions, usually 1.");
    private static final Param<Integer> REPLICAS =
            Param.integer(
                    "replicas",
                    1,
                    Integer.MAX_VALUE,
                    "Default: cluster.defaultReplicas, or 3, as soon as there are enough nodes.");
    private static final Param<Duration> RETENTION =
            Param.retention("retention", "How long to keep records, such as 7d. Default: forever.");
    private static final Param<Duration> LOCAL_TIME =
            Param.retention(
                    "localTime",
                    "Keep records on the nodes this long, and older ones in the tier.");
    private static final Param<DataSize> LOCAL_SIZE =
            Param.of(
                    "localSize",
                    "Keep this much of each partition on the nodes, such as 10GiB, and the rest in the tier.",
                    DataSize::parse);
    private static final Param<Boolean> COMPACT =
            Param.flag("compact", "Keep only the newest record of each key.");
    private static final Param<String> OUT_TABLE =
            Param.choice("outTable", "Store each id of this kind once.", "integer", "text");

    private ObjectRoutes() {}

    static List<Route> routes(Polls polls) {
        return List.of(
                reading("/objects", "List objects.")
                        .command("get")
                        .params(KIND, Param.NAMESPACE)
                        .answersList(
                                ObjectRow.class,
                                request -> list(polls, request, request.get(KIND))),
                reading("/objects/{kind}/{namespace}/{name}", "Show an object and its state.")
                        .command("describe")
                        .answers(
                                ObjectDetails.class,
                                request -> describe(request, request.path("namespace") + "/")),
                reading("/objects/{kind}/{name}", "Show a namespace, a role, an issuer or a link.")
                        .command("describe")
                        .answers(ObjectDetails.class, request -> describe(request, "")),
                reading("/streams", "List streams.")
                        .command("stream list")
                        .params(Param.NAMESPACE)
                        .answersList(ObjectRow.class, request -> list(polls, request, "Stream")),
                Route.put("/streams/{namespace}/{name}", "Create a stream; never change one.")
                        .command("stream create")
                        .params(
                                PARTITIONS,
                                REPLICAS,
                                RETENTION,
                                LOCAL_TIME,
                                LOCAL_SIZE,
                                COMPACT,
                                OUT_TABLE,
                                DRY_RUN,
                                OUTPUT)
                        .alsoAnswers(YAML)
                        .answers(ChangeReport.class, ObjectRoutes::createStream),
                Route.post("/delete", "Delete objects, all or none.")
                        .command("delete")
                        .params(OBJECT, ALLOW_DATA_LOSS, TAKE_OVER, IGNORE_NOT_FOUND)
                        .listing()
                        .answers(ChangeReport.class, ObjectRoutes::delete));
    }

    private static Route.Builder reading(String path, String summary) {
        return Route.get(path, summary).params(OUTPUT).alsoAnswers(YAML).listing();
    }

    private static HttpAnswer<List<ObjectRow>> list(Polls polls, Request request, String word)
            throws InterruptedException {
        String kind = word.isEmpty() ? "" : ObjectNames.kind(word);
        String namespace = request.get(Param.NAMESPACE);
        if (wantsYaml(request)) {
            return yaml(
                    ObjectOperations.documents(ObjectOperations.list(request, kind, namespace)));
        }
        return polls.objects(
                request, call -> rows(kind, ObjectOperations.list(call, kind, namespace)));
    }

    private static Report<List<ObjectRow>> rows(String kind, List<ObjectInfo> objects) {
        return Report.of(
                kind.equals("Schedule") ? ObjectRow.ofSchedules(objects) : ObjectRow.all(objects));
    }

    private static HttpAnswer<ObjectDetails> describe(Request request, String namespace) {
        ObjectRef ref =
                request.names()
                        .parse(request.path("kind") + "/" + namespace + request.path("name"));
        return wantsYaml(request)
                ? yaml(ObjectOperations.documents(ObjectOperations.get(request, List.of(ref))))
                : HttpAnswer.json(ObjectOperations.describe(request, ref));
    }

    private static HttpAnswer<ChangeReport> createStream(Request request) {
        Dedupe.IdKind ids =
                Optional.ofNullable(request.find(OUT_TABLE))
                        .flatMap(Dedupe.IdKind::of)
                        .orElse(null);
        Duration retention = request.find(RETENTION);
        if (retention != null && retention.isZero()) {
            throw OperationFailure.usage(
                    "retention must be longer than 0", "Leave it out to keep records forever.");
        }
        NewStream stream =
                new NewStream(
                        request.names().ref("Stream", request.stream()),
                        request.find(PARTITIONS),
                        request.find(REPLICAS),
                        retention,
                        ids,
                        request.get(COMPACT),
                        request.find(LOCAL_TIME),
                        request.find(LOCAL_SIZE));
        if (!wantsYaml(request)) {
            return HttpAnswer.json(
                    ChangeOperations.createStream(request, stream, request.get(DRY_RUN)).json());
        }
        if (!request.get(DRY_RUN)) {
            throw OperationFailure.usage("o=yaml only shows the document", "Add dryRun=true.");
        }
        return yaml(stream.document());
    }

    private static HttpAnswer<ChangeReport> delete(Request request) {
        List<ObjectRef> refs =
                request.all(OBJECT).stream().map(request.names()::parse).distinct().toList();
        return HttpAnswer.report(
                ChangeOperations.delete(
                        request,
                        refs,
                        request.get(ALLOW_DATA_LOSS),
                        request.get(TAKE_OVER),
                        request.get(IGNORE_NOT_FOUND)));
    }

    static boolean wantsYaml(Request request) {
        return request.get(OUTPUT).equals("yaml");
    }

    static <T> HttpAnswer<T> yaml(String documents) {
        return HttpAnswer.bytes(
                YAML + "; charset=utf-8", documents.getBytes(StandardCharsets.UTF_8));
    }
}
