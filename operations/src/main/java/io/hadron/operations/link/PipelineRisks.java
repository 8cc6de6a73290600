package io.hadron.operations.link;

import io.hadron.client.internal.admin.FollowerRow;
import io.hadron.client.internal.admin.MirrorRow;
import io.hadron.operations.Figures;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Judges the copy of one pipeline by two probes. If no partition has changed between them, all
 * copied states held at one moment. An unknown value counts as a risk.
 */
final class PipelineRisks {
    final String name;
    final String input;
    private final List<FollowerRow> before;
    private final List<FollowerRow> rows;
    private final long partitions;
    private final boolean copying;

    PipelineRisks(String name, String input, List<MirrorRow> first, List<MirrorRow> second) {
        this.name = name;
        this.input = input;
        this.before = own(name, first);
        this.rows = own(name, second);
        List<MirrorRow> inputs = second.stream().filter(row -> row.stream().equals(input)).toList();
        this.partitions = inputs.size();
        this.copying = inputs.stream().allMatch(row -> row.problem().isEmpty());
    }

    private static List<FollowerRow> own(String name, List<MirrorRow> status) {
        return status.stream()
                .flatMap(row -> row.pipelines().stream())
                .filter(row -> row.pipeline().equals(name))
                .toList();
    }

    boolean isComplete() {
        return partitions > 0 && rows.stream().filter(FollowerRow::complete).count() == partitions;
    }

    boolean isPaused() {
        return rows.stream().anyMatch(FollowerRow::paused);
    }

    long open() {
        return sum(FollowerRow::open);
    }

    List<String> otherOutputs() {
        return rows.stream().flatMap(row -> row.otherOutputs().stream()).distinct().toList();
    }

    /** Returns true if the source moves by itself, so that a further probe may find it at rest. */
    boolean maySettle() {
        return risk() != null && isFresh() && sum(FollowerRow::taken) == 0;
    }

    /** Returns the work that may repeat, or null if none does. */
    @Nullable String risk() {
        if (!isComplete()) {
            return "all its events, if it is resumed: it has no complete copy";
        }
        if (!isFresh()) {
            boolean dated = rows.stream().allMatch(row -> row.ageMs() >= 0);
            return "all stages and outputs since its last copy"
                    + (dated
                            ? ", "
                                    + Figures.age(
                                            rows.stream()
                                                    .mapToLong(FollowerRow::ageMs)
                                                    .max()
                                                    .orElse(0))
                                    + " ago"
                            : "");
        }
        if (sum(FollowerRow::taken) > 0) {
            return "the tasks at the source's workers: " + Figures.count(sum(FollowerRow::taken));
        }
        if (sum(FollowerRow::unplaced) > 0) {
            return "the outputs that the source is still writing: "
                    + Figures.count(sum(FollowerRow::unplaced));
        }
        if (sum(FollowerRow::workers) > 0) {
            return "the stages of its open instances, since the source still has workers";
        }
        return stamps(before).equals(stamps(rows))
                ? null
                : "its latest stages: it still changes at the source";
    }

    /** Returns the way to a planned promotion; null if the copy only has to catch up. */
    @Nullable String advice() {
        if (risk() == null || !isFresh()) {
            return null;
        }
        if (sum(FollowerRow::taken) + sum(FollowerRow::workers) > 0) {
            return "let the source's workers of "
                    + name
                    + " finish their tasks, stop them, and repeat the command";
        }
        return sum(FollowerRow::unplaced) > 0
                ? "stop the source's workers, and repeat the command; if outputs stay, see there: hadron describe Pipeline/"
                        + name
                : "stop the source's producers and workers, pause its schedules, and repeat the command";
    }

    PromotionResult.Pipeline row(boolean held) {
        return new PromotionResult.Pipeline(
                name,
                input,
                isComplete(),
                risk() == null,
                isComplete() ? open() : null,
                held || isPaused(),
                risk());
    }

    private boolean isFresh() {
        return copying && isComplete() && rows.stream().allMatch(FollowerRow::fresh);
    }

    private long sum(ToLongFunction<FollowerRow> count) {
        return rows.stream().mapToLong(count).sum();
    }

    private static List<Long> stamps(List<FollowerRow> rows) {
        return rows.stream().map(FollowerRow::stamp).toList();
    }
}
