package io.hadron.operations.backup.restore;

import io.hadron.core.text.Plural;
import io.hadron.operations.backup.format.BadFile;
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

    /** Names the offsets that the run could not read, and those that {@code --accept-loss} passes. */
    static List<String> damaged(LostRanges lost, List<SavedStream> streams) {
        List<String> warnings = new ArrayList<>();
        for (BadFile file : lost.files()) {
            warnings.add(
                    file.getMessage()
                            + ". Its records are lost, including those of transactions that were open at the point before it");
        }
        for (SavedStream stream : streams) {
            stream.damage().ifPresent(part -> warnings.add("the point lacks " + part));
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
