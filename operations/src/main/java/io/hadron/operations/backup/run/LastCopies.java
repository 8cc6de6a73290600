package io.hadron.operations.backup.run;

import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.operations.backup.format.Contents;
import io.hadron.operations.backup.format.PartitionKey;
import io.hadron.operations.backup.format.SavedPartition;
import io.hadron.operations.backup.format.SavedStream;
import java.util.HashMap;
import java.util.Map;

/** Finds the chains that have the last copies of the offsets that a point lacks through damage. */
final class LastCopies {
    private static final SavedPartition ABSENT = new SavedPartition(0, 0, 0, "", 0, 0);

    /** The damaged offsets that no chain so far is known to have. */
    private final Map<PartitionKey, OffsetRanges> wanted = new HashMap<>();

    LastCopies(Contents newest) {
        partitions(newest).forEach((key, saved) -> wanted.put(key, saved.damaged()));
    }

    boolean areFound() {
        return wanted.values().stream().allMatch(OffsetRanges::isEmpty);
    }

    /**
     * Takes the first and last point of the next older chain, and returns whether it must stay. A
     * point between them may have any offset that not both of them lack.
     */
    boolean mayBeIn(Contents firstPoint, Contents lastPoint) {
        Map<PartitionKey, SavedPartition> firsts = partitions(firstPoint);
        Map<PartitionKey, SavedPartition> lasts = partitions(lastPoint);
        boolean needed = false;
        for (Map.Entry<PartitionKey, OffsetRanges> hole : wanted.entrySet()) {
            SavedPartition first = firsts.getOrDefault(hole.getKey(), ABSENT);
            SavedPartition last = lasts.getOrDefault(hole.getKey(), ABSENT);
            OffsetRanges reached = hole.getValue().below(Math.max(first.end(), last.end()));
            needed |=
                    !reached.minus(first.damaged()).isEmpty()
                            || !reached.minus(last.damaged()).isEmpty();
            hole.setValue(without(without(hole.getValue(), first), last));
        }
        return needed;
    }

    private static OffsetRanges without(OffsetRanges offsets, SavedPartition saved) {
        return offsets.minus(offsets.below(saved.end()).minus(saved.damaged()));
    }

    private static Map<PartitionKey, SavedPartition> partitions(Contents contents) {
        Map<PartitionKey, SavedPartition> all = new HashMap<>();
        for (SavedStream stream : contents.streams()) {
            for (int index = 0; index < stream.partitions().size(); index++) {
                all.put(new PartitionKey(stream.id(), index), stream.partitions().get(index));
            }
        }
        return all;
    }
}
