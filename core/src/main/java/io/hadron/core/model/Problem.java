package io.hadron.core.model;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An error that keeps a change from being applied.
 *
 * @param message the error, with the names of the objects concerned
 * @param advice how to correct the error; may be empty
 */
public record Problem(ProblemCode code, Place place, String message, String advice) {
    public static Problem of(ProblemCode code, String message, String advice) {
        return new Problem(code, Place.NONE, message, advice);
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
                + message
                + (advice.isEmpty() ? "" : "; " + advice);
    }
}
