package io.hadron.core.transaction.kafka;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Open batches that partitions report, and that belong to no transaction of this controller. A
 * forced recovery leaves them behind. Their outcome is lost, so only an operator ends them.
 */
public final class Leftovers {
    /** A report may be late, so it counts only if it is repeated for this long. */
    static final long PROOF_MS = 3_000;

    private static final long SILENCE_MS = 10_000;

    /** The partitions that hold leftovers of a producer id. */
    public record Leftover(long producerId, List<Long> groups, long records, long ageMs) {}

    private record Report(long firstOffset, long records, long sinceMs, long latestMs) {}

    private final Map<Long, Map<Long, Report>> byProducer = new TreeMap<>();

    void reported(long producerId, long group, long firstOffset, long records, long nowMs) {
        byProducer
                .computeIfAbsent(producerId, _ -> new TreeMap<>())
                .merge(
                        group,
                        new Report(firstOffset, records, nowMs, nowMs),
                        (old, next) ->
                                old.firstOffset() == firstOffset
                                        ? new Report(firstOffset, records, old.sinceMs(), nowMs)
                                        : next);
    }

    void ended(long producerId, long group) {
        Map<Long, Report> reports = byProducer.get(producerId);
        if (reports != null) {
            reports.remove(group);
        }
    }

    void tick(long nowMs) {
        byProducer
                .values()
                .forEach(reports ->
                        reports.values()
                                .removeIf(report -> nowMs - report.latestMs() > SILENCE_MS));
        byProducer.values().removeIf(Map::isEmpty);
    }

    public @Nullable Leftover of(long producerId) {
        Map<Long, Report> reports = byProducer.getOrDefault(producerId, Collections.emptyMap());
        long ageMs =
                reports.values().stream()
                        .mapToLong(report -> report.latestMs() - report.sinceMs())
                        .max()
                        .orElse(0);
        long records = reports.values().stream().mapToLong(Report::records).sum();
        return ageMs < PROOF_MS
                ? null
                : new Leftover(producerId, List.copyOf(reports.keySet()), records, ageMs);
    }

    public List<Leftover> all() {
        return byProducer.keySet().stream().flatMap(id -> Stream.ofNullable(of(id))).toList();
    }

    boolean isEmpty() {
        return byProducer.isEmpty();
    }
}
