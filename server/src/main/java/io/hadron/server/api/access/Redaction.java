package io.hadron.server.api.access;

import io.hadron.control.session.Failures;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NamingText;
import io.hadron.core.model.NamingText.Mention;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject;
import io.hadron.ddl.AddressKeys;
import io.hadron.ddl.DdlRenderer;
import io.hadron.proto.wire.Change;
import io.hadron.proto.wire.ChangeResponse;
import io.hadron.proto.wire.DescribeResponse;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.GroupInfo;
import io.hadron.proto.wire.GroupListResponse;
import io.hadron.proto.wire.GroupPartition;
import io.hadron.proto.wire.InstanceRow;
import io.hadron.proto.wire.InstanceValue;
import io.hadron.proto.wire.InstancesResponse;
import io.hadron.proto.wire.PipelineFigures;
import io.hadron.proto.wire.Problem;
import io.hadron.proto.wire.TrimResponse;
import io.hadron.proto.wire.TxInfo;
import java.util.List;

/** Removes from an answer the names and the contents that its caller may not see. */
public record Redaction(Guard guard) {

    private static final String HIDDEN = "(needs the right consume)";

    /** The result of a trim. Only a redaction turns it into an answer. */
    public record Trimmed(long firstOffset, List<NamingText> warnings) {}

    public ChangeResponse of(ChangeResponse response) {
        ChangeResponse.Builder shown = response.toBuilder();
        shown.getProblemsBuilderList().forEach(this::redact);
        for (Change.Builder change : shown.getChangesBuilderList()) {
            List<String> warnings =
                    change.getWarningsList().stream()
                            .map(NamingText::of)
                            .map(names()::shown)
                            .toList();
            change.clearWarnings().addAllWarnings(warnings);
        }
        return shown.build();
    }

    /** Redacts the failure of a change. Its message repeats its first problem. */
    public Failure of(Failure failure) {
        if (failure.getProblemsCount() == 0) {
            return failure;
        }
        Failure.Builder shown = failure.toBuilder();
        shown.getProblemsBuilderList().forEach(this::redact);
        return shown.setMessage(Failures.summary(shown.getProblemsList())).build();
    }

    public TrimResponse of(Trimmed trimmed) {
        return TrimResponse.newBuilder()
                .setLowMark(trimmed.firstOffset())
                .addAllWarnings(trimmed.warnings().stream().map(names()::shown).toList())
                .build();
    }

    public GroupListResponse of(GroupListResponse response) {
        GroupListResponse.Builder shown = response.toBuilder();
        shown.getGroupsBuilderList().forEach(this::redact);
        return shown.build();
    }

    public DescribeResponse of(DescribeResponse response) {
        DescribeResponse.Builder shown = response.toBuilder();
        var named = response.getObject().getRef();
        Kind.of(named.getKind())
                .filter(Kind::isWork)
                .ifPresent(kind -> {
                    SchemaObject now =
                            guard.view()
                                    .object(
                                            new ObjectRef(
                                                    kind, named.getNamespace(), named.getName()));
                    shown.getObjectBuilder().setYaml(now == null ? "" : DdlRenderer.yaml(of(now)));
                });
        if (shown.hasGroup()) {
            redact(shown.getGroupBuilder());
        }
        return shown.build();
    }

    /**
     * Hides the keys in the addresses of a document from all but its authors, its workers and
     * backups.
     */
    public SchemaObject of(SchemaObject object) {
        if (!(object instanceof SchemaObject.WorkInfo work)) {
            return object;
        }
        ObjectRef ref = work.ref();
        Target target = Target.of(ref);
        if (guard.allows(Right.WORK, target)
                || guard.allows(Right.toChange(ref.kind()), target)
                || (guard.allows(Right.CLUSTER_OPERATE, Target.CLUSTER)
                        && guard.refusal(OwnedNeeds.ofAllRecords(ref)) == null)) {
            return work;
        }
        return new SchemaObject.WorkInfo(work.meta(), work.name(), AddressKeys.hide(work.spec()));
    }

    public PipelineFigures of(PipelineFigures figures, long controlGroup) {
        if (showsContents(controlGroup)) {
            return figures;
        }
        PipelineFigures.Builder shown = figures.toBuilder();
        shown.getStraysBuilderList().forEach(stray -> stray.clearKey().clearType().clearProducer());
        return shown.build();
    }

    public InstancesResponse of(InstancesResponse response, long controlGroup) {
        boolean input = showsContents(controlGroup);
        InstancesResponse.Builder shown = response.toBuilder();
        for (InstanceValue.Builder value : shown.getValuesBuilderList()) {
            String stream = value.getStream();
            if (stream.isEmpty()
                    ? !input
                    : guard.refusal(Needs.stream(Right.CONSUME, stream)) != null) {
                value.clearRecord()
                        .clearBytes()
                        .setMissing(
                                "it needs the right consume on "
                                        + (stream.isEmpty() ? "the pipeline's input" : stream));
            }
        }
        if (input) {
            return shown.build();
        }
        for (InstanceRow.Builder row : shown.getInstancesBuilderList()) {
            row.clearKey().clearType().clearEventId();
            row.getNotesBuilderList().stream()
                    .filter(note -> !note.getText().isEmpty())
                    .forEach(note -> note.setText(HIDDEN));
        }
        return shown.build();
    }

    /** Keeps the outcome, and the offsets that a client needs after it has lost an answer. */
    public TxInfo of(TxInfo info) {
        if (guard.allows(Right.CLUSTER_VIEW, Target.CLUSTER)) {
            return info;
        }
        TxInfo.Builder shown = TxInfo.newBuilder().setId(info.getId()).setState(info.getState());
        info.getPartsList().stream()
                .filter(part -> guard.refusal(Needs.partition(Right.VIEW, part.getGroup())) == null)
                .forEach(shown::addParts);
        return shown.build();
    }

    public boolean showsContents(long controlGroup) {
        return guard.refusal(Needs.partition(Right.CONSUME, controlGroup)) == null;
    }

    private void redact(GroupInfo.Builder group) {
        if (!guard.allows(
                Right.CONSUME,
                new Target.Named(Kind.STREAM, group.getNamespace(), group.getStream()))) {
            for (GroupPartition.Builder partition : group.getPartitionsBuilderList()) {
                partition.getBlockedKeysBuilderList().forEach(key -> key.setKey(HIDDEN));
            }
        }
    }

    private void redact(Problem.Builder problem) {
        boolean ring = problem.getCode().equals(ProblemCode.ENDLESS_PIPELINE.name());
        List<Mention> mentions =
                ring && problem.getMentionsCount() == 0
                        ? UnmarkedNames.ofRing(problem.getMessage())
                        : problem.getMentionsList().stream()
                                .map(one ->
                                        new Mention(one.getObject(), one.getStart(), one.getEnd()))
                                .toList();
        NamingText text = new NamingText(problem.getMessage(), mentions);
        if (!ring && names().hidesAny(text)) {
            problem.setAdvice("ask an administrator, who can see that object");
        }
        problem.setMessage(names().shown(text)).clearMentions();
    }

    private NameFilter names() {
        return new NameFilter(guard);
    }
}
