package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.fields.KindDefinition;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupChoices;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.LevelNeed;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.OnFailure;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.WorkSpec;
import io.hadron.core.model.WorkerLevel;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the feature levels that a document needs. The planner names the field to the user, and the
 * gate keeps the command from older nodes. A single field declares its level with {@code since}.
 * The rules here concern several fields, or the content of one.
 */
public final class DocumentLevels {
    private final DesiredObject wish;
    private final List<LevelNeed> needs = new ArrayList<>();

    private DocumentLevels(DesiredObject wish) {
        this.wish = wish;
    }

    /** Returns the needs above a level. */
    public static List<LevelNeed> above(int level, DesiredObject wish) {
        return new DocumentLevels(wish)
                .collect().stream().filter(need -> need.level() > level).toList();
    }

    private List<LevelNeed> collect() {
        if (MirrorRules.areUsedBy(wish)) {
            add("kind", "mirroring", FeatureLevel.MIRRORS);
        } else if (MirrorRules.followsWorkflow(wish)) {
            add("spec.mirror", "mirror: true", FeatureLevel.SURVIVAL);
        }
        switch (wish.spec()) {
            case StreamSpec stream -> addFromKafka(firstKafkaField(stream));
            case LinkSpec link -> addFromKafka(link.isKafka() ? "spec.url" : "");
            case PipelineSpec pipeline -> add(pipeline);
            case WorkSpec work -> add(work);
            case RoleSpec role -> {
                addKind("a role");
                if (role.namesKinds()) {
                    add("spec.allow", "a pattern with a kind", FeatureLevel.HANDLERS);
                }
                role.rightForWorkers()
                        .ifPresent(verb ->
                                add(
                                        "spec.allow",
                                        "the right " + verb.text(),
                                        FeatureLevel.WORKERS));
            }
            case IssuerSpec issuer -> {
                addKind("an issuer");
                if (IssuerSpec.isKeySet(issuer.keys())) {
                    add("spec.keys", "a key set in the document", FeatureLevel.TEAMS);
                }
            }
            case ScheduleSpec _ -> addKind("a schedule");
            case GroupSpec group -> add(group);
            case NamespaceSpec _ -> {}
        }
        if (!wish.ref().kind().isWork()) {
            KindDefinition.of(wish.ref().kind()).addNeeds(wish.spec(), needs);
        }
        return needs;
    }

    private void add(GroupSpec spec) {
        if (spec.choices().noLetters()) {
            add("spec.deadLetter", "deadLetter: none", FeatureLevel.SAFE_DEFAULTS);
        } else if (!spec.choices().equals(GroupChoices.NONE)) {
            addWrittenDefault();
        }
        if (spec.onFailure() == OnFailure.DEAD_LETTER && spec.deadLetter() == null) {
            add(
                    "spec.onFailure",
                    "onFailure: deadLetter without a stream in spec.deadLetter",
                    FeatureLevel.SAFE_DEFAULTS);
        }
    }

    private void add(PipelineSpec spec) {
        addKind("a pipeline");
        if (spec.hasNewerDedupe()) {
            add(
                    "spec.dedupe",
                    spec.unique() ? "dedupe: 0s" : "dedupe without 'unique: key'",
                    FeatureLevel.SAFE_DEFAULTS);
        } else if (spec.needsChoices()) {
            addWrittenDefault();
        }
        if (spec.needsOutcomes()) {
            String field = WorkflowRules.firstFieldOfOutcomes(spec);
            add(field, field, FeatureLevel.OUTCOMES);
        } else if (spec.isWorkflow()) {
            String field = WorkflowRules.firstField(spec);
            add(field, "a workflow (" + field + ")", FeatureLevel.WORKFLOWS);
        }
    }

    private void add(WorkSpec spec) {
        addKind("this kind");
        if (WorkerLevel.isNeeded(spec)) {
            add("spec", "a setting of this document", FeatureLevel.TEAMS);
        }
        if (!spec.inputTypes().isEmpty()) {
            add("spec.types", "types", FeatureLevel.HANDLERS);
        }
        if (spec.job() != null) {
            add("spec.job", "the sink job", FeatureLevel.TEAMS);
        }
    }

    /** Returns an empty text if there is none. */
    private static String firstKafkaField(StreamSpec stream) {
        if (OffsetRules.copiesTopic(stream)) {
            return "spec.mirror.topic";
        }
        if (stream.isDense()) {
            return "spec.offsets";
        }
        if (stream.timestamps().broker()) {
            return "spec.timestamps";
        }
        if (stream.timestamps().hasLimits()) {
            return "spec.timestampLimits";
        }
        return stream.wasCompacted() ? "spec.wasCompacted" : "";
    }

    /** Stops a sender that has skipped {@link DocumentDefaults}. The planner never skips them. */
    private void addWrittenDefault() {
        add("spec", "a written default", FeatureLevel.SAFE_DEFAULTS);
    }

    private void addFromKafka(String field) {
        if (!field.isEmpty()) {
            add(field, field, FeatureLevel.FROM_KAFKA);
        }
    }

    private void addKind(String subject) {
        add("kind", subject, wish.ref().kind().level());
    }

    private void add(String field, String subject, int level) {
        needs.add(LevelNeed.ofField(field, subject, level));
    }
}
