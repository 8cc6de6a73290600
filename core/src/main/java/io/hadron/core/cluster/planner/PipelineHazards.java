package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.RecordHolders;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.CallSpec;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Problem;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.StreamSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The hazards of pipelines that {@code lint}, {@code plan} and {@code apply} name. Released
 * versions have stored such documents, so these checks are no part of the {@link Planner}: a replay
 * of the controller's log must accept them again.
 *
 * <p>From feature level 20 on, a change that brings a harmful hazard is refused. One that is stored
 * already gets a warning, and so does its copy in a mirror or a restore.
 */
public final class PipelineHazards {
    private final MetadataView state;
    private final boolean hasCluster;
    private final List<DesiredObject> documents = new ArrayList<>();
    private final List<PipelineInfo> untouched = new ArrayList<>();
    private final List<Warning> warnings = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private final CompactedInputs compacted;

    /** The pipelines after the change, without those whose stages do not fit together. */
    private final Map<ObjectRef, PipelineSpec> sound = new TreeMap<>();

    /** Only for the pipelines of the documents. */
    private final Map<ObjectRef, Origin> origins = new TreeMap<>();

    private PipelineHazards(MetadataView state, boolean hasCluster) {
        this.state = state;
        this.hasCluster = hasCluster;
        this.compacted = new CompactedInputs(state, problems, warnings);
    }

    /** Checks documents without a cluster, as if all their objects were new. */
    public static PipelineHazards of(List<DesiredObject> documents) {
        PipelineHazards hazards = new PipelineHazards(MetadataState.genesis(), false);
        for (DesiredObject document : documents) {
            if (document.spec() instanceof PipelineSpec) {
                hazards.documents.add(document);
            } else if (document.spec() instanceof StreamSpec stream) {
                hazards.compacted.planned(document.ref(), stream, document.origin());
            }
        }
        hazards.check();
        hazards.checkCalls();
        return hazards;
    }

    /** With a cluster, the planner does this. */
    private void checkCalls() {
        Map<ObjectRef, PipelineSpec> specs = new TreeMap<>();
        documents.forEach(document -> specs.put(document.ref(), (PipelineSpec) document.spec()));
        new CallRules(
                        specs,
                        compacted::after,
                        (ref, field) -> origins.getOrDefault(ref, Origin.NONE).of("spec." + field),
                        problems)
                .check();
    }

    static PipelineHazards of(MetadataView state, Plan plan) {
        PipelineHazards hazards = new PipelineHazards(state, true);
        Set<ObjectRef> planned = new TreeSet<>();
        for (PlannedChange change : plan.changes()) {
            planned.add(change.ref());
            if (change.target() instanceof Target(var labels, PipelineSpec spec)) {
                hazards.documents.add(
                        new DesiredObject(change.ref().qualified(), labels, spec, change.origin()));
            } else if (change.spec() instanceof StreamSpec stream) {
                hazards.compacted.planned(change.ref(), stream, change.origin());
            }
        }
        state.pipelines().stream()
                .filter(pipeline -> !planned.contains(pipeline.ref()))
                .forEach(hazards.untouched::add);
        hazards.check();
        return hazards;
    }

    public List<Warning> warnings() {
        return List.copyOf(warnings);
    }

    /** Returns the reasons to refuse the documents. */
    public List<Problem> problems() {
        return List.copyOf(problems);
    }

    private void check() {
        for (PipelineInfo pipeline : untouched) {
            compacted.checkUntouched(pipeline);
            sound.put(pipeline.ref(), pipeline.spec());
        }
        for (DesiredObject pipeline : documents) {
            PipelineSpec spec = (PipelineSpec) pipeline.spec();
            origins.put(pipeline.ref(), pipeline.origin());
            compacted.check(pipeline, spec);
            if (StageRules.problems(pipeline, spec).isEmpty()) {
                sound.put(pipeline.ref(), spec);
                checkStages(pipeline, spec);
                checkRetention(pipeline, spec);
            }
        }
        Set<ObjectRef> refused = new TreeSet<>();
        sound.forEach((caller, spec) -> {
            for (ObjectName name : spec.callees()) {
                checkUndoes(caller, spec, CallRules.callee(caller, name), refused);
            }
        });
    }

    private void checkStages(DesiredObject pipeline, PipelineSpec spec) {
        List<Warning> found = ofStages(pipeline, spec);
        PipelineInfo now = state.pipeline(pipeline.name());
        List<String> known =
                now == null || found.stream().noneMatch(Warning::harmful)
                        ? List.of()
                        : ofStages(pipeline, now.spec()).stream()
                                .filter(Warning::harmful)
                                .map(Warning::message)
                                .toList();
        for (Warning hazard : found) {
            if (hazard.harmful()
                    && !known.contains(hazard.message())
                    && mayRefuse(pipeline.ref(), spec)) {
                problems.add(hazard.refusal());
            } else {
                warnings.add(hazard);
            }
        }
    }

    private static List<Warning> ofStages(DesiredObject pipeline, PipelineSpec spec) {
        List<Warning> found = new ArrayList<>(CompensationWarnings.of(pipeline, spec));
        found.addAll(LoopWarnings.of(pipeline, spec));
        return found;
    }

    private void checkRetention(DesiredObject pipeline, PipelineSpec spec) {
        Duration early = spec.events().earlyEvents();
        StreamSpec input = input(pipeline.ref(), spec);
        Duration kept =
                input == null || RecordHolders.isOn(level(), input.retention())
                        ? null
                        : input.retention().time();
        if (early != null && kept != null && kept.compareTo(early) < 0) {
            warnings.add(
                    new Warning(
                            pipeline.ref(),
                            pipeline.origin().of("spec.earlyEvents"),
                            "early events wait in the input, whose retention deletes them sooner",
                            "raise the input's retention.time, or shorten earlyEvents"));
        }
    }

    private int level() {
        return hasCluster ? state.featureLevel() : FeatureLevel.NEWEST;
    }

    /**
     * @param refused the children that have their problems already, from another caller
     */
    private void checkUndoes(
            ObjectRef caller, PipelineSpec spec, ObjectRef callee, Set<ObjectRef> refused) {
        PipelineSpec child = sound.get(callee);
        Origin own = origins.get(callee);
        Origin shown = own != null ? own : origins.get(caller);
        if (child == null || shown == null || (own != null && refused.contains(callee))) {
            return;
        }
        List<String> known = storedWithoutUndoes(caller, callee);
        for (String stage : CallRules.withoutUndoes(child)) {
            String field =
                    own != null
                            ? StageRules.path(child.stageIndex(stage)) + ".name"
                            : callOf(spec, callee);
            Warning hazard =
                    new Warning(
                            own != null ? callee : caller,
                            shown.of(field),
                            "the compensation %s of %s lacks 'undoes', so a retry of the call in %s could repeat work or skip it"
                                    .formatted(stage, callee.name(), caller.name()),
                            "name the stages that %s undoes in its 'undoes'; %s"
                                    .formatted(stage, CallRules.UNDOES_NOTHING),
                            true);
            if (!known.contains(stage) && mayRefuse(caller, spec) && mayRefuse(callee, child)) {
                problems.add(hazard.refusal());
                refused.add(callee);
            } else {
                warnings.add(hazard);
            }
        }
    }

    private List<String> storedWithoutUndoes(ObjectRef caller, ObjectRef callee) {
        PipelineInfo calling = state.pipeline(caller.qualified());
        PipelineInfo child = state.pipeline(callee.qualified());
        return calling != null
                        && child != null
                        && calling.spec().callees().contains(child.name().name())
                ? CallRules.withoutUndoes(child.spec())
                : List.of();
    }

    /** Returns the path of the first call of a pipeline. */
    private static String callOf(PipelineSpec caller, ObjectRef callee) {
        int stage = 0;
        while (!(caller.stages().get(stage).call() instanceof CallSpec(ObjectName called, _)
                && called.value().equals(callee.name()))) {
            stage++;
        }
        return StageRules.path(stage) + ".call";
    }

    /** A large restore checks its pipelines before their inputs exist. */
    private boolean mayRefuse(ObjectRef pipeline, PipelineSpec spec) {
        StreamSpec input = input(pipeline, spec);
        if (spec.mirror() || (input != null && input.mirror() instanceof MirrorSpec.Restored)) {
            return false;
        }
        return level() >= FeatureLevel.SAFE_DEFAULTS && (input != null || !hasCluster);
    }

    private @Nullable StreamSpec input(ObjectRef pipeline, PipelineSpec spec) {
        return compacted.after(pipeline.qualified().sibling(spec.input()));
    }
}
