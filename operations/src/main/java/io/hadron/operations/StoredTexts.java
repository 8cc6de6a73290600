package io.hadron.operations;

import io.hadron.client.admin.InstanceInfo;
import io.hadron.core.model.Skips;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the facts that timelines, parked tasks and backups store only as sentences. The words in
 * these patterns are part of the stored formats: a writer that changes them must add a pattern, and
 * keep the old one.
 */
public final class StoredTexts {
    private static final Pattern SKIP =
            Pattern.compile(
                    "(?s)(.*) To go on without this record, run hadron connector skip \\S+ --record ("
                            + Skips.MARK
                            + ")");
    private static final Pattern NAMESPACE = Pattern.compile("the namespace (\\S+)");
    private static final Pattern STREAM = Pattern.compile("the unavailable stream (\\S+)");

    private static final Pattern REFUSED_STATE =
            Pattern.compile("the state of the instances of [^(]*\\((?!needs feature level)");

    /** The reason of a failure that a retry alone cannot mend. */
    public enum StepCause {
        EVENT_NOT_KEPT,
        AWAITED_EVENT_NOT_KEPT,
        WAIT_WITHOUT_KEY
    }

    /**
     * A record that stops its source until it is skipped.
     *
     * @param fault the place of the record, and why it is refused
     * @param mark names the record in a skip
     */
    public record BadRecord(String fault, String mark) {}

    private StoredTexts() {}

    /** Returns null for other steps, and for all texts of workers and operators. */
    public static @Nullable StepCause causeOf(InstanceInfo.Step step) {
        String text = step.who().isEmpty() ? step.text() : "";
        if (text.endsWith("can only be cancelled")) {
            return StepCause.EVENT_NOT_KEPT;
        }
        if (text.endsWith("the awaited event is larger than 1 MiB")) {
            return StepCause.AWAITED_EVENT_NOT_KEPT;
        }

        return text.endsWith("no event can end this wait") ? StepCause.WAIT_WITHOUT_KEY : null;
    }

    /** Returns the record that the error of a connector or task names, or null. */
    public static @Nullable BadRecord badRecord(@Nullable String error) {
        Matcher found = SKIP.matcher(error == null ? "" : error);
        return found.lookingAt() ? new BadRecord(found.group(1), found.group(2)) : null;
    }

    /**
     * Returns whether a part that a point lacks is the state of pipelines that its token may not
     * read.
     */
    public static boolean isRefusedState(String missing) {
        return REFUSED_STATE.matcher(missing).lookingAt();
    }

    /** Returns whether a point lacks a part because the cluster could not read it. */
    public static boolean isDamage(String missing) {
        return missing.startsWith("the damaged ") || STREAM.matcher(missing).lookingAt();
    }

    /** Returns whether a part that a point lacks is a namespace, a stream, a state or progress. */
    public static boolean isWholePart(String missing) {
        return NAMESPACE.matcher(missing).lookingAt()
                || STREAM.matcher(missing).lookingAt()
                || isRefusedState(missing)
                || missing.startsWith("the damaged progress ");
    }

    /** Returns the whole namespaces among the parts that a backup's point lacks. */
    public static List<String> namespaces(List<String> missing) {
        return names(NAMESPACE, missing);
    }

    /** Returns the whole streams among the parts that a backup's point lacks. */
    public static List<String> streams(List<String> missing) {
        return names(STREAM, missing);
    }

    private static List<String> names(Pattern part, List<String> missing) {
        return missing.stream()
                .map(part::matcher)
                .filter(Matcher::lookingAt)
                .map(found -> found.group(1))
                .toList();
    }

    public static boolean isLoopAtMax(InstanceInfo.Step step) {
        return step.who().isEmpty() && step.text().startsWith("the loop has reached its max of ");
    }

    /** Tells whether a step parks a compensation that a cancellation has not called. */
    public static boolean isUndecided(InstanceInfo.Step step) {
        return step.who().isEmpty() && step.text().startsWith("undecided: the cancellation ");
    }
}
