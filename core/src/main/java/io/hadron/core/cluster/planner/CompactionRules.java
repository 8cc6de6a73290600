package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules for the spec of a stream with key compaction, and for its changes. */
final class CompactionRules {
    private CompactionRules() {}

    /**
     * @param now null for a new stream
     */
    static List<Problem> problems(
            DesiredObject wish, @Nullable StreamSpec now, StreamSpec next, int level) {
        List<Problem> problems = new ArrayList<>();
        boolean compact = next.retention().compact();
        if (compact && next.type() == StreamType.OUT_TABLE) {
            problems.add(
                    refusal(
                            wish,
                            "spec.retention.compact",
                            "an OutTable stream cannot be compacted",
                            "remove compact, or use type: Standard"));
        }
        if (level >= FeatureLevel.FROM_KAFKA) {
            return problems;
        }
        if (compact && next.retention().size() != null) {
            problems.add(
                    early(
                            wish,
                            "spec.retention.size",
                            "a compacted stream cannot have retention.size"));
        }
        if (now != null && ends(now, next)) {
            problems.add(
                    early(wish, "spec.retention.compact", "key compaction cannot be turned off"));
        }
        if (now != null && movesKeys(now, next)) {
            problems.add(
                    early(
                            wish,
                            "spec.partitions",
                            "a compacted stream cannot get more partitions"));
        }
        return problems;
    }

    /** Notes that the log may have holes, when key compaction is or has been turned off. */
    static StreamSpec remembered(@Nullable StreamSpec now, StreamSpec next) {
        return now != null && (now.wasCompacted() || ends(now, next))
                ? next.withWasCompacted(true)
                : next;
    }

    static List<String> losses(StreamSpec now, StreamSpec next, int level) {
        List<String> losses = new ArrayList<>(losses(now.retention(), next.retention()));
        if (level < FeatureLevel.FROM_KAFKA) {
            return losses;
        }
        if (ends(now, next)) {
            losses.add(
                    "key compaction ends: replaced records and deleted keys are no longer removed");
        }
        if (movesKeys(now, next)) {
            losses.add(
                    "keys move to other partitions, where new records and tombstones do not replace their old records");
        }
        return losses;
    }

    private static boolean ends(StreamSpec now, StreamSpec next) {
        return now.retention().compact() && !next.retention().compact();
    }

    private static boolean movesKeys(StreamSpec now, StreamSpec next) {
        return next.retention().compact() && next.partitions() > now.partitions();
    }

    private static List<String> losses(Retention now, Retention next) {
        if (!next.compact()) {
            return List.of();
        }
        if (!now.compact()) {
            return List.of("all records but the newest of each key are lost");
        }
        List<String> losses = new ArrayList<>();
        if (next.compactAfter().compareTo(now.compactAfter()) < 0) {
            losses.add("replaced records are removed sooner");
        }
        if (next.tombstoneTime().compareTo(now.tombstoneTime()) < 0) {
            losses.add("tombstones are removed sooner, so slow readers may miss deletions");
        }
        return losses;
    }

    private static Problem early(DesiredObject wish, String field, String message) {
        return refusal(
                wish,
                field,
                message + " below feature level " + FeatureLevel.FROM_KAFKA,
                "raise the level with: hadron cluster upgrade");
    }

    private static Problem refusal(
            DesiredObject wish, String field, String message, String advice) {
        return new Problem(
                ProblemCode.INVALID_VALUE,
                wish.origin().of(field),
                wish.ref() + ": " + message,
                advice);
    }
}
