package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StreamSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps waits and {@code cancelOn} away from compacted inputs. A pipeline that has both already, or
 * that a restore or a link brings, gets a warning instead.
 */
final class CompactedInputs {
    private static final String HARM =
            "the events of an instance share its key, so a later one can replace one that is still unread";
    private static final String ADVICE = "give the pipeline an input without key compaction";

    private record Planned(StreamSpec spec, Origin origin) {}

    private final MetadataView state;
    private final List<Problem> problems;
    private final List<Warning> warnings;
    private final Map<QualifiedName, Planned> streams = new TreeMap<>();

    CompactedInputs(MetadataView state, List<Problem> problems, List<Warning> warnings) {
        this.state = state;
        this.problems = problems;
        this.warnings = warnings;
    }

    /** Notes a stream of the change set. Call it before the checks. */
    void planned(ObjectRef stream, StreamSpec spec, Origin origin) {
        streams.put(stream.qualified(), new Planned(spec, origin));
    }

    void check(DesiredObject pipeline, PipelineSpec spec) {
        QualifiedName input = pipeline.name().sibling(spec.input());
        StreamSpec stream = after(input);
        Map<String, String> waits = waits(spec);
        if (stream == null || !stream.retention().compact()) {
            return;
        }
        if (waits.isEmpty()) {
            warnOfTriggers(pipeline, spec, input);
            return;
        }
        String first = waits.values().iterator().next();
        if (state.object(pipeline.ref()) instanceof PipelineInfo now
                && now.spec().input().equals(spec.input())) {
            waits.keySet().removeAll(waits(now.spec()).keySet());
        }
        String message = "it waits for events of the compacted stream " + input + ": " + HARM;
        if (!waits.isEmpty()
                && !spec.mirror()
                && !(stream.mirror() instanceof MirrorSpec.Restored)) {
            problems.add(
                    new Problem(
                            ProblemCode.INVALID_VALUE,
                            pipeline.origin().of(waits.values().iterator().next()),
                            pipeline.ref() + ": " + message,
                            ADVICE));
        } else if (becomesCompacted(input)) {
            refuseCompaction(input, pipeline.ref());
        } else {
            warnings.add(new Warning(pipeline.ref(), pipeline.origin().of(first), message, ADVICE));
        }
    }

    private void warnOfTriggers(DesiredObject pipeline, PipelineSpec spec, QualifiedName input) {
        if (!spec.triggers().isEmpty()) {
            warnings.add(
                    new Warning(
                            pipeline.ref(),
                            pipeline.origin().of("spec.triggers"),
                            "in the compacted stream "
                                    + input
                                    + " a record of any type replaces a trigger of its key: older triggers may be gone, and compaction waits for this pipeline from now on",
                            ADVICE));
        }
    }

    /** Checks a pipeline that is not in the change set. */
    void checkUntouched(PipelineInfo pipeline) {
        QualifiedName input = pipeline.name().sibling(pipeline.spec().input());
        if (becomesCompacted(input) && !waits(pipeline.spec()).isEmpty()) {
            refuseCompaction(input, pipeline.ref());
        }
    }

    private void refuseCompaction(QualifiedName input, ObjectRef pipeline) {
        problems.add(
                new Problem(
                        ProblemCode.IN_USE,
                        Objects.requireNonNull(streams.get(input))
                                .origin()
                                .of("spec.retention.compact"),
                        ObjectRef.stream(input)
                                + " cannot be compacted while "
                                + pipeline
                                + " waits for its events: "
                                + HARM,
                        "remove 'compact'; retention.time can limit the stream"));
    }

    private boolean becomesCompacted(QualifiedName name) {
        StreamInfo now = state.stream(name);
        Planned next = streams.get(name);
        return now != null
                && next != null
                && !now.spec().retention().compact()
                && next.spec().retention().compact();
    }

    /** Returns a stream as the change set leaves it, or null. */
    @Nullable StreamSpec after(QualifiedName name) {
        Planned next = streams.get(name);
        if (next != null) {
            return next.spec();
        }
        StreamInfo now = state.stream(name);
        return now == null ? null : now.spec();
    }

    /** Maps each pair of a wait and a type to the path of its field. */
    private static Map<String, String> waits(PipelineSpec spec) {
        Map<String, String> waits = new LinkedHashMap<>();
        for (int i = 0; i < spec.stages().size(); i++) {
            StageSpec stage = spec.stages().get(i);
            for (String type : StageGraph.awaited(stage)) {
                waits.put(stage.name() + " " + type, StageRules.path(i) + ".await");
            }
        }
        spec.events().cancelOn().forEach(type -> waits.put(type, "spec.cancelOn"));
        return waits;
    }
}
