package io.hadron.operations.backup.format;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The offsets that a restore passes because of damage, and the files that cannot be read. */
public final class LostRanges {
    private final Map<PartitionKey, NavigableMap<Long, Long>> ranges = new HashMap<>();
    private final NavigableMap<String, BadFile> files = new TreeMap<>();

    /** Adds offsets that no earlier range has, and joins them with their neighbors. */
    void add(PartitionKey partition, long from, long end) {
        if (from >= end) {
            return;
        }
        NavigableMap<Long, Long> lost = ranges.computeIfAbsent(partition, _ -> new TreeMap<>());
        Map.Entry<Long, Long> before = lost.lowerEntry(from);
        Long after = lost.remove(end);
        lost.put(
                before != null && before.getValue() == from ? before.getKey() : from,
                after == null ? end : after);
    }

    /** Notes a file whose pieces are unknown. Only damage can be passed. */
    public void add(BadFile file) {
        if (!file.isDamage()) {
            throw file;
        }
        files.putIfAbsent(file.file(), file);
    }

    /** Maps the first offset of each range to its end. */
    public NavigableMap<Long, Long> of(PartitionKey partition) {
        return Collections.unmodifiableNavigableMap(
                ranges.getOrDefault(partition, Collections.emptyNavigableMap()));
    }

    public List<BadFile> files() {
        return List.copyOf(files.values());
    }
}
