package io.hadron.control.consumer;

import io.hadron.core.consumer.model.GroupProgress;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.pipeline.model.PipelineProgress;
import io.hadron.proto.OffsetPairs;
import io.hadron.proto.wire.ProgressEntry;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts progress. Malformed entries cause an {@link IllegalArgumentException}. */
public final class ProgressWire {
    /** The order of the entries in a page. */
    public static final Comparator<ProgressEntry> ORDER =
            Comparator.comparingInt(ProgressEntry::getOwnerValue)
                    .thenComparing(ProgressEntry::getName)
                    .thenComparingLong(ProgressEntry::getStream)
                    .thenComparingInt(ProgressEntry::getPartition);

    private ProgressWire() {}

    /** Returns the head and the ranges of a group or pipeline. */
    public static GroupProgress group(ProgressEntry entry) {
        return new GroupProgress(
                entry.getHead(),
                ranges(entry.getUnfinishedList()),
                ranges(entry.getDetails().getCancelledList()));
    }

    static PipelineProgress pipeline(ProgressEntry entry) {
        long[] keyIds =
                entry.getDetails().getKeyIdsList().stream()
                        .limit(2L * PipelineProgress.MAX_KEY_IDS + 2)
                        .mapToLong(Long::longValue)
                        .toArray();
        return new PipelineProgress(
                entry.getHead(), pairs(ranges(entry.getUnfinishedList()).bounds()), pairs(keyIds));
    }

    private static SortedMap<Long, Long> pairs(long[] numbers) {
        if (numbers.length % 2 != 0) {
            throw new IllegalArgumentException("a pair is incomplete");
        }
        SortedMap<Long, Long> pairs = new TreeMap<>();
        for (int i = 0; i < numbers.length; i += 2) {
            pairs.put(numbers[i], numbers[i + 1]);
        }
        return pairs;
    }

    static OffsetRanges ranges(List<Long> set) {
        if (set.size() > 2 * GroupProgress.MAX_RANGES) {
            throw new IllegalArgumentException(
                    "there are more than " + GroupProgress.MAX_RANGES + " ranges");
        }
        return OffsetRanges.ofBounds(OffsetPairs.decode(set));
    }

    static List<Long> set(OffsetRanges ranges) {
        return OffsetPairs.encode(ranges.bounds());
    }
}
