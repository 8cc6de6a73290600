package io.hadron.core.model;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An error that keeps a change from being applied.
 *
 * @param text the error, with the names of the objects concerned
 * @param advice how to correct the error; may be empty
 * @param missingObject the document names an object that does not exist; needed only where the code
 *     does not say so
 */
public record Problem(
        ProblemCode code, Place place, NamingText text, String advice, boolean missingObject) {
    public Problem(ProblemCode code, Place place, NamingText text, String advice) {
        this(code, place, text, advice, false);
    }

    public Problem(ProblemCode code, Place place, String message, String advice) {
        this(code, place, NamingText.of(message), advice);
    }

    public static Problem of(ProblemCode code, String message, String advice) {
        return new Problem(code, Place.NONE, message, advice);
    }

    public String message() {
        return text.text();
    }

    public Problem aboutMissingObject() {
        return new Problem(code, place, text, advice, true);
    }

    /** Orders problems by the given files, then by line. Problems without a file come last. */
    public static Comparator<Problem> inOrderOf(List<String> files) {
        Map<String, Integer> order = new TreeMap<>();
        files.forEach(file -> order.putIfAbsent(file, order.size()));
        return Comparator.comparingInt((Problem problem) ->
                        order.getOrDefault(problem.place().file(), files.size()))
                .thenComparingInt(problem -> problem.place().line())
                .thenComparingInt(problem -> problem.place().column());
    }

    /** Returns {@code file:line: message; advice}. */
    @Override
    public String toString() {
        String where = place.toString();
        return (where.isEmpty() ? "" : where + ": ")
                + message()
                + (advice.isEmpty() ? "" : "; " + advice);
    }
}
