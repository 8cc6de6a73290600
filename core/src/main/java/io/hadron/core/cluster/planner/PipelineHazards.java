package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Problem;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StreamSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The hazards of pipelines that {@code lint}, {@code plan} and {@code apply} name. Released
 * versions have stored such documents, so these checks are no part of the {@link Planner}: a replay
 * of the controller's log must accept them again.
 */
public final class PipelineHazards {
    private final List<DesiredObject> documents = new ArrayList<>();
    private final List<PipelineInfo> untouched = new ArrayList<>();
    private final List<Warning> warnings = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private final CompactedInputs compacted;

    private PipelineHazards(MetadataView state) {
        compacted = new CompactedInputs(state, problems, warnings);
    }

    /** Checks documents without a cluster, as if all their objects were new. */
    public static PipelineHazards of(List<DesiredObject> documents) {
        PipelineHazards hazards = new PipelineHazards(MetadataState.genesis());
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
        Map<ObjectRef, Origin> origins = new TreeMap<>();
        for (DesiredObject document : documents) {
            specs.put(document.ref(), (PipelineSpec) document.spec());
            origins.put(document.ref(), document.origin());
        }
        new CallRules(
                        specs,
                        compacted::after,
                        (ref, field) -> origins.getOrDefault(ref, Origin.NONE).of("spec." + field),
                        problems)
                .check();
    }

    static PipelineHazards of(MetadataView state, Plan plan) {
        PipelineHazards hazards = new PipelineHazards(state);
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
        untouched.forEach(compacted::checkUntouched);
        Map<QualifiedName, ObjectRef> keyed = new TreeMap<>();
        Map<QualifiedName, ObjectRef> writers = new TreeMap<>();
        documents.forEach(
                pipeline -> noteKeyed(keyed, pipeline.ref(), (PipelineSpec) pipeline.spec()));
        for (PipelineInfo pipeline : untouched) {
            noteKeyed(keyed, pipeline.ref(), pipeline.spec());
            pipeline.spec().stages().stream()
                    .flatMap(stage -> stage.streams().stream())
                    .forEach(stream -> writers.putIfAbsent(stream, pipeline.ref()));
        }
        Set<QualifiedName> called = new TreeSet<>();
        documents.forEach(
                caller -> noteCallees(called, caller.name(), (PipelineSpec) caller.spec()));
        untouched.forEach(caller -> noteCallees(called, caller.name(), caller.spec()));
        for (DesiredObject pipeline : documents) {
            PipelineSpec spec = (PipelineSpec) pipeline.spec();
            compacted.check(pipeline, spec);
            if (StageRules.problems(pipeline, spec).isEmpty()) {
                warnings.addAll(CompensationWarnings.of(pipeline, spec));
                warnings.addAll(LoopWarnings.of(pipeline, spec));
                if (called.contains(pipeline.name())) {
                    warnings.addAll(LoopWarnings.ofChild(pipeline, spec));
                }
                checkOutputs(pipeline, spec, keyed);
                checkInput(pipeline, spec, writers);
                checkRetention(pipeline, spec);
            }
        }
    }

    private static void noteCallees(
            Set<QualifiedName> called, QualifiedName caller, PipelineSpec spec) {
        spec.callees().forEach(callee -> called.add(caller.sibling(callee)));
    }

    private static void noteKeyed(
            Map<QualifiedName, ObjectRef> keyed, ObjectRef ref, PipelineSpec spec) {
        if (spec.findsByKey()) {
            keyed.putIfAbsent(ref.qualified().sibling(spec.input()), ref);
        }
    }

    private void checkOutputs(
            DesiredObject pipeline, PipelineSpec spec, Map<QualifiedName, ObjectRef> keyed) {
        List<StageSpec> stages = spec.stages();
        for (int i = 0; i < stages.size(); i++) {
            for (StageSpec.Output output : stages.get(i).outputs()) {
                ObjectRef reader = output.stream() == null ? null : keyed.get(output.stream());
                if (reader != null) {
                    warnOfKey(
                            pipeline,
                            StageRules.path(i) + ".outputs",
                            "%s.%s goes to the input of %s, which finds instances by key"
                                    .formatted(stages.get(i).name(), output.name(), reader));
                }
            }
        }
    }

    private void checkInput(
            DesiredObject pipeline, PipelineSpec spec, Map<QualifiedName, ObjectRef> writers) {
        ObjectRef writer = writers.get(pipeline.name().sibling(spec.input()));
        if (writer != null && spec.findsByKey()) {
            warnOfKey(
                    pipeline,
                    "spec.input",
                    "it finds instances by key, and " + writer + " writes outputs to its input");
        }
    }

    private void checkRetention(DesiredObject pipeline, PipelineSpec spec) {
        Duration early = spec.events().earlyEvents();
        StreamSpec input = compacted.after(pipeline.name().sibling(spec.input()));
        Duration kept = input == null ? null : input.retention().time();
        if (early != null && kept != null && kept.compareTo(early) < 0) {
            warnings.add(
                    new Warning(
                            pipeline.ref(),
                            pipeline.origin().of("spec.earlyEvents"),
                            "early events wait in the input, whose retention deletes them sooner",
                            "raise the input's retention.time, or shorten earlyEvents"));
        }
    }

    private void warnOfKey(DesiredObject pipeline, String path, String fact) {
        warnings.add(
                new Warning(
                        pipeline.ref(),
                        pipeline.origin().of(path),
                        fact + ", but an output does not inherit the key of its instance",
                        "let the handler set the key of the output"));
    }
}
