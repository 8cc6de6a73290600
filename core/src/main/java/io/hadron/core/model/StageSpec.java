package io.hadron.core.model;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One stage of a pipeline, with all defaults filled in.
 *
 * @param after stages that must be done or skipped before this one
 * @param dependencies outputs of other stages that this stage gets; their stages must be done
 *     before this one
 * @param timeout the time limit of one attempt
 * @param await null = a worker does the stage. A wait for an event has the output {@link
 *     Await#EVENT}
 * @param each the list for whose records the stage runs; null = the stage runs once
 * @param onFailure the stage runs only if one of these stages is given up
 * @param uses outputs that this stage gets if they exist; it waits for their stages as for {@code
 *     after}
 * @param within how long a handler may postpone a task without an attempt, from its first later
 * @param repeat null unless the stage ends a loop
 * @param call null unless another pipeline does the stage. Its outputs are results of that pipeline
 * @param limit null = tasks start as soon as a worker has room
 * @param undoes the stages whose work this compensation undoes; null = they follow from the edges
 */
public record StageSpec(
        String name,
        List<String> after,
        List<Dependency> dependencies,
        List<Output> outputs,
        Duration timeout,
        int maxAttempts,
        Backoff backoff,
        @Nullable Await await,
        @Nullable Dependency each,
        List<String> onFailure,
        List<Dependency> uses,
        OnUnknown onUnknown,
        Duration within,
        @Nullable RepeatSpec repeat,
        @Nullable CallSpec call,
        @Nullable StartLimit limit,
        @Nullable List<String> undoes) {

    public static final int MAX_OUTPUTS = 16;
    public static final int MAX_DEPENDENCIES = 16;
    public static final int MAX_ATTEMPTS = 1_000_000;
    public static final int DEFAULT_ATTEMPTS = 10;
    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);
    public static final Duration MIN_TIMEOUT = Duration.ofMillis(100);
    public static final Duration MAX_TIMEOUT = Duration.ofDays(7);

    public static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]{0,62}");

    /**
     * An output of a stage.
     *
     * @param stream null = only later stages get the output
     * @param optional the handler may leave the output out
     * @param many the output is a list of records
     */
    public record Output(
            String name, @Nullable QualifiedName stream, boolean optional, boolean many) {
        public Output {
            checkName(name);
        }

        /** Creates a required output of one record. */
        public Output(String name, @Nullable QualifiedName stream) {
            this(name, stream, false, false);
        }
    }

    /**
     * A wait for an event of the input with the instance's key.
     *
     * @param types patterns of event types; empty = the stage sleeps
     * @param timeout null = no limit
     * @param continues the time limit ends the wait with the output {@link #TIMEOUT} instead of a
     *     failure
     * @param queue events wait in order for the coming rounds of a loop
     */
    public record Await(
            List<String> types, @Nullable Duration timeout, boolean continues, boolean queue) {
        public static final Output EVENT = new Output("event", null);
        public static final Output TIMEOUT = new Output("timeout", null, true, false);
        public static final Duration LONGEST = Duration.ofDays(3_650);

        public Await {
            types = List.copyOf(types);
            if (timeout != null) {
                if (timeout.compareTo(MIN_TIMEOUT) < 0 || timeout.compareTo(LONGEST) > 0) {
                    throw new IllegalArgumentException("the timeout must be 100ms to 3650d");
                }
                timeout = timeout.truncatedTo(ChronoUnit.MILLIS);
            } else if (types.isEmpty()) {
                throw new IllegalArgumentException("a wait needs 'types', 'timeout' or both");
            }
        }

        /** Creates a wait that takes only the events of its own round. */
        public Await(List<String> types, @Nullable Duration timeout, boolean continues) {
            this(types, timeout, continues, false);
        }

        /** Fingerprints have this text. It leaves out an absent queue, as older builds do. */
        @Override
        public String toString() {
            return "Await[types=%s, timeout=%s, continues=%s%s]"
                    .formatted(types, timeout, continues, queue ? ", queue" : "");
        }

        public List<Output> outputs() {
            if (types.isEmpty()) {
                return List.of();
            }
            return continues
                    ? List.of(new Output(EVENT.name, null, true, false), TIMEOUT)
                    : List.of(EVENT);
        }
    }

    /** An output of another stage. */
    public record Dependency(String stage, String output) {
        /** Parses {@code stage.output}. */
        public static Dependency parse(String text) {
            int dot = text.indexOf('.');
            if (dot < 0) {
                throw new IllegalArgumentException(
                        Names.quoted(text)
                                + " is not STAGE.OUTPUT; a stage without its output belongs in 'after'");
            }
            return new Dependency(
                    checkName(text.substring(0, dot)), checkName(text.substring(dot + 1)));
        }

        @Override
        public String toString() {
            return stage + "." + output;
        }
    }

    public StageSpec {
        checkName(name);
        after = List.copyOf(after);
        dependencies = List.copyOf(dependencies);
        outputs = await != null && outputs.isEmpty() ? await.outputs() : List.copyOf(outputs);
        onFailure = List.copyOf(onFailure);
        uses = List.copyOf(uses);
        undoes = undoes == null ? null : List.copyOf(undoes);
        Range.check("maxAttempts", maxAttempts, 1, MAX_ATTEMPTS);
        timeout = checkTimeout(timeout);
        within = Postponement.checkWithin(within);
    }

    /** Creates a stage that uses nothing of {@link FeatureLevel#HANDLERS}. */
    public StageSpec(
            String name,
            List<String> after,
            List<Dependency> dependencies,
            List<Output> outputs,
            Duration timeout,
            int maxAttempts,
            Backoff backoff,
            @Nullable Await await,
            @Nullable Dependency each,
            List<String> onFailure,
            List<Dependency> uses,
            boolean parksUnknown) {
        this(
                name,
                after,
                dependencies,
                outputs,
                timeout,
                maxAttempts,
                backoff,
                await,
                each,
                onFailure,
                uses,
                parksUnknown ? OnUnknown.PARK : OnUnknown.DEFAULT,
                Postponement.DEFAULT_WITHIN,
                null,
                null,
                null,
                null);
    }

    public StageSpec with(
            List<Output> outputs,
            @Nullable RepeatSpec repeat,
            @Nullable CallSpec call,
            @Nullable StartLimit limit) {
        return copy(outputs, onUnknown, repeat, call, limit);
    }

    public StageSpec withOnUnknown(OnUnknown next) {
        return copy(outputs, next, repeat, call, limit);
    }

    private StageSpec copy(
            List<Output> outputs,
            OnUnknown onUnknown,
            @Nullable RepeatSpec repeat,
            @Nullable CallSpec call,
            @Nullable StartLimit limit) {
        return new StageSpec(
                name,
                after,
                dependencies,
                outputs,
                timeout,
                maxAttempts,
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
                undoes);
    }

    /** Tells whether the document has {@code onUnknown: park}. */
    public boolean parksUnknown() {
        return onUnknown == OnUnknown.PARK;
    }

    /**
     * Tells whether the stage has {@code repeat}, {@code call}, {@code limit}, {@code undoes} or a
     * queue.
     */
    public boolean needsLoops() {
        return repeat != null
                || call != null
                || limit != null
                || undoes != null
                || (await != null && await.queue);
    }

    /**
     * Returns the change that keeps an instance out of the next revision once it has reached this
     * stage, in words that the stage's name completes; or null.
     */
    public @Nullable String changeIn(PipelineSpec next) {
        int position = next.stageIndex(name);
        if (position < 0) {
            return "lacks";
        }
        StageSpec other = next.stages().get(position);
        if ((await == null) != (other.await == null) || !Objects.equals(each, other.each)) {
            return "changes 'await' or 'each' of";
        }
        if (!Objects.equals(call, other.call)) {
            return "changes 'call' or 'with' of";
        }
        if (!hasPredecessorsOf(other)) {
            return "changes what comes before";
        }
        return outputs.equals(other.outputs) ? null : "changes the outputs of";
    }

    public boolean hasPredecessorsOf(StageSpec other) {
        return same(after, other.after)
                && same(dependencies, other.dependencies)
                && same(uses, other.uses)
                && same(onFailure, other.onFailure);
    }

    private static <T> boolean same(List<T> a, List<T> b) {
        return a.containsAll(b) && b.containsAll(a);
    }

    /** Tells whether workers do the stage. Otherwise it is a wait or a call. */
    public boolean hasWorker() {
        return await == null && call == null;
    }

    public boolean hasOwnWithin() {
        return !within.equals(Postponement.DEFAULT_WITHIN);
    }

    /**
     * Leaves out newer fields with their defaults, so that older builds compute the same
     * fingerprint.
     */
    String fingerprint() {
        return "StageSpec[name=%s, after=%s, dependencies=%s, outputs=%s, timeout=%s, maxAttempts=%s"
                        .formatted(name, after, dependencies, outputs, timeout, maxAttempts)
                + ", backoff=%s, await=%s, each=%s, onFailure=%s, uses=%s, parksUnknown=%s"
                        .formatted(backoff, await, each, onFailure, uses, parksUnknown())
                + (onUnknown == OnUnknown.FAIL ? ", failsUnknown" : "")
                + (hasOwnWithin() ? ", within=" + within : "")
                + (undoes == null ? "" : ", undoes=" + undoes)
                + (needsLoops() ? ", %s, %s, %s]".formatted(repeat, call, limit) : "]");
    }

    /** Returns the name of a stage or an output, or throws IllegalArgumentException. */
    public static String checkName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    Names.quoted(name) + " is not a name of 1 to 63 letters, digits, _ and -");
        }
        return name;
    }

    /** Returns the time limit in whole milliseconds, or throws IllegalArgumentException. */
    public static Duration checkTimeout(Duration timeout) {
        if (timeout.compareTo(MIN_TIMEOUT) < 0 || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new IllegalArgumentException("must be 100ms to 7d");
        }
        return timeout.truncatedTo(ChronoUnit.MILLIS);
    }

    /** Tells whether the stage uses nothing of {@link FeatureLevel#WORKFLOWS}. */
    public boolean isPlain() {
        return hasWorker()
                && repeat == null
                && each == null
                && onFailure.isEmpty()
                && undoes == null
                && !needsOutcomes()
                && outputs.stream()
                        .noneMatch(
                                output -> output.stream == null || output.optional || output.many);
    }

    /** Tells whether the stage needs {@link FeatureLevel#OUTCOMES}. */
    public boolean needsOutcomes() {
        return !uses.isEmpty() || parksUnknown() || (await != null && await.continues);
    }

    public boolean awaitsEvent() {
        return await != null && !await.types.isEmpty();
    }

    /** Tells whether later stages get the output as a list. */
    public boolean givesList(int output) {
        return each != null || outputs.get(output).many;
    }

    /** Returns the streams of the outputs that have one. */
    public List<QualifiedName> streams() {
        return outputs.stream().map(Output::stream).filter(Objects::nonNull).toList();
    }

    /** Returns the dependencies, followed by the list of {@code each} or the event of a call. */
    public List<Dependency> needs() {
        Dependency last = each != null || call == null ? each : call.with();
        return Stream.concat(dependencies.stream(), Stream.ofNullable(last)).toList();
    }

    /** Returns the outputs that a task gets: the dependencies, followed by {@code uses}. */
    public List<Dependency> inputs() {
        return uses.isEmpty()
                ? dependencies
                : Stream.concat(dependencies.stream(), uses.stream()).toList();
    }

    /**
     * Returns the stages that come directly before this one in a pipeline without loops, each once.
     */
    public List<String> predecessors() {
        return predecessors(_ -> false);
    }

    List<String> predecessors(Predicate<Dependency> startsRound) {
        return Stream.of(
                        after,
                        needs().stream().map(Dependency::stage).toList(),
                        uses.stream().filter(startsRound.negate()).map(Dependency::stage).toList(),
                        onFailure)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** Returns the position of an output, or -1. */
    public int outputIndex(String output) {
        for (int i = 0; i < outputs.size(); i++) {
            if (outputs.get(i).name().equals(output)) {
                return i;
            }
        }
        return -1;
    }
}
