package io.hadron.core.model;

import java.util.ArrayList;
import java.util.List;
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
        boolean mirror)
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

    /** A local pipeline. */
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
                false);
    }

    public PipelineSpec withMirror(boolean follows) {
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
                follows);
    }

    /** Tells whether the pipeline needs {@link FeatureLevel#WORKFLOWS}. */
    public boolean isWorkflow() {
        return unique || needsOutcomes() || !stages.stream().allMatch(StageSpec::isPlain);
    }

    /** Tells whether the pipeline needs {@link FeatureLevel#OUTCOMES}. */
    public boolean needsOutcomes() {
        return !events.equals(EventRules.NONE)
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
        for (int i = 0; i < stages.size(); i++) {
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

    /** Leaves out an absent mirror, so that older builds compute the same fingerprint. */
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
                + (mirror ? ", mirror" : "");
    }
}
