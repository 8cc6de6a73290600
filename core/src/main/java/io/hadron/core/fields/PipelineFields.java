package io.hadron.core.fields;

import static io.hadron.core.fields.ValueType.DURATION;
import static io.hadron.core.fields.ValueType.POSITION;
import static io.hadron.core.fields.ValueType.STREAM_NAME;
import static io.hadron.core.fields.ValueType.TYPE_PATTERN;
import static io.hadron.core.fields.ValueType.number;

import io.hadron.core.model.EndRules;
import io.hadron.core.model.EventRules;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineChoices;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.RepeatSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.TenantSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The definition of a Pipeline. The planner checks that the stages fit together. */
public final class PipelineFields {
    private static final ValueType<Duration> MEMORY = DURATION.checked(EventRules::checkTime);

    private static final int HEADER_LENGTH = 255;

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
            SPEC.optional(
                            "dedupe",
                            DURATION.checked(EventRules::checkDedupe),
                            spec -> spec.events().dedupe())
                    .doc(
                            "How long a trigger with the same source, id and key is dropped. By default 24h; 0s drops none.");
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
                    .defaultVaries()
                    .onlyIf(spec -> spec.ordering() == Ordering.KEY || spec.choices().unordered())
                    .doc(
                            "Whether the instances of a key run one after another. By default key on a compacted input.");
    public static final Field<StartPosition> START =
            SPEC.optional("start", POSITION, PipelineSpec::start)
                    .onlyIf(spec -> !spec.choices().omitsStart())
                    .doc(
                            "Where a new pipeline begins: first, latest, an offset or a time. Needed if the input has records.");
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
    public static final Field<Duration> HISTORY_TIME =
            SPEC.optional("historyTime", MEMORY, spec -> spec.end().historyTime())
                    .since(FeatureLevel.HANDLERS, "historyTime")
                    .doc(
                            "Removes ended instances, with their values, after this time. By default the input's retention.time.");
    public static final Field<Duration> TIMEOUT =
            SPEC.optional("timeout", MEMORY, spec -> spec.end().timeout())
                    .since(FeatureLevel.HANDLERS, "the timeout of a pipeline")
                    .doc("Cancels an instance after this time, with compensation.");
    public static final Field.Values<StageSpec.Dependency> RETURNS =
            SPEC.values("returns", StageFields.DEPENDENCY, spec -> spec.end().returns())
                    .since(FeatureLevel.HANDLERS, "returns")
                    .doc("The outputs that are the result of an instance, as STAGE.OUTPUT.");
    public static final FieldTable<EndRules.Events> EVENTS =
            SPEC.section("events", spec -> spec.end().events())
                    .since(FeatureLevel.HANDLERS, "events")
                    .doc("Publishes an event when an instance ends or is parked.");
    public static final Field<ObjectName> EVENTS_STREAM =
            EVENTS.required("stream", STREAM_NAME, EndRules.Events::stream)
                    .doc("The stream for these events.");
    public static final Field.Values<String> EVENTS_STATES =
            EVENTS.values(
                            "states",
                            ValueType.oneOf(EndRules.STATES.toArray(String[]::new), state -> state),
                            EndRules.Events::states)
                    .doc("The states that have an event. By default all.");
    public static final FieldTable<TenantSpec> TENANTS =
            SPEC.section("tenants", PipelineSpec::tenants)
                    .since(FeatureLevel.HANDLERS, "tenants")
                    .doc("Gives free places and tasks to the tenants in turn.");
    public static final Field<String> TENANTS_HEADER =
            TENANTS.optional(
                            "header",
                            ValueType.checkedText(PipelineFields::checkHeader),
                            TenantSpec::header)
                    .doc("The header that names the tenant of an event. Without it the key does.");
    public static final Field<Integer> TENANTS_MAX_PARALLEL =
            TENANTS.optional(
                            "maxParallel",
                            number(1, PipelineSpec.MAX_PARALLEL),
                            TenantSpec::maxParallel)
                    .doc(
                            "The most running instances of one tenant in each partition. By default the pipeline's.");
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
        StartPosition start = spec.find(START).orElse(new StartPosition.Latest());
        PipelineChoices choices =
                new PipelineChoices(
                        spec.has(ORDERING) && ordering == Ordering.NONE, !spec.has(START));
        int history = spec.get(HISTORY);
        Optional<ObjectName> deadLetter = spec.find(DEAD_LETTER);
        if (deadLetter.isPresent() && deadLetter.equals(input)) {
            spec.problem(
                    DEAD_LETTER, "names the input: the pipeline would run its own dead letters");
        }
        EndRules end = end(spec);
        TenantSpec tenants = tenants(spec, maxParallel);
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
                        withResults(stages, end.returns()),
                        unique,
                        events,
                        end,
                        tenants,
                        mirror,
                        choices));
    }

    private static EndRules end(FieldSource spec) {
        Duration historyTime = spec.find(HISTORY_TIME).orElse(null);
        Duration timeout = spec.find(TIMEOUT).orElse(null);
        List<StageSpec.Dependency> returns = spec.get(RETURNS);
        FieldSource fields = spec.section(EVENTS);
        if (!spec.has(EVENTS) || spec.isWrong(EVENTS)) {
            return new EndRules(returns, null, historyTime, timeout);
        }
        Optional<ObjectName> stream = fields.find(EVENTS_STREAM);
        List<String> states = fields.get(EVENTS_STATES);
        if (fields.isEmptyList(EVENTS_STATES)) {
            fields.problem(
                    EVENTS_STATES, "is empty", "name a state, or remove 'states' to get all");
        }
        fields.finish();
        return new EndRules(
                returns,
                stream.map(name -> new EndRules.Events(name, states)).orElse(null),
                historyTime,
                timeout);
    }

    private static @Nullable TenantSpec tenants(FieldSource spec, int maxParallel) {
        FieldSource fields = spec.section(TENANTS);
        TenantSpec tenants =
                new TenantSpec(
                        fields.find(TENANTS_HEADER).orElse(null),
                        fields.find(TENANTS_MAX_PARALLEL).orElse(maxParallel));
        fields.finish();
        return spec.has(TENANTS) ? tenants : null;
    }

    private static String checkHeader(String name) {
        if (name.isBlank() || name.length() > HEADER_LENGTH) {
            throw new IllegalArgumentException(
                    "must be the name of a header, of 1 to 255 characters");
        }
        return name;
    }

    /**
     * Gives each call the outputs that the document takes from it, unless the call declares them.
     */
    private static List<StageSpec> withResults(
            List<StageSpec> stages, List<StageSpec.Dependency> returns) {
        return stages.stream()
                .map(stage ->
                        stage.call() == null || stages.size() > PipelineSpec.MAX_STAGES
                                ? stage
                                : withResults(stage, stages, returns))
                .toList();
    }

    private static StageSpec withResults(
            StageSpec call, List<StageSpec> stages, List<StageSpec.Dependency> returns) {
        RepeatSpec repeat = call.repeat();
        Stream<String> taken =
                Stream.concat(
                                stages.stream()
                                        .flatMap(stage ->
                                                Stream.concat(
                                                        stage.needs().stream(),
                                                        stage.uses().stream())),
                                returns.stream())
                        .filter(output -> output.stage().equals(call.name()))
                        .map(StageSpec.Dependency::output);
        Stream<StageSpec.Output> implied =
                Stream.concat(Stream.ofNullable(repeat).map(RepeatSpec::with), taken)
                        .distinct()
                        .filter(name -> call.outputIndex(name) < 0)
                        .map(name ->
                                new StageSpec.Output(
                                        name,
                                        null,
                                        repeat != null && repeat.with().equals(name),
                                        call.each() == null
                                                && stages.stream()
                                                        .anyMatch(stage ->
                                                                new StageSpec.Dependency(
                                                                                call.name(), name)
                                                                        .equals(stage.each()))));
        return call.with(
                Stream.concat(call.outputs().stream(), implied).toList(),
                repeat,
                call.call(),
                null);
    }

    /** Plans know stages by name, so that a new stage does not seem to change all later ones. */
    private static void flattenStages(PipelineSpec spec, String path, Map<String, String> texts) {
        texts.put(path, FieldContent.joined(spec.stages(), StageSpec::name));
        for (StageSpec stage : spec.stages()) {
            StageFields.STAGE.flatten(stage, path + "." + stage.name(), texts);
        }
    }
}
