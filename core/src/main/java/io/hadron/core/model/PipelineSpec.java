package io.hadron.core.model;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The specification of a pipeline, with all defaults filled in.
 *
 * @param input the stream whose events start instances, in the same namespace
 * @param triggers patterns of event types; empty = every record starts an instance
 * @param maxParallel running instances for each partition of the input
 * @param start position at which a new pipeline begins; ignored for an existing one
 * @param history ended instances that are kept for each partition
 * @param deadLetter stream in the same namespace that gets the events of instances that are given
 *     up; null = they are parked
 * @param unique an event whose key has an open instance starts none
 * @param tenants null = instances run in the order of their events
 * @param mirror whether the pipeline runs nothing, and follows the state of its namesake at the
 *     source of its input. Only the cluster controller stores it
 */
public record PipelineSpec(
        ObjectName input,
        List<String> triggers,
        int maxParallel,
        Ordering ordering,
        StartPosition start,
        int history,
        @Nullable ObjectName deadLetter,
        List<StageSpec> stages,
        boolean unique,
        EventRules events,
        EndRules end,
        @Nullable TenantSpec tenants,
        boolean mirror,
        PipelineChoices choices)
        implements Spec {
    public static final int MAX_STAGES = 100;
    public static final int MAX_EVENT_WAITS = 16;
    public static final int MAX_TRIGGERS = 100;
    public static final int MAX_PARALLEL = 1_000_000;
    public static final int DEFAULT_PARALLEL = 1_000;
    public static final int MAX_HISTORY = 100_000;
    public static final int DEFAULT_HISTORY = 10_000;

    public PipelineSpec {
        triggers = List.copyOf(triggers);
        stages = List.copyOf(stages);
        Range.check("maxParallel", maxParallel, 1, MAX_PARALLEL);
        Range.check("history", history, 0, MAX_HISTORY);
    }

    /** A local pipeline without {@link EndRules} and tenants. */
    public PipelineSpec(
            ObjectName input,
            List<String> triggers,
            int maxParallel,
            Ordering ordering,
            StartPosition start,
            int history,
            @Nullable ObjectName deadLetter,
            List<StageSpec> stages,
            boolean unique,
            EventRules events) {
        this(
                input,
                triggers,
                maxParallel,
                ordering,
                start,
                history,
                deadLetter,
                stages,
                unique,
                events,
                EndRules.NONE,
                null,
                false,
                PipelineChoices.NONE);
    }

    public PipelineSpec withMirror(boolean follows) {
        return with(end, tenants, follows);
    }

    public PipelineSpec with(EndRules end, @Nullable TenantSpec tenants, boolean mirror) {
        return new PipelineSpec(
                input,
                triggers,
                maxParallel,
                ordering,
                start,
                history,
                deadLetter,
                stages,
                unique,
                events,
                end,
                tenants,
                mirror,
                choices);
    }

    /** Returns a copy with other values for the fields whose defaults depend on the cluster. */
    public PipelineSpec with(
            Ordering ordering,
            StartPosition start,
            List<StageSpec> stages,
            PipelineChoices choices) {
        return new PipelineSpec(
                input,
                triggers,
                maxParallel,
                ordering,
                start,
                history,
                deadLetter,
                stages,
                unique,
                events,
                end,
                tenants,
                mirror,
                choices);
    }

    /** Tells whether only {@link FeatureLevel#SAFE_DEFAULTS} can store the pipeline. */
    public boolean needsChoices() {
        return !choices.equals(PipelineChoices.NONE)
                || hasNewerDedupe()
                || stages.stream().anyMatch(stage -> stage.onUnknown() == OnUnknown.FAIL);
    }

    /** Tells whether {@code dedupe} is zero, or stands without {@code unique}. */
    public boolean hasNewerDedupe() {
        Duration dedupe = events.dedupe();
        return dedupe != null && (dedupe.isZero() || !unique);
    }

    /** Tells whether the pipeline needs {@link FeatureLevel#WORKFLOWS}. */
    public boolean isWorkflow() {
        return unique
                || needsOutcomes()
                || tenants != null
                || !end.returns().isEmpty()
                || end.events() != null
                || end.timeout() != null
                || !stages.stream().allMatch(StageSpec::isPlain);
    }

    /** Tells whether the pipeline has loops, calls, limits, tenants or {@link EndRules}. */
    public boolean needsLoops() {
        return tenants != null
                || !end.equals(EndRules.NONE)
                || stages.stream().anyMatch(StageSpec::needsLoops);
    }

    /** Returns the pipelines that its stages call. */
    public List<ObjectName> callees() {
        return stages.stream()
                .map(StageSpec::call)
                .filter(Objects::nonNull)
                .map(CallSpec::pipeline)
                .distinct()
                .toList();
    }

    /** Tells whether an output is the {@code with} of a loop. */
    public boolean startsRound(StageSpec.Dependency output) {
        int stage = stageIndex(output.stage());
        RepeatSpec repeat = stage < 0 ? null : stages.get(stage).repeat();
        return repeat != null && repeat.with().equals(output.output());
    }

    /**
     * Returns the stages that come directly before a stage. The output of an earlier round orders
     * nothing.
     */
    public List<String> predecessors(StageSpec stage) {
        return stage.predecessors(this::startsRound);
    }

    /** Returns the positions of all stages before a stage. Unknown names and cycles do no harm. */
    public BitSet past(int stage) {
        BitSet past = new BitSet();
        for (Deque<Integer> open = new ArrayDeque<>(List.of(stage)); !open.isEmpty(); ) {
            for (String name : predecessors(stages.get(open.remove()))) {
                int earlier = stageIndex(name);
                if (earlier >= 0 && !past.get(earlier)) {
                    past.set(earlier);
                    open.add(earlier);
                }
            }
        }
        return past;
    }

    /** Tells whether the pipeline needs {@link FeatureLevel#OUTCOMES}. */
    public boolean needsOutcomes() {
        // A dedupe alone must not turn a plain pipeline into a workflow.
        return (unique && events.dedupe() != null)
                || !events.cancelOn().isEmpty()
                || events.earlyEvents() != null
                || stages.stream().anyMatch(StageSpec::needsOutcomes);
    }

    /**
     * Tells whether the pipeline finds instances by key, so that keys must keep their partitions.
     */
    public boolean findsByKey() {
        return unique
                || !events.cancelOn().isEmpty()
                || stages.stream().anyMatch(StageSpec::awaitsEvent);
    }

    /** Returns the position of a stage, or -1. */
    public int stageIndex(String name) {
        for (int i = 0; i < stages.size(); i++) {
            if (stages.get(i).name().equals(name)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns all streams that the pipeline of this name writes to. */
    public SortedSet<QualifiedName> targets(QualifiedName pipeline) {
        SortedSet<QualifiedName> targets = new TreeSet<>();
        stages.forEach(stage -> targets.addAll(stage.streams()));
        if (deadLetter != null) {
            targets.add(pipeline.sibling(deadLetter));
        }
        if (end.events() != null) {
            targets.add(pipeline.sibling(end.events().stream()));
        }
        if (!callees().isEmpty()) {
            targets.add(pipeline.sibling(input)); // the answers of its children
        }
        return targets;
    }

    @Override
    public Kind kind() {
        return Kind.PIPELINE;
    }

    @Override
    public boolean follows() {
        return mirror;
    }

    @Override
    public List<SpecReference> references(ObjectRef self) {
        List<SpecReference> all = new ArrayList<>();
        all.add(SpecReference.reads("input", self, input));
        if (deadLetter != null) {
            all.add(SpecReference.writes("deadLetter", self, deadLetter));
        }
        if (end.events() != null) {
            all.add(SpecReference.writes("events.stream", self, end.events().stream()));
        }
        for (int i = 0; i < stages.size(); i++) {
            CallSpec call = stages.get(i).call();
            if (call != null) {
                all.add(
                        SpecReference.needs(
                                "stages[" + i + "].call",
                                ObjectRef.of(
                                        Kind.PIPELINE, self.qualified().sibling(call.pipeline()))));
            }
            List<StageSpec.Output> outputs = stages.get(i).outputs();
            for (int j = 0; j < outputs.size(); j++) {
                QualifiedName stream = outputs.get(j).stream();
                if (stream != null) {
                    all.add(SpecReference.writes("stages[" + i + "].outputs[" + j + "]", stream));
                }
            }
        }
        return all;
    }

    /**
     * Leaves out newer fields with their defaults, so that older builds compute the same
     * fingerprint.
     */
    @Override
    public String fingerprint() {
        return ", spec=PipelineSpec[input=%s, triggers=%s, maxParallel=%s, ordering=%s, start=%s"
                        .formatted(input, triggers, maxParallel, ordering, start)
                + ", history=%s, deadLetter=%s, stages=%s, unique=%s, events=%s]"
                        .formatted(
                                history,
                                deadLetter,
                                stages.stream().map(StageSpec::fingerprint).toList(),
                                unique,
                                events)
                + (needsLoops() ? ", " + end + ", " + tenants : "")
                + (choices.equals(PipelineChoices.NONE) ? "" : ", " + choices)
                + (mirror ? ", mirror" : "");
    }
}
