package io.hadron.core.fields;

import static io.hadron.core.fields.ValueType.DURATION;
import static io.hadron.core.fields.ValueType.POSITION;
import static io.hadron.core.fields.ValueType.STREAM_NAME;
import static io.hadron.core.fields.ValueType.TYPE_PATTERN;
import static io.hadron.core.fields.ValueType.number;

import io.hadron.core.model.EventRules;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartPosition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The definition of a Pipeline. The planner checks that the stages fit together. */
public final class PipelineFields {
    private static final ValueType<Duration> MEMORY = DURATION.checked(EventRules::checkTime);

    static final FieldTable<PipelineSpec> SPEC = new FieldTable<>();

    public static final Field<ObjectName> INPUT =
            SPEC.required("input", STREAM_NAME, PipelineSpec::input)
                    .doc(
                            "The stream whose events start instances. A change replaces the pipeline.");
    public static final Field<Boolean> MIRROR =
            SPEC.flag("mirror", PipelineSpec::mirror)
                    .doc("Runs nothing, and follows the pipeline of this name at the source.");
    public static final Field.Values<String> TRIGGERS =
            SPEC.values("triggers", TYPE_PATTERN, PipelineSpec::triggers)
                    .keepsPlaceInPlans()
                    .doc(
                            "The types that start instances; * is one word, > the rest. By default every record.");
    public static final Field<Boolean> UNIQUE =
            SPEC.choice("unique", "key", "none", PipelineSpec::unique)
                    .doc("With key, an event whose key has an open instance starts none.");
    public static final Field<Duration> DEDUPE =
            SPEC.optional("dedupe", MEMORY, spec -> spec.events().dedupe())
                    .doc("With unique: how long a repeated trigger is ignored. By default 24h.");
    public static final Field.Values<String> CANCEL_ON =
            SPEC.values("cancelOn", TYPE_PATTERN, spec -> spec.events().cancelOn())
                    .doc("The types that cancel the instances of their key, with compensation.");
    public static final Field<Duration> EARLY_EVENTS =
            SPEC.optional("earlyEvents", MEMORY, spec -> spec.events().earlyEvents())
                    .doc("How long an awaited event is kept if it comes before its trigger.");
    public static final Field<Integer> MAX_PARALLEL =
            SPEC.defaulted(
                            "maxParallel",
                            number(1, PipelineSpec.MAX_PARALLEL),
                            PipelineSpec::maxParallel,
                            PipelineSpec.DEFAULT_PARALLEL)
                    .doc("The most running instances of each partition.");
    public static final Field<Ordering> ORDERING =
            SPEC.defaulted("ordering", GroupFields.ORDERINGS, PipelineSpec::ordering, Ordering.NONE)
                    .doc("Whether the instances of a key run one after another.");
    public static final Field<StartPosition> START =
            SPEC.defaulted("start", POSITION, PipelineSpec::start, new StartPosition.Latest())
                    .doc("Where a new pipeline begins: first, latest, an offset or a time.");
    public static final Field<Integer> HISTORY =
            SPEC.defaulted(
                            "history",
                            number(0, PipelineSpec.MAX_HISTORY),
                            PipelineSpec::history,
                            PipelineSpec.DEFAULT_HISTORY)
                    .doc("The ended instances that each partition keeps.");
    public static final Field<ObjectName> DEAD_LETTER =
            SPEC.optional("deadLetter", STREAM_NAME, PipelineSpec::deadLetter)
                    .doc("The stream for instances that are given up. Without it they are parked.");
    public static final Field.Items STAGES =
            SPEC.items("stages", StageFields.STAGE, PipelineSpec::stages)
                    .required()
                    .plannedBy(PipelineFields::flattenStages)
                    .doc("The steps of each instance.");

    private PipelineFields() {}

    static Optional<PipelineSpec> read(FieldSource spec, ObjectRef self) {
        Optional<ObjectName> input = spec.find(INPUT);
        List<String> triggers = spec.get(TRIGGERS);
        boolean unique = spec.get(UNIQUE);
        EventRules events =
                new EventRules(
                        spec.get(CANCEL_ON),
                        spec.find(EARLY_EVENTS).orElse(null),
                        spec.find(DEDUPE).orElse(null));
        int maxParallel = spec.get(MAX_PARALLEL);
        Ordering ordering = spec.get(ORDERING);
        StartPosition start = spec.get(START);
        int history = spec.get(HISTORY);
        Optional<ObjectName> deadLetter = spec.find(DEAD_LETTER);
        if (deadLetter.isPresent() && deadLetter.equals(input)) {
            spec.problem(
                    DEAD_LETTER, "names the input: the pipeline would run its own dead letters");
        }
        spec.require(STAGES);
        List<StageSpec> stages =
                spec.items(STAGES, stage -> StageFields.read(stage, self.namespaceName()));
        if (spec.isEmptyList(STAGES)) {
            spec.problem(STAGES, "a pipeline needs at least one stage");
        }
        boolean mirror = spec.get(MIRROR);
        return input.map(name ->
                new PipelineSpec(
                        name,
                        triggers,
                        maxParallel,
                        ordering,
                        start,
                        history,
                        deadLetter.orElse(null),
                        stages,
                        unique,
                        events,
                        mirror));
    }

    /** Plans know stages by name, so that a new stage does not seem to change all later ones. */
    private static void flattenStages(PipelineSpec spec, String path, Map<String, String> texts) {
        texts.put(path, FieldContent.joined(spec.stages(), StageSpec::name));
        for (StageSpec stage : spec.stages()) {
            StageFields.STAGE.flatten(stage, path + "." + stage.name(), texts);
        }
    }
}
