package io.hadron.ddl;

import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.text.Plural;
import java.util.ArrayList;
import java.util.List;

/** Collects problems up to a limit. */
final class Problems {
    private final List<Problem> found = new ArrayList<>();
    private int count;
    private boolean stopped;

    Problem add(ProblemCode code, Place place, String message, String advice) {
        var problem = new Problem(code, place, message, advice);
        count++;
        if (found.size() < DdlLimits.MAX_PROBLEMS) {
            found.add(problem);
        }
        return problem;
    }

    /** Takes back a problem that has turned out to follow from another one. */
    void withdraw(Problem problem) {
        if (found.remove(problem)) {
            count--;
        }
    }

    int count() {
        return count;
    }

    boolean isFull() {
        return stopped || count >= DdlLimits.MAX_PROBLEMS;
    }

    /** Ends the reading. */
    void stop() {
        stopped = true;
    }

    /**
     * @param files the names of the files in the order in which they were given
     */
    List<Problem> all(List<String> files) {
        List<Problem> all = new ArrayList<>(found);
        all.sort(Problem.inOrderOf(files));
        if (count > all.size()) {
            all.add(
                    Problem.of(
                            ProblemCode.TOO_LARGE,
                            Plural.of(count - all.size(), "more problem is", "more problems are")
                                    + " not shown",
                            "fix these first"));
        }
        return all;
    }
}
