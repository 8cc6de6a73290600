package io.hadron.core.fields;

import static io.hadron.core.fields.ValueType.DURATION;
import static io.hadron.core.fields.ValueType.NAMESPACE_NAME;
import static io.hadron.core.fields.ValueType.STREAM_NAME;
import static io.hadron.core.fields.ValueType.TYPE_PATTERN;
import static io.hadron.core.fields.ValueType.number;
import static io.hadron.core.fields.ValueType.text;

import io.hadron.core.model.Backoff;
import io.hadron.core.model.CallSpec;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.OnUnknown;
import io.hadron.core.model.Postponement;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.RepeatSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StageSpec.Await;
import io.hadron.core.model.StageSpec.Dependency;
import io.hadron.core.model.StageSpec.Output;
import io.hadron.core.model.StartLimit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The definition of one stage of a Pipeline. */
public final class StageFields {
    private static final String WORD = StageSpec.NAME.pattern();
    private static final ValueType<String> STAGE_NAME = text(StageSpec::checkName).matching(WORD);
    static final ValueType<Dependency> DEPENDENCY =
            text(Dependency::parse).matching(WORD + "\\." + WORD);

    private static final ValueType<ObjectName> PIPELINE_NAME =
            text(ObjectName::plain).shaped(ValueType.NAME.shape());
    private static final ValueType<OnUnknown> UNKNOWN_OUTCOMES =
            ValueType.oneOf(
                    new OnUnknown[] {OnUnknown.FAIL, OnUnknown.PARK},
                    chosen -> chosen == OnUnknown.PARK ? "park" : "fail");

    private static final FieldTable<Output> OUTPUT = new FieldTable<>();
    public static final Field<String> OUTPUT_NAME =
            OUTPUT.required("name", STAGE_NAME, Output::name)
                    .doc("The name by which the handler and later stages know the output.");
    public static final Field<NamespaceName> OUTPUT_NAMESPACE =
            OUTPUT.optional("namespace", NAMESPACE_NAME, ofStream(QualifiedName::namespace))
                    .doc("The namespace of the stream. By default the pipeline's.");
    public static final Field<ObjectName> OUTPUT_STREAM =
            OUTPUT.optional("stream", STREAM_NAME, ofStream(QualifiedName::name))
                    .doc("Where the output is published. Without it only later stages get it.");
    public static final Field<Boolean> OUTPUT_OPTIONAL =
            OUTPUT.flag("optional", Output::optional).doc("The handler may leave the output out.");
    public static final Field<Boolean> OUTPUT_MANY =
            OUTPUT.flag("many", Output::many).doc("The output is a list of records.");

    static final FieldTable<StageSpec> STAGE = new FieldTable<>();
    public static final Field<String> NAME =
            STAGE.required("name", STAGE_NAME, StageSpec::name)
                    .plannedAs(_ -> "") // It is a part of the path.
                    .doc("The name by which workers and other stages know the stage.");
    public static final Field.Values<String> AFTER =
            STAGE.values("after", STAGE_NAME, StageSpec::after)
                    .keepsPlaceInPlans()
                    .doc("Stages that must be done or skipped first.");
    public static final Field.Values<Dependency> DEPENDENCIES =
            STAGE.values("dependencies", DEPENDENCY, StageSpec::dependencies)
                    .keepsPlaceInPlans()
                    .doc("Outputs that the stage gets, as STAGE.OUTPUT. An absent one skips it.");
    public static final Field.Values<Dependency> USES =
            STAGE.values("uses", DEPENDENCY, StageSpec::uses)
                    .doc("Outputs that the stage gets if they exist, as STAGE.OUTPUT.");
    public static final Field.Values<String> ON_FAILURE =
            STAGE.values("onFailure", STAGE_NAME, StageSpec::onFailure)
                    .doc("The stage runs only if one of these stages is given up.");
    public static final Field.Values<String> UNDOES =
            STAGE.optionalValues("undoes", STAGE_NAME, StageSpec::undoes)
                    .since(FeatureLevel.HANDLERS, "undoes")
                    .doc(
                            "The stages whose work this compensation undoes. By default those whose outputs it gets.");
    public static final Field<Dependency> EACH =
            STAGE.optional(
                            "each",
                            text(StageFields::list).shaped(DEPENDENCY.shape()),
                            StageSpec::each)
                    .doc("A list, as STAGE.OUTPUT. The stage runs once for each record.");

    public static final Field<ObjectName> CALL =
            STAGE.optional(
                            "call",
                            PIPELINE_NAME,
                            stage -> stage.call() == null ? null : stage.call().pipeline())
                    .since(FeatureLevel.HANDLERS, "call")
                    .doc("A pipeline of the namespace that does the stage, in place of a worker.");
    public static final Field<Dependency> WITH =
            STAGE.optional(
                            "with",
                            DEPENDENCY,
                            stage -> stage.call() == null ? null : stage.call().with())
                    .doc(
                            "The event of the called pipeline, as STAGE.OUTPUT. By default the item, or the instance's event.");
    public static final FieldTable<Await> AWAIT =
            STAGE.section("await", StageSpec::await)
                    .doc("Waits for an event or a time, without a worker.");
    public static final Field.Values<String> AWAIT_TYPES =
            AWAIT.values("types", TYPE_PATTERN, Await::types)
                    .keepsPlaceInPlans()
                    .doc("Waits for such an event of the input with the instance's key.");
    public static final Field<Duration> AWAIT_TIMEOUT =
            AWAIT.optional("timeout", DURATION, Await::timeout)
                    .doc("Ends the wait. Without types the stage sleeps this long.");
    public static final Field<Boolean> ON_TIMEOUT =
            AWAIT.choice("onTimeout", "continue", "fail", Await::continues)
                    .doc("Whether the timeout gives the wait up, or ends it with an output.");

    public static final Field<Boolean> AWAIT_QUEUE =
            AWAIT.flag("queue", Await::queue)
                    .since(FeatureLevel.HANDLERS, "await.queue")
                    .doc("In a loop: up to 100 events wait in order for the coming rounds.");
    public static final Field.Items OUTPUTS =
            STAGE.items("outputs", OUTPUT, StageSpec::outputs)
                    .onlyIf(stage -> stage.await() == null)
                    .plannedAs(stage -> FieldContent.joined(stage.outputs(), StageFields::summary))
                    .doc("The results of the stage.");
    public static final Field<Duration> TIMEOUT =
            STAGE.defaulted(
                            "timeout",
                            DURATION.checked(StageSpec::checkTimeout),
                            StageSpec::timeout,
                            StageSpec.DEFAULT_TIMEOUT)
                    .onlyIf(StageSpec::hasWorker)
                    .doc("The time limit of an attempt: 100ms to 7d.");

    public static final FieldTable<StageSpec> RETRY =
            STAGE.section("retry", stage -> stage)
                    .onlyIf(StageSpec::hasWorker)
                    .doc("What follows a failed attempt.");
    public static final Field<Integer> MAX_ATTEMPTS =
            RETRY.defaulted(
                            "maxAttempts",
                            number(1, StageSpec.MAX_ATTEMPTS),
                            StageSpec::maxAttempts,
                            StageSpec.DEFAULT_ATTEMPTS)
                    .doc("Attempts before the stage is given up.");
    private static final BackoffFields BACKOFF = BackoffFields.in(RETRY, StageSpec::backoff);
    public static final Field<OnUnknown> ON_UNKNOWN =
            RETRY.sparse("onUnknown", UNKNOWN_OUTCOMES, StageSpec::onUnknown, OnUnknown.DEFAULT)
                    .doc(
                            "What follows a last attempt without a known outcome. By default park, if a compensation or a caller would act on it.");

    public static final Field<Duration> WITHIN =
            RETRY.defaulted(
                            "within",
                            DURATION.checked(Postponement::checkWithin),
                            StageSpec::within,
                            Postponement.DEFAULT_WITHIN)
                    .onlyIf(StageSpec::hasOwnWithin)
                    .since(FeatureLevel.HANDLERS, "retry.within")
                    .doc(
                            "After this time from a task's first later, without pauses, later counts as a failed attempt.");

    public static final LimitFields LIMIT = LimitFields.in(STAGE, StageSpec::limit, "tasks");
    public static final FieldTable<RepeatSpec> REPEAT =
            STAGE.section("repeat", StageSpec::repeat)
                    .since(FeatureLevel.HANDLERS, "repeat")
                    .doc("Lets an output of the stage start the next round of a loop.");
    public static final Field<String> REPEAT_WITH =
            REPEAT.required("with", STAGE_NAME, RepeatSpec::with)
                    .doc("The optional output that starts the next round.");
    public static final Field<String> REPEAT_FROM =
            REPEAT.optional("from", STAGE_NAME, RepeatSpec::from)
                    .doc("The first stage of a round. By default the stage itself.");
    public static final Field<Integer> REPEAT_MAX =
            REPEAT.required("max", number(1, RepeatSpec.MAX_ROUNDS), RepeatSpec::max)
                    .doc("The rounds before the instance is parked. A retry grants as many again.");
    public static final Field<Boolean> REPEAT_LATEST =
            REPEAT.flag("latest", RepeatSpec::latest)
                    .doc("Open instances move to this revision between two rounds, if it fits.");

    private StageFields() {}

    static Optional<StageSpec> read(FieldSource fields, NamespaceName namespace) {
        Optional<String> name = fields.find(NAME);
        List<String> after = fields.get(AFTER);
        List<Dependency> dependencies = fields.get(DEPENDENCIES);
        List<Dependency> uses = fields.get(USES);
        List<Output> outputs = fields.items(OUTPUTS, output -> output(output, namespace));
        Duration timeout = fields.get(TIMEOUT);
        FieldSource retry = fields.section(RETRY);
        int attempts = retry.get(MAX_ATTEMPTS);
        Backoff backoff = BACKOFF.read(retry);
        OnUnknown onUnknown = retry.get(ON_UNKNOWN);
        Duration within = retry.get(WITHIN);
        retry.finish();
        Await await = await(fields).orElse(null);
        Dependency each = fields.find(EACH).orElse(null);
        List<String> onFailure = fields.get(ON_FAILURE);
        if (fields.isEmptyList(ON_FAILURE)) {
            fields.problem(
                    ON_FAILURE,
                    "names no stage, so the stage can never run",
                    "name the stages whose failure starts this one");
        }
        List<String> undoes = fields.get(UNDOES);
        CallSpec call = call(fields);
        StartLimit limit = LIMIT.read(fields);
        RepeatSpec repeat = repeat(fields, name);
        return name.map(text ->
                new StageSpec(
                        text,
                        after,
                        dependencies,
                        outputs,
                        timeout,
                        attempts,
                        backoff,
                        await,
                        each,
                        onFailure,
                        uses,
                        onUnknown,
                        within,
                        repeat,
                        call,
                        limit,
                        fields.has(UNDOES) ? undoes : null));
    }

    private static @Nullable RepeatSpec repeat(FieldSource stage, Optional<String> name) {
        FieldSource fields = stage.section(REPEAT);
        if (!stage.has(REPEAT) || stage.isWrong(REPEAT)) {
            return null;
        }
        Optional<String> with = fields.find(REPEAT_WITH);
        Optional<String> from = fields.find(REPEAT_FROM).or(() -> name);
        Optional<Integer> max = fields.find(REPEAT_MAX);
        boolean latest = fields.get(REPEAT_LATEST);
        fields.finish();
        return with.isEmpty() || from.isEmpty() || max.isEmpty()
                ? null
                : new RepeatSpec(with.get(), from.get(), max.get(), latest);
    }

    private static @Nullable CallSpec call(FieldSource stage) {
        Optional<ObjectName> pipeline = stage.find(CALL);
        Dependency with = stage.find(WITH).orElse(null);
        if (stage.has(CALL)) {
            refuseInCall(stage, TIMEOUT, "give the called pipeline a 'timeout'");
            refuseInCall(stage, RETRY, "give it to the stages of the called pipeline");
            refuseInCall(
                    stage,
                    LIMIT.section(),
                    "limit the stages of the called pipeline, or its 'maxParallel'");
            refuseInCall(
                    stage,
                    USES,
                    "let an earlier stage put the data into the output that 'with' names");
        }
        if (stage.has(WITH) && !stage.has(CALL)) {
            stage.problem(
                    WITH, "has no effect without 'call'", "name the output in 'dependencies'");
        } else if (stage.has(WITH) && stage.has(EACH)) {
            stage.problem(
                    WITH,
                    "does not go with 'each', whose items are the events of the children",
                    "remove one of them");
        }
        return pipeline.map(name -> new CallSpec(name, with)).orElse(null);
    }

    private static void refuseInCall(FieldSource stage, FieldPath field, String advice) {
        if (stage.has(field)) {
            stage.problem(field, "does not go with 'call', which takes no worker", advice);
        }
    }

    private static Dependency list(String text) {
        if (!text.contains(".")) {
            throw new IllegalArgumentException("must name a list as STAGE.OUTPUT");
        }
        return Dependency.parse(text);
    }

    private static Optional<Await> await(FieldSource stage) {
        FieldSource fields = stage.section(AWAIT);
        if (!stage.has(AWAIT) || stage.isWrong(AWAIT)) {
            return Optional.empty();
        }
        refuseInWait(stage, OUTPUTS, "remove it; later stages get the event as STAGE.event");
        refuseInWait(stage, EACH, "wait in a stage of its own, before or after the items");
        refuseInWait(stage, TIMEOUT, "put the time limit into 'await'");
        refuseInWait(stage, RETRY, "remove it; a wait has no attempts");
        refuseInWait(stage, CALL, "wait in a stage of its own, before or after the call");
        refuseInWait(stage, LIMIT.section(), "limit the stage that follows the wait");
        refuseInWait(stage, REPEAT, "let a stage after the wait decide on the next round");
        List<String> types = fields.get(AWAIT_TYPES);
        Duration timeout = fields.find(AWAIT_TIMEOUT).orElse(null);
        boolean continues = fields.get(ON_TIMEOUT);
        boolean queue = fields.get(AWAIT_QUEUE);
        fields.finish();
        if (fields.count() == 0) {
            stage.problem(AWAIT, "is empty", "add 'types', 'timeout' or both");
        } else if (fields.isEmptyList(AWAIT_TYPES)) {
            fields.problem(AWAIT_TYPES, "is empty", "name a type, or remove 'types' to sleep");
        } else if (fields.has(ON_TIMEOUT) && !fields.has(AWAIT_TIMEOUT)) {
            fields.problem(
                    ON_TIMEOUT,
                    "the wait has no time limit",
                    "add 'timeout', or remove 'onTimeout'");
        } else if (fields.has(ON_TIMEOUT) && !fields.has(AWAIT_TYPES)) {
            fields.problem(
                    ON_TIMEOUT,
                    "a sleep always goes on when its time is over",
                    "add the 'types' to wait for, or remove 'onTimeout'");
        }
        return types.isEmpty() && timeout == null
                ? Optional.empty()
                : fields.valid(AWAIT_TIMEOUT, () -> new Await(types, timeout, continues, queue));
    }

    private static void refuseInWait(FieldSource stage, FieldPath field, String advice) {
        if (stage.has(field)) {
            stage.problem(field, "does not go with 'await', which takes no worker", advice);
        }
    }

    private static Optional<Output> output(FieldSource fields, NamespaceName own) {
        fields.require(OUTPUT_NAME);
        if (fields.has(OUTPUT_NAMESPACE)) {
            fields.require(OUTPUT_STREAM);
        }
        Optional<String> name = fields.find(OUTPUT_NAME);
        Optional<ObjectName> stream = fields.find(OUTPUT_STREAM);
        NamespaceName namespace = fields.find(OUTPUT_NAMESPACE).orElse(own);
        if (fields.has(OUTPUT_NAMESPACE) && namespace.equals(NamespaceName.SYSTEM)) {
            fields.problem(OUTPUT_NAMESPACE, namespace + " belongs to the broker");
        }
        QualifiedName target = stream.map(to -> new QualifiedName(namespace, to)).orElse(null);
        boolean optional = fields.get(OUTPUT_OPTIONAL);
        boolean many = fields.get(OUTPUT_MANY);
        return name.map(text -> new Output(text, target, optional, many));
    }

    private static String summary(Output output) {
        return output.name()
                + (output.optional() ? " (optional)" : "")
                + (output.many() ? " (many)" : "")
                + (output.stream() == null ? "" : " to " + output.stream());
    }

    private static <T> FieldTable.Getter<Output, T> ofStream(Function<QualifiedName, T> part) {
        return output -> output.stream() == null ? null : part.apply(output.stream());
    }
}
