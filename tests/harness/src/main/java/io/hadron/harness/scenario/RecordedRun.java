package io.hadron.harness.scenario;

import io.hadron.harness.scenario.Result.Verdict;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The stored result of a scenario or of another campaign.
 *
 * @param commit the code that ran; empty = unknown
 * @param ended the end of the run, in ISO 8601 and UTC
 * @param options the arguments that repeat the run
 * @param operations the number of client operations, tests or seeds
 * @param outage the times without acknowledged writes, as text
 * @param causes one line for each problem, or the reason for a skip
 */
public record RecordedRun(
        String name,
        Verdict verdict,
        String commit,
        String ended,
        long seconds,
        boolean brief,
        long seed,
        String options,
        long operations,
        String outage,
        List<String> causes) {
    private static final int MAX_CAUSE_LENGTH = 200;

    public RecordedRun {
        causes = causes.stream().map(RecordedRun::firstLine).distinct().toList();
    }

    static RecordedRun of(Result result) {
        TrialOptions played = result.played();
        return new RecordedRun(
                result.id(),
                result.verdict(),
                "",
                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                result.seconds(),
                played.brief(),
                played.seed(),
                // Three nodes are the default.
                played.words().replace(" --nodes 3 ", " "),
                result.operations(),
                result.outage(),
                result.verdict() == Verdict.SKIPPED ? result.notes() : result.problems());
    }

    private static String firstLine(String text) {
        String line = text.strip().lines().findFirst().orElse("");
        return line.substring(0, Math.min(line.length(), MAX_CAUSE_LENGTH));
    }
}
