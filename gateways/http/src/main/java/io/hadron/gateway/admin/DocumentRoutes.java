package io.hadron.gateway.admin;

import static io.hadron.gateway.admin.ObjectRoutes.DRY_RUN;
import static io.hadron.gateway.admin.ObjectRoutes.TAKE_OVER;

import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.LeftoverPolicy;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.SourceFile;
import io.hadron.core.model.Names;
import io.hadron.gateway.route.ApiFailure;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.schema.ChangeOperations;
import io.hadron.operations.schema.ChangeReport;
import io.hadron.operations.schema.Lint;
import io.hadron.operations.schema.LintResult;
import io.hadron.proto.ErrorCode;
import java.util.List;

/** The routes whose body is YAML documents. */
final class DocumentRoutes {
    /** The node's limit for one change set. */
    private static final int MAX_BYTES = 4 << 20;

    /** The parser keeps an object for each line, and for each item of a list in brackets. */
    private static final int LINE_BYTES = 56;

    private static final Param<String> NAMESPACE =
            Param.text("namespace", "Namespace of documents that name none.").orElse("default");
    private static final Param<String> BRANCH =
            Param.text("branch", "The branch that manages these objects.").orElse("");
    private static final Param<Long> REVISION =
            Param.number(
                            "revision",
                            0,
                            Long.MAX_VALUE,
                            "Revision of the branch. An older one than the last is refused.")
                    .orElse("0");
    private static final Param<String> ALLOW_DATA_LOSS =
            Param.text("allowDataLoss", "An object that may lose data, such as Stream/shop/orders.")
                    .repeated();
    private static final Param<Boolean> PRUNE =
            Param.flag("prune", "Delete the branch's objects that the documents lack.");
    private static final Param<Boolean> KEEP =
            Param.flag("keep", "Leave the branch's objects that the documents lack, this time.");

    private DocumentRoutes() {}

    static List<Route> routes() {
        return List.of(
                taking("lint", "Check documents without comparing them to the cluster.")
                        .answers(LintResult.class, DocumentRoutes::lint),
                taking("plan", "Show the changes that apply would make, and its problems.")
                        .params(BRANCH, REVISION, ALLOW_DATA_LOSS, TAKE_OVER)
                        .params(PRUNE, KEEP)
                        .answers(ChangeReport.class, DocumentRoutes::plan),
                taking("apply", "Create or change objects, all or none.")
                        .params(BRANCH, REVISION, ALLOW_DATA_LOSS, TAKE_OVER, DRY_RUN)
                        .params(PRUNE, KEEP)
                        .answers(ChangeReport.class, DocumentRoutes::apply));
    }

    private static Route.Builder taking(String command, String summary) {
        return Route.post("/" + command, summary)
                .command(command)
                .params(NAMESPACE)
                .body(ObjectRoutes.YAML, "Documents, separated by lines of three hyphens.")
                .maxBody(MAX_BYTES)
                .listing();
    }

    private static HttpAnswer<LintResult> lint(Request request) {
        LintResult result = Lint.check(files(request), namespace(request)).json();
        if (result.problems().isEmpty()) {
            return HttpAnswer.json(result);
        }
        return HttpAnswer.failure(
                new ApiFailure(
                        422,
                        ErrorCode.INVALID_DDL.name(),
                        "the documents have problems",
                        "Correct the lines that the problems name."),
                result,
                result.problems());
    }

    private static HttpAnswer<ChangeReport> plan(Request request) {
        return HttpAnswer.json(
                ChangeOperations.plan(request, changes(request), leftovers(request)).json());
    }

    private static HttpAnswer<ChangeReport> apply(Request request) {
        return request.get(DRY_RUN)
                ? plan(request)
                : HttpAnswer.report(
                        ChangeOperations.apply(request, changes(request), leftovers(request)));
    }

    private static LeftoverPolicy leftovers(Request request) {
        return ChangeOperations.leftovers(
                request.get(BRANCH), request.get(PRUNE), request.get(KEEP));
    }

    private static ChangeSet changes(Request request) {
        if (request.get(REVISION) > 0 && request.get(BRANCH).isEmpty()) {
            throw OperationFailure.usage(
                    "revision needs branch", "For instance branch=main&revision=42");
        }
        String namespace = namespace(request);
        ObjectNames names = new ObjectNames(() -> namespace, null);
        return ChangeSet.of(files(request))
                .withNamespace(namespace)
                .withAllowDataLoss(
                        request.all(ALLOW_DATA_LOSS).stream()
                                .map(names::parse)
                                .map(ObjectRef::toString)
                                .toList())
                .withBranch(request.get(BRANCH), request.get(REVISION))
                .withTakeOver(request.get(TAKE_OVER));
    }

    private static String namespace(Request request) {
        String namespace = request.get(NAMESPACE);
        ObjectNames.check("namespace", namespace, Names.namespaceProblem(namespace));
        return namespace;
    }

    private static List<SourceFile> files(Request request) {
        String advice = "Send the YAML itself. With curl, use --data-binary @FILE.";
        String text = request.text();
        if (text.isBlank() || request.mediaType().startsWith("multipart/")) {
            throw OperationFailure.usage("the body is empty, or a form", advice);
        }
        long lines = text.lines().count();
        // With -d, curl joins the lines. A leading comment would then hide all documents.
        if (lines == 1
                && !text.stripLeading().startsWith("{")
                && text.contains("metadata:")
                && request.mediaType().equals("application/x-www-form-urlencoded")) {
            throw OperationFailure.usage("the documents have lost their line ends", advice);
        }
        long items = text.chars().filter(character -> character == ',').count();
        request.charge((lines + items) * LINE_BYTES);
        return List.of(new SourceFile("body", text));
    }
}
