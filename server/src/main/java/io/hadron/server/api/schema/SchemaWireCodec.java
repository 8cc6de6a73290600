package io.hadron.server.api.schema;

import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.planner.Consequences;
import io.hadron.core.cluster.planner.Plan;
import io.hadron.core.cluster.planner.PlannedChange;
import io.hadron.core.cluster.planner.Warning;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NamingText;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Change;
import io.hadron.proto.wire.ChangeResponse;
import io.hadron.proto.wire.FieldChange;
import io.hadron.proto.wire.Mention;
import io.hadron.server.api.calls.RequestFailure;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Plans, changes and problems of the schema as wire messages. */
public final class SchemaWireCodec {
    private SchemaWireCodec() {}

    public static ChangeResponse.Builder plan(Plan plan, Consequences consequences) {
        ChangeResponse.Builder response = ChangeResponse.newBuilder();
        plan.changes()
                .forEach(change ->
                        response.addChanges(change(change, change.action(), consequences)));
        return response;
    }

    /** The applied changes, with the differences from the plan. */
    public static ChangeResponse applied(
            Plan plan, Consequences consequences, MetadataOutcome.ChangeSetApplied applied) {
        Map<ObjectRef, PlannedChange> planned = new TreeMap<>();
        plan.changes().forEach(change -> planned.put(change.ref(), change));
        ChangeResponse.Builder response =
                ChangeResponse.newBuilder().setApplied(true).setVersion(applied.version());
        for (AppliedChange change : applied.changes()) {
            PlannedChange details = planned.get(change.ref());
            response.addChanges(
                    details == null
                            ? Change.newBuilder()
                                    .setAction(action(change.action()))
                                    .setObject(ref(change.ref()))
                            : change(details, change.action(), consequences));
        }
        return response.build();
    }

    private static Change.Builder change(
            PlannedChange change, AppliedChange.ChangeAction action, Consequences consequences) {
        Change.Builder wire =
                Change.newBuilder()
                        .setAction(action(action))
                        .setObject(ref(change.ref()))
                        .addAllWarnings(consequences.warnings(change.ref()))
                        .addAllWarnings(DocumentKeyMasker.warnings(change))
                        .setLosesData(!consequences.losses(change).isEmpty())
                        .setLoss(String.join("; ", consequences.losses(change)));
        change.fields()
                .forEach(field ->
                        wire.addFields(
                                FieldChange.newBuilder()
                                        .setField(field.field())
                                        .setFrom(
                                                DocumentKeyMasker.shown(
                                                        change, field.field(), field.from()))
                                        .setTo(
                                                DocumentKeyMasker.shown(
                                                        change, field.field(), field.to()))));
        return wire;
    }

    /** Returns an empty change for each object that has warnings. */
    public static List<Change> warnings(List<Warning> warnings) {
        Map<ObjectRef, Change.Builder> changes = new TreeMap<>();
        for (Warning warning : warnings) {
            changes.computeIfAbsent(
                            warning.object(), object -> Change.newBuilder().setObject(ref(object)))
                    .setAction(action(AppliedChange.ChangeAction.NONE))
                    .addWarnings(warning.text());
        }
        return changes.values().stream().map(Change.Builder::build).toList();
    }

    private static String action(AppliedChange.ChangeAction action) {
        return action.name().toLowerCase(Locale.ROOT);
    }

    public static io.hadron.proto.wire.ObjectRef ref(ObjectRef ref) {
        return io.hadron.proto.wire.ObjectRef.newBuilder()
                .setKind(ref.kind().text())
                .setNamespace(ref.kind() == Kind.NAMESPACE ? "" : ref.namespace())
                .setName(ref.name())
                .build();
    }

    public static List<io.hadron.proto.wire.Problem> problems(List<Problem> problems) {
        return problems.stream()
                .map(problem ->
                        io.hadron.proto.wire.Problem.newBuilder()
                                .setFile(problem.place().file())
                                .setLine(problem.place().line())
                                .setCode(problem.code().name())
                                .setMessage(problem.message())
                                .setAdvice(problem.advice())
                                .addAllMentions(mentions(problem.text()))
                                .setMissingObject(problem.missingObject())
                                .build())
                .toList();
    }

    private static List<Mention> mentions(NamingText text) {
        return text.mentions().stream()
                .map(one ->
                        Mention.newBuilder()
                                .setObject(one.object())
                                .setStart(one.start())
                                .setEnd(one.end())
                                .build())
                .toList();
    }

    /** The failure of a refused change, with all problems. */
    public static RequestFailure rejected(List<Problem> problems) {
        Set<ErrorCode> codes = EnumSet.noneOf(ErrorCode.class);
        problems.forEach(problem -> codes.add(codeOf(problem.code())));
        ErrorCode code = codes.size() == 1 ? codes.iterator().next() : ErrorCode.INVALID_DDL;
        var wire = problems(problems);
        return new RequestFailure(
                Failures.builder(code, Failures.summary(wire)).addAllProblems(wire).build());
    }

    private static ErrorCode codeOf(ProblemCode code) {
        return switch (code) {
            case DATA_LOSS_NOT_ALLOWED, ONLY_COPY -> ErrorCode.DATA_LOSS_NOT_ALLOWED;
            case STALE_REVISION, REVISION_REUSED, OTHER_BRANCH, STATE_CHANGED, REQUEST_ID_REUSED ->
                    ErrorCode.REVISION_CONFLICT;
            case IN_USE,
                    PROTECTED,
                    OLD_NODE,
                    NODE_NOT_DRAINED,
                    RECOVERY_NOT_POSSIBLE,
                    ALREADY_EXISTS,
                    WEAKER_SECURITY ->
                    ErrorCode.IN_USE;
            case UNKNOWN_OBJECT, UNKNOWN_NODE, UNKNOWN_CONTROL_GROUP -> ErrorCode.UNKNOWN_OBJECT;
            case LIMIT_EXCEEDED -> ErrorCode.LIMIT_EXCEEDED;
            case NOT_AVAILABLE_YET -> ErrorCode.NOT_AVAILABLE_YET;
            case INVALID_YAML,
                    TOO_LARGE,
                    UNKNOWN_KIND,
                    UNKNOWN_FIELD,
                    DUPLICATE_FIELD,
                    MISSING_FIELD,
                    INVALID_VALUE,
                    INVALID_NAME,
                    DUPLICATE_OBJECT,
                    UNKNOWN_NAMESPACE,
                    UNKNOWN_STREAM,
                    UNKNOWN_ROLE,
                    UNKNOWN_STAGE,
                    UNKNOWN_OUTPUT,
                    DUPLICATE_STAGE,
                    DUPLICATE_OUTPUT,
                    PIPELINE_CYCLE,
                    ENDLESS_PIPELINE,
                    PARTITIONS_ONLY_GROW,
                    TOO_FEW_NODES,
                    NOT_IN_FILES,
                    FOREIGN_NODE ->
                    ErrorCode.INVALID_DDL;
        };
    }
}
