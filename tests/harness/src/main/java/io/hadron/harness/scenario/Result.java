package io.hadron.harness.scenario;

import java.util.List;
import java.util.Map;

/**
 * The result of a scenario.
 *
 * @param played options of the run
 * @param operations number of client operations
 * @param outage times without acknowledged writes, as text
 * @param problems broken promises and failed expectations; empty = good
 * @param notes further observations
 */
public record Result(
        String id,
        Verdict verdict,
        TrialOptions played,
        long operations,
        String outage,
        List<String> problems,
        List<String> notes,
        long seconds) {
    /** The verdict on a scenario. */
    public enum Verdict {
        /** All expectations were met. */
        GOOD,
        /** A pause missed its limit, and all other expectations were met. */
        SLOW,
        /** A record was lost or wrong, another expectation was not met, or the run broke off. */
        BAD,
        /** The scenario did not run. */
        SKIPPED;

        /** Returns the verdict as reports print it. */
        public String word() {
            return switch (this) {
                case GOOD -> "good";
                case SLOW -> "missed pause";
                case BAD -> "BAD";
                case SKIPPED -> "skipped";
            };
        }
    }

    public Result {
        problems = List.copyOf(problems);
        notes = List.copyOf(notes);
    }

    static Result skipped(Scenario scenario, String why) {
        TrialOptions none = new TrialOptions(0, 0, false, 0, "", Map.of());
        return new Result(scenario.id(), Verdict.SKIPPED, none, 0, "-", List.of(), List.of(why), 0);
    }
}
