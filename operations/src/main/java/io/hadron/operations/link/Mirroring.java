package io.hadron.operations.link;

import io.hadron.client.admin.Change;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.LeftoverPolicy;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.ClientTools;
import io.hadron.core.fields.LinkFields;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.Names;
import io.hadron.operations.Call;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.FailureKind;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.schema.ChangeOperations;
import io.hadron.operations.schema.ChangeReport;
import io.hadron.operations.schema.ObjectOperations;
import io.hadron.operations.tier.TierSetup;
import io.hadron.proto.FailureCause;
import java.util.List;
import java.util.function.Consumer;

/** {@code hadron link mirror}. */
public final class Mirroring {
    /**
     * The arguments.
     *
     * @param namespace of patterns that name none
     * @param recordsOnly whether to leave out the groups, pipelines, schedules and connectors
     * @param allowDataLoss whether mirrors and following objects may replace local objects
     */
    public record Order(
            String link,
            List<String> patterns,
            String namespace,
            boolean recordsOnly,
            boolean allowDataLoss,
            boolean takeOver) {}

    static final String WITHOUT_ORIGINS =
            "below feature level "
                    + FeatureLevel.SURVIVAL
                    + ", so copied records get other idempotency keys than at the source; hadron cluster upgrade mends that for later records";

    private Mirroring() {}

    /** Returns the documents as YAML. */
    public static Report<String> documents(Call call, Order order) {
        MirrorDraft draft = draft(call, order);
        return Report.of(draft.yaml(), draft.notes());
    }

    private static MirrorDraft draft(Call call, Order order) {
        List<StreamPattern> patterns = patterns(order, order.namespace());
        return leadsToKafka(call, order.link())
                ? ofKafka(call, order)
                : ofHadron(call, order, patterns);
    }

    private static List<StreamPattern> patterns(Order order, String namespace) {
        return order.patterns().stream().map(text -> StreamPattern.parse(text, namespace)).toList();
    }

    private static MirrorDraft ofKafka(Call call, Order order) {
        call.say("Asking " + order.link() + " for its topics.");
        MirrorDraft draft =
                new KafkaDocuments(
                                order,
                                ClientTools.of(call.admin()).links(),
                                call.admin().get("Namespace,Stream", "", ""))
                        .draft(patterns(order, ""));
        if (draft.yaml().isEmpty()) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    "nothing to mirror. " + String.join("\n", draft.notes()),
                    "name other topics, or mend the listed causes");
        }
        return draft;
    }

    private static MirrorDraft ofHadron(Call call, Order order, List<StreamPattern> patterns) {
        call.say("Asking " + order.link() + " for its streams.");
        ClusterStatus cluster = call.admin().status();
        boolean survives = cluster.featureLevel() >= FeatureLevel.SURVIVAL;
        MirrorDocuments documents =
                new MirrorDocuments(
                        order,
                        ClientTools.of(call.admin()).links().source(order.link(), List.of()),
                        call.admin().get("Namespace," + ChosenMirrors.KINDS, "", ""),
                        cluster.featureLevel(),
                        TierSetup.isComplete(cluster));
        patterns.forEach(documents::add);
        // An older copier reports a group that the source lacks.
        if (survives) {
            documents.addRedriveMarks();
        }
        Report<String> yaml =
                documents
                        .yaml()
                        .withNoteIf(!survives, "This cluster is " + WITHOUT_ORIGINS + ".")
                        .withNoteIf(
                                order.recordsOnly()
                                        && cluster.featureLevel() < FeatureLevel.SAFE_DEFAULTS,
                                "This cluster cannot store --records-only yet: repeat the command after hadron cluster upgrade.");
        if (yaml.json().isEmpty()) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    "nothing to mirror. " + yaml.notes().getFirst(),
                    "check that the command runs on the right cluster");
        }
        return new MirrorDraft(yaml.json(), yaml.notes(), List.of());
    }

    /**
     * Applies the documents, all or none.
     *
     * @param confirm gets the losses, if there are any, and throws to prevent them
     */
    public static Report<MirrorResult> apply(
            Call call, Order order, boolean dryRun, Consumer<List<String>> confirm) {
        MirrorDraft draft = draft(call, order);
        ChangeSet changes = ChangeSet.generated(draft.yaml()).withTakeOver(order.takeOver());
        List<Change> losing =
                call.admin().plan(changes).changes().stream().filter(Change::losesData).toList();
        List<String> losers = losing.stream().map(change -> change.object().toString()).toList();
        boolean refused = !losers.isEmpty() && !order.allowDataLoss();
        // One conflict must not hide the other omissions from a dry run.
        if (refused && (!dryRun || draft.omissions().isEmpty())) {
            throw refusal(losing);
        }
        if (!losers.isEmpty() && !dryRun) {
            confirm.accept(
                    losing.stream().map(change -> change.object() + ": " + change.loss()).toList());
        }
        changes = changes.withAllowDataLoss(losers);
        Report<ChangeReport> report =
                dryRun
                        ? ChangeOperations.plan(call, changes, LeftoverPolicy.REFUSE)
                        : ChangeOperations.apply(call, changes, LeftoverPolicy.REFUSE);
        MirrorResult result = new MirrorResult(report.json(), draft.warnings(), draft.omissions());
        Report<MirrorResult> whole =
                new Report<>(result, report.notes(), report.shortfall(), report.failure())
                        .withNoteIf(!draft.notes().isEmpty(), String.join("\n", draft.notes()));
        return refused ? whole.withFailure(refusal(losing)) : whole;
    }

    private static OperationFailure refusal(List<Change> losing) {
        return new OperationFailure(
                        FailureKind.CONFLICT,
                        losing.getFirst().object()
                                + (losing.size() == 1
                                        ? ""
                                        : " and " + (losing.size() - 1) + " more")
                                + " would be replaced: "
                                + losing.getFirst().loss(),
                        "narrow the patterns, mirror only the records, or see all losses with --allow-data-loss --dry-run")
                .because(FailureCause.MIRROR_LOSSES, "");
    }

    /** Fails if the link does not exist. */
    static boolean leadsToKafka(Call call, String link) {
        ObjectNames.check("link", link, Names.objectProblem(link));
        ObjectInfo stored =
                ObjectOperations.get(call, List.of(new ObjectRef("Link", "", link))).getFirst();
        return LinkSpec.leadsToKafka(DocumentViews.of(stored).spec().text(LinkFields.URL));
    }
}
