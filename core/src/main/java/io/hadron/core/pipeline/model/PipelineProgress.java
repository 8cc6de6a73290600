package io.hadron.core.pipeline.model;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The events that a pipeline has finished in one partition.
 *
 * @param unfinished ranges below the head: the end by the first offset
 * @param keyIds the id in idempotency keys, by the first offset that has it
 */
public record PipelineProgress(
        long head, SortedMap<Long, Long> unfinished, SortedMap<Long, Long> keyIds) {
    /** Each restore adds one id. */
    public static final int MAX_KEY_IDS = 10_000;

    public PipelineProgress {
        unfinished = Collections.unmodifiableSortedMap(new TreeMap<>(unfinished));
        keyIds = Collections.unmodifiableSortedMap(new TreeMap<>(keyIds));
        long end = 0;
        for (Map.Entry<Long, Long> range : unfinished.entrySet()) {
            require(
                    range.getKey() >= end && range.getValue() > range.getKey(),
                    "ranges are empty or overlap");
            end = range.getValue();
        }
        require(end <= head, "the offsets do not fit the head");
        require(
                !keyIds.isEmpty()
                        && keyIds.firstKey() == 0
                        && keyIds.size() <= MAX_KEY_IDS
                        && Collections.min(keyIds.values()) > 0,
                "the ids of the idempotency keys are invalid");
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    /**
     * Returns the progress in a restored log. The saved cluster may have had other events from the
     * end on, and ids of objects repeat between clusters, so new events get a new id.
     */
    public PipelineProgress endingAt(long end, long newKeyId) {
        SortedMap<Long, Long> ranges = new TreeMap<>(unfinished.headMap(end));
        ranges.replaceAll((_, to) -> Math.min(to, end));
        SortedMap<Long, Long> ids = new TreeMap<>(keyIds.headMap(end));
        ids.put(end, newKeyId);
        return new PipelineProgress(Math.min(head, end), ranges, ids);
    }
}
