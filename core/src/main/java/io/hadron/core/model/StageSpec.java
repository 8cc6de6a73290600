package io.hadron.core.model;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One stage of a pipeline, with all defaults filled in.
 *
 * @param after stages that must be done before this one
 * @param dependencies outputs of other stages that this stage gets; their stages must be done
 *     before this one
 * @param timeout the time limit of one attempt
 */
public record StageSpec(
        String name,
        List<String> after,
        List<Dependency> dependencies,
        List<Output> outputs,
        Duration timeout,
        int maxAttempts,
        Backoff backoff) {
    public static final int MAX_OUTPUTS = 16;
    public static final int MAX_DEPENDENCIES = 16;
    public static final int MAX_ATTEMPTS = 1_000_000;
    public static final int DEFAULT_ATTEMPTS = 10;
    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);
    public static final Duration MIN_TIMEOUT = Duration.ofMillis(100);
    public static final Duration MAX_TIMEOUT = Duration.ofDays(7);

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]{0,62}");

    /** An output that a stage must return, and the stream that gets it. */
    public record Output(String name, QualifiedName stream) {
        public Output {
            checkName(name);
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
        outputs = List.copyOf(outputs);
        Range.check("maxAttempts", maxAttempts, 1, MAX_ATTEMPTS);
        timeout = checkTimeout(timeout);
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

    /** Returns the names of all stages that must be done before this one, each once. */
    public List<String> predecessors() {
        return Stream.concat(after.stream(), dependencies.stream().map(Dependency::stage))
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
