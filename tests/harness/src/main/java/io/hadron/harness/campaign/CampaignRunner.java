package io.hadron.harness.campaign;

import io.hadron.harness.scenario.RecordedRun;
import io.hadron.harness.scenario.Result.Verdict;
import io.hadron.harness.scenario.ResultFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Decides which campaigns are due, runs them one at a time, and stores each verdict at once. */
final class CampaignRunner {
    static final int GOOD = 0;
    static final int FAILED = 1;
    static final int MISSED_PAUSE = 3;

    private static final Duration BRIEF_LIMIT = Duration.ofHours(1);
    private static final Duration FULL_LIMIT = Duration.ofHours(3);
    private static final int MAX_SEED = 1 << 24;

    private final Path root;
    private final List<Campaign> all;
    private final String commit;
    private final InstantSource clock;
    private final PrintStream out;
    private final ResultFile results;

    CampaignRunner(
            Path root, List<Campaign> all, String commit, InstantSource clock, PrintStream out) {
        this.root = root;
        this.all = all;
        this.commit = commit;
        this.clock = clock;
        this.out = out;
        results = new ResultFile(root.resolve(CampaignPages.FOLDER));
    }

    /** Prints the chosen campaigns in the order of a run. */
    void list(CampaignRequest request) throws IOException {
        Map<String, RecordedRun> runs = results.read();
        for (Campaign campaign : oldestFirst(request, runs)) {
            RecordedRun run = runs.get(campaign.name());
            out.printf(
                    "%-12s %-4s %-28s %s%n",
                    campaign.group().name().toLowerCase(Locale.ROOT),
                    isDue(run, request) ? "due" : "done",
                    campaign.name(),
                    run == null
                            ? "not run yet"
                            : String.join("  ", run.ended(), run.commit(), run.verdict().word()));
        }
    }

    /** Returns the exit code. It also counts the stored verdicts of campaigns that did not run. */
    int run(CampaignRequest request) throws IOException, InterruptedException {
        Instant began = clock.instant();
        Map<String, RecordedRun> runs = results.read();
        List<RecordedRun> latest = new ArrayList<>();
        int left = 0;
        for (Campaign campaign : oldestFirst(request, runs)) {
            RecordedRun run = runs.get(campaign.name());
            if (isDue(run, request)) {
                if (Duration.between(began, clock.instant()).compareTo(request.budget) < 0) {
                    run = play(campaign, request.brief, run);
                    results.put(run);
                    CampaignPages.write(root, all);
                } else {
                    left++;
                }
            }
            if (run != null) {
                latest.add(run);
            }
        }
        return sumUp(latest, left);
    }

    private List<Campaign> oldestFirst(CampaignRequest request, Map<String, RecordedRun> runs) {
        return request.choose(all).stream()
                .sorted(
                        Comparator.comparing(campaign -> {
                            RecordedRun run = runs.get(campaign.name());
                            return run == null ? Instant.MIN : Instant.parse(run.ended());
                        }))
                .toList();
    }

    private boolean isDue(@Nullable RecordedRun run, CampaignRequest request) {
        if (run == null || request.again || !run.commit().equals(commit)) {
            return true;
        }
        return switch (run.verdict()) {
            case SKIPPED -> true;
            case GOOD, SLOW -> run.brief() && !request.brief;
            // A second run of the same code could only hide a rare fault.
            case BAD -> false;
        };
    }

    private RecordedRun play(Campaign campaign, boolean brief, @Nullable RecordedRun earlier)
            throws IOException, InterruptedException {
        Path folder = root.resolve("target/campaigns").resolve(campaign.name());
        // Only the seed that failed, in a run that is at least as long, can show a correction.
        var setup =
                earlier != null && earlier.verdict() == Verdict.BAD
                        ? new Campaign.Setup(root, folder, brief && earlier.brief(), earlier.seed())
                        : new Campaign.Setup(root, folder, brief, new Random().nextInt(MAX_SEED));
        out.println(
                campaign.title(setup) + " runs; its output is in " + root.relativize(setup.log()));
        Instant began = clock.instant();
        var found = CampaignProcess.run(campaign, setup, setup.brief() ? BRIEF_LIMIT : FULL_LIMIT);
        Instant ended = clock.instant();
        long seconds = Duration.between(began, ended).toSeconds();
        out.println("  " + found.verdict().word() + " after " + seconds + " s");
        return new RecordedRun(
                campaign.name(),
                found.verdict(),
                commit,
                ended.truncatedTo(ChronoUnit.SECONDS).toString(),
                seconds,
                setup.brief(),
                setup.seed(),
                found.options(),
                found.operations(),
                found.outage(),
                found.causes().stream().map(cause -> cause.replace(root + "/", "")).toList());
    }

    private int sumUp(List<RecordedRun> latest, int left) {
        for (RecordedRun run : latest) {
            if (run.verdict() != Verdict.GOOD) {
                out.println(run.name() + " on " + run.commit() + ": " + run.verdict().word());
                run.causes().forEach(cause -> out.println("    " + cause));
            }
        }
        long slow = count(latest, Verdict.SLOW);
        long bad = count(latest, Verdict.BAD);
        long skipped = count(latest, Verdict.SKIPPED);
        out.printf(
                Locale.ROOT,
                "Latest verdicts: %d good, %d with a missed pause, %d bad, %d skipped.%n",
                count(latest, Verdict.GOOD),
                slow,
                bad,
                skipped);
        if (left > 0) {
            out.println(
                    "The budget is used up, with "
                            + left
                            + " still due. Run the command again to go on.");
        }
        if (bad + skipped > 0) {
            return FAILED;
        }
        return slow > 0 ? MISSED_PAUSE : GOOD;
    }

    private static long count(List<RecordedRun> runs, Verdict verdict) {
        return runs.stream().filter(run -> run.verdict() == verdict).count();
    }
}
