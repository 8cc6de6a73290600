package io.hadron.harness.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * X5: judges the uses of a token against its revocation. Times are those of {@link Recorder#now}.
 *
 * @param called the start of the call that revoked the token
 * @param answered the end of that call
 * @param cut a node that could not learn of the revocation; null = none
 */
public record RevocationChecker(long called, long answered, @Nullable Cut cut) {
    private static final long BAR_MICROS = 5_000_000;

    /** A node looks at the age of its metadata twice a second. */
    private static final Duration TICKS = Duration.ofSeconds(1);

    /** A node without the cluster controller, from the time {@code since}. */
    public record Cut(int node, long since, Duration maxStale) {
        /** Returns the time from which the node must refuse. */
        public long deadline() {
            return since + maxStale.plus(TICKS).toNanos() / 1_000;
        }
    }

    /** Returns the last violation for each kind of use and each node. */
    public List<String> check(List<TokenUse> uses) {
        Map<String, String> found = new TreeMap<>();
        for (TokenUse use : uses) {
            String fault = fault(use);
            if (fault != null) {
                String subject = "X5: " + use.kind() + " of the client of node-" + (use.node() + 1);
                found.put(subject, subject + " " + fault);
            }
        }
        List<String> problems = new ArrayList<>(found.values());
        if (cut != null
                && uses.stream().noneMatch(use -> isBehindCut(use) && use.begun() > answered)) {
            problems.add("the cut had no effect: its node accepted nothing after the revocation");
        }
        return problems;
    }

    private @Nullable String fault(TokenUse use) {
        if (cut != null && isBehindCut(use)) {
            return use.begun() > cut.deadline()
                    ? "began " + (use.begun() - cut.since()) / 1_000 + " ms after the cut"
                    : null;
        }
        if (use.begun() > answered) {
            return "began " + (use.begun() - answered) / 1_000 + " ms after the confirmation";
        }
        return use.ended() > called + BAR_MICROS
                ? "ended " + (use.ended() - called) / 1_000 + " ms after the call to revoke"
                : null;
    }

    /** The node still reaches its peers, so it stays a leader, also for clients of other nodes. */
    private boolean isBehindCut(TokenUse use) {
        return cut != null && (use.node() == cut.node() || !use.kind().isLocal());
    }

    /** Returns the measured times, for the report. */
    public String summary(List<TokenUse> uses) {
        String text =
                "the last use ended %d ms after the call to revoke, which took %d ms"
                        .formatted(lastMs(uses, false, called), (answered - called) / 1_000);
        return cut == null
                ? text
                : "%s; behind the cut it ended %d ms after the cut, with a maxStale of %d ms"
                        .formatted(
                                text, lastMs(uses, true, cut.since()), cut.maxStale().toMillis());
    }

    private long lastMs(List<TokenUse> uses, boolean behindCut, long from) {
        return uses.stream()
                .filter(use -> isBehindCut(use) == behindCut)
                .mapToLong(use -> (use.ended() - from) / 1_000)
                .reduce(0, Math::max);
    }
}
