package io.hadron.operations.link;

import io.hadron.client.internal.admin.MirrorRow;
import io.hadron.operations.Figures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The records and the progress that a promotion may lose. An unknown value counts as a risk. */
final class PromotionRisks {
    /** By stream, then by partition. */
    private final SortedMap<String, List<MirrorRow>> rows = new TreeMap<>();

    PromotionRisks(List<MirrorRow> status) {
        status.stream()
                .sorted(Comparator.comparingInt(MirrorRow::partition))
                .forEach(
                        row -> rows.computeIfAbsent(row.stream(), _ -> new ArrayList<>()).add(row));
    }

    /** Returns the streams of the source that have answered. */
    List<String> reachableSources() {
        return all().filter(row -> row.sourceEnd() >= 0).map(MirrorRow::source).distinct().toList();
    }

    /** Takes newer ends of the source, which may have more partitions by now. */
    void update(Map<String, List<Long>> sourceEnds) {
        for (List<MirrorRow> stream : rows.values()) {
            List<Long> ends = sourceEnds.getOrDefault(stream.getFirst().source(), List.of());
            stream.replaceAll(row ->
                    row.sourceEnd() < 0
                            ? row
                            : updated(
                                    row,
                                    row.partition() < ends.size()
                                            ? ends.get(row.partition())
                                            : -1));
            MirrorRow first = stream.getFirst();
            for (int partition = stream.size(); partition < ends.size(); partition++) {
                stream.add(
                        new MirrorRow(
                                first.stream(),
                                partition,
                                first.link(),
                                first.source(),
                                first.state(),
                                0,
                                ends.get(partition),
                                first.lagMs(),
                                0,
                                "the mirror lacks this partition",
                                0,
                                List.of(),
                                List.of()));
            }
        }
    }

    private static MirrorRow updated(MirrorRow row, long sourceEnd) {
        boolean known = sourceEnd >= row.sourceEnd();
        return new MirrorRow(
                row.stream(),
                row.partition(),
                row.link(),
                row.source(),
                row.state(),
                row.end(),
                known ? sourceEnd : -1,
                row.lagMs(),
                row.lostOffsets(),
                known ? row.problem() : "the source did not confirm its end",
                row.unprovenAt(),
                row.warnings(),
                row.pipelines());
    }

    List<Long> ends(String stream) {
        return of(stream).stream().map(MirrorRow::end).toList();
    }

    boolean isSafe(String stream) {
        return !of(stream).isEmpty() && of(stream).stream().allMatch(MirrorRow::isCaughtUp);
    }

    List<PromotionResult.Partition> partitions() {
        return all().map(row -> new PromotionResult.Partition(MirrorPartition.of(row), loss(row)))
                .toList();
    }

    private static @Nullable String loss(MirrorRow row) {
        if (row.end() < 0) {
            return "unknown: the mirror's leader does not answer";
        }
        if (row.sourceEnd() < 0) {
            return "all from offset "
                    + row.end()
                    + " on; last complete "
                    + Figures.age(row.lagMs())
                    + " ago";
        }
        return row.lagRecords() == 0
                ? null
                : "offsets " + row.end() + " to " + (row.sourceEnd() - 1);
    }

    private List<MirrorRow> of(String stream) {
        return rows.getOrDefault(stream, List.of());
    }

    private Stream<MirrorRow> all() {
        return rows.values().stream().flatMap(List::stream);
    }
}
