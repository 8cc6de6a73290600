package io.hadron.operations.backup.restore;

import io.hadron.core.text.Plural;
import io.hadron.operations.backup.format.BadFile;
import io.hadron.operations.backup.format.Coverage;
import io.hadron.operations.backup.format.LostRanges;
import io.hadron.operations.backup.format.PartitionKey;
import io.hadron.operations.backup.format.SavedPartition;
import io.hadron.operations.backup.format.SavedStream;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the operator which records a restore cannot bring back. */
final class LossWarnings {
    private static final int MAX_RANGES = 10;

    private LossWarnings() {}

    /** Names the streams whose records were lost before a point could save them. */
    static List<String> unsaved(List<Draft> drafts) {
        return drafts.stream()
                .flatMap(draft -> Stream.ofNullable(draft.records()))
                .filter(stream ->
                        stream.partitions().stream().anyMatch(SavedPartition::lacksRecords))
                .map(stream ->
                        "the point lacks some records of "
                                + stream.name()
                                + " (deleted before a point could save them)")
                .toList();
    }

    /** Returns the wanted parts that the point's run could not save. */
    static List<String> shortfalls(
            Coverage coverage, RestoreOptions options, List<SavedStream> streams) {
        if (options.streams().isEmpty()) {
            return coverage.shortfalls();
        }
        List<String> parts = new ArrayList<>();
        for (SavedStream stream : streams) {
            stream.damage().ifPresent(parts::add);
            String progress = Coverage.ofProgress(stream.name());
            if (options.as() == null && coverage.lackedParts().contains(progress)) {
                parts.add(progress);
            }
        }
        return parts;
    }

    /** Names the files and offsets that {@code --accept-loss} passes. */
    static List<String> damaged(LostRanges lost, List<SavedStream> streams) {
        List<String> warnings = new ArrayList<>();
        for (BadFile file : lost.files()) {
            warnings.add(
                    file.getMessage()
                            + ". Its records are lost, including those of transactions that were open at the point before it");
        }
        for (SavedStream stream : streams) {
            for (int index = 0; index < stream.partitions().size(); index++) {
                NavigableMap<Long, Long> ranges = lost.of(new PartitionKey(stream.id(), index));
                if (!ranges.isEmpty()) {
                    warnings.add(stream.name() + "/" + index + " lacks " + describe(ranges));
                }
            }
        }
        return warnings;
    }

    private static String describe(NavigableMap<Long, Long> ranges) {
        long offsets =
                ranges.entrySet().stream()
                        .mapToLong(range -> range.getValue() - range.getKey())
                        .sum();
        return Plural.of(offsets, "damaged offset")
                + ": "
                + ranges.entrySet().stream()
                        .limit(MAX_RANGES)
                        .map(range -> range.getKey() + " to " + (range.getValue() - 1))
                        .collect(Collectors.joining(", "))
                + (ranges.size() > MAX_RANGES
                        ? ", and more, up to " + (ranges.lastEntry().getValue() - 1)
                        : "");
    }
}
