package io.hadron.core.fields;

import static io.hadron.core.fields.ValueType.DURATION;
import static io.hadron.core.fields.ValueType.NAMESPACE_NAME;
import static io.hadron.core.fields.ValueType.STREAM_NAME;
import static io.hadron.core.fields.ValueType.TYPE_PATTERN;
import static io.hadron.core.fields.ValueType.number;
import static io.hadron.core.fields.ValueType.text;

import io.hadron.core.model.Backoff;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.Postponement;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StageSpec.Await;
import io.hadron.core.model.StageSpec.Dependency;
import io.hadron.core.model.StageSpec.Output;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The definition of one stage of a Pipeline. */
public final class StageFields {
    private static final String WORD = StageSpec.NAME.pattern();
    private static final ValueType<String> STAGE_NAME = text(StageSpec::checkName).matching(WORD);
    private static final ValueType<Dependency> DEPENDENCY =
            text(Dependency::parse).matching(WORD + "\\." + WORD);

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
    public static final Field<Dependency> EACH =
            STAGE.optional(
                            "each",
                            text(StageFields::list).shaped(DEPENDENCY.shape()),
                            StageSpec::each)
                    .doc("A list, as STAGE.OUTPUT. The stage runs once for each record.");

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

    public static final Field.Items OUTPUTS =
            STAGE.items("outputs", OUTPUT, StageSpec::outputs)
                    .onlyIf(StageFields::hasWorker)
                    .plannedAs(stage -> FieldContent.joined(stage.outputs(), StageFields::summary))
                    .doc("The results of the stage.");
    public static final Field<Duration> TIMEOUT =
            STAGE.defaulted(
                            "timeout",
                            DURATION.checked(StageSpec::checkTimeout),
                            StageSpec::timeout,
                            StageSpec.DEFAULT_TIMEOUT)
                    .onlyIf(StageFields::hasWorker)
                    .doc("The time limit of an attempt: 100ms to 7d.");

    public static final FieldTable<StageSpec> RETRY =
            STAGE.section("retry", stage -> stage)
                    .onlyIf(StageFields::hasWorker)
                    .doc("What follows a failed attempt.");
    public static final Field<Integer> MAX_ATTEMPTS =
            RETRY.defaulted(
                            "maxAttempts",
                            number(1, StageSpec.MAX_ATTEMPTS),
                            StageSpec::maxAttempts,
                            StageSpec.DEFAULT_ATTEMPTS)
                    .doc("Attempts before the stage is given up.");
    private static final BackoffFields BACKOFF = BackoffFields.in(RETRY, StageSpec::backoff);
    public static final Field<Boolean> ON_UNKNOWN =
            RETRY.choice("onUnknown", "park", "fail", StageSpec::parksUnknown)
                    .doc("What happens if the last attempt ends without a known outcome.");

    public static final Field<Duration> WITHIN =
            RETRY.defaulted(
                            "within",
                            DURATION.checked(Postponement::checkWithin),
                            StageSpec::within,
                            Postponement.DEFAULT_WITHIN)
                    .onlyIf(StageSpec::hasOwnWithin)
                    .since(FeatureLevel.HANDLERS, "retry.within")
                    .doc(
                            "After this time from the stage's begin, later counts as a failed attempt.");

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
        boolean parksUnknown = retry.get(ON_UNKNOWN);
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
                        parksUnknown,
                        within));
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
        List<String> types = fields.get(AWAIT_TYPES);
        Duration timeout = fields.find(AWAIT_TIMEOUT).orElse(null);
        boolean continues = fields.get(ON_TIMEOUT);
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
                : fields.valid(AWAIT_TIMEOUT, () -> new Await(types, timeout, continues));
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

    private static boolean hasWorker(StageSpec stage) {
        return stage.await() == null;
    }

    private static <T> FieldTable.Getter<Output, T> ofStream(Function<QualifiedName, T> part) {
        return output -> output.stream() == null ? null : part.apply(output.stream());
    }
}
