package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.DesiredObject;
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
    static List<Problem> problems(DesiredObject wish, @Nullable StreamSpec now, StreamSpec next) {
        List<Problem> problems = new ArrayList<>();
        boolean compact = next.retention().compact();
        if (compact && next.retention().size() != null) {
            problems.add(
                    refusal(
                            wish,
                            "spec.retention.size",
                            "a compacted stream cannot have retention.size",
                            "remove size; retention.time can limit a compacted stream"));
        }
        if (compact && next.type() == StreamType.OUT_TABLE) {
            problems.add(
                    refusal(
                            wish,
                            "spec.retention.compact",
                            "an OutTable stream cannot be compacted",
                            "remove compact, or use type: Standard"));
        }
        if (now == null) {
            return problems;
        }
        if (now.retention().compact() && !compact) {
            problems.add(
                    refusal(
                            wish,
                            "spec.retention.compact",
                            "key compaction cannot be turned off",
                            "keep compact: true, or make a new stream"));
        }
        if (compact && next.partitions() > now.partitions()) {
            problems.add(
                    refusal(
                            wish,
                            "spec.partitions",
                            "a compacted stream cannot get more partitions: keys would move, and their old records would stay",
                            "keep partitions: " + now.partitions() + ", or make a new stream"));
        }
        return problems;
    }

    static List<String> losses(Retention now, Retention next) {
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

    private static Problem refusal(
            DesiredObject wish, String field, String message, String advice) {
        return new Problem(
                ProblemCode.INVALID_VALUE,
                wish.origin().of(field),
                wish.ref() + ": " + message,
                advice);
    }
}
