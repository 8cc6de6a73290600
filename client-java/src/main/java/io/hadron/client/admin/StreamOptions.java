package io.hadron.client.admin;

import io.hadron.client.internal.text.YamlText;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a new stream. Immutable. 0 or null chooses the default.
 *
 * @param partitions default: the node's {@code cluster.defaultPartitions}, usually 1
 * @param replicas default: the node's {@code cluster.defaultReplicas}, or 3, as soon as there are
 *     enough nodes
 * @param retentionTime records older than this may be dropped; default: keep all
 * @param retentionBytes bytes kept in each partition; default: keep all
 * @param maxRecordBytes default: 1 MiB
 * @param compact whether only the newest record of each key stays
 */
public record StreamOptions(
        int partitions,
        int replicas,
        @Nullable Duration retentionTime,
        long retentionBytes,
        int maxRecordBytes,
        boolean compact) {
    public StreamOptions {
        if (partitions < 0
                || replicas < 0
                || retentionBytes < 0
                || maxRecordBytes < 0
                || (retentionTime != null && retentionTime.isNegative())) {
            throw new IllegalArgumentException("the settings of a stream must not be negative");
        }
    }

    /** The settings of a stream without key compaction. */
    public StreamOptions(
            int partitions,
            int replicas,
            @Nullable Duration retentionTime,
            long retentionBytes,
            int maxRecordBytes) {
        this(partitions, replicas, retentionTime, retentionBytes, maxRecordBytes, false);
    }

    /** Returns the default of every setting. */
    public static StreamOptions defaults() {
        return new StreamOptions(0, 0, null, 0, 0);
    }

    /** Returns a copy with this number of partitions. */
    public StreamOptions withPartitions(int value) {
        return new StreamOptions(
                value, replicas, retentionTime, retentionBytes, maxRecordBytes, compact);
    }

    /** Returns a copy with this number of copies of each partition. */
    public StreamOptions withReplicas(int value) {
        return new StreamOptions(
                partitions, value, retentionTime, retentionBytes, maxRecordBytes, compact);
    }

    /** Returns a copy with this age limit. */
    public StreamOptions withRetentionTime(Duration value) {
        return new StreamOptions(
                partitions, replicas, value, retentionBytes, maxRecordBytes, compact);
    }

    /** Returns a copy with this size limit of each partition. */
    public StreamOptions withRetentionBytes(long value) {
        return new StreamOptions(
                partitions, replicas, retentionTime, value, maxRecordBytes, compact);
    }

    /** Returns a copy with this size limit of a record. */
    public StreamOptions withMaxRecordBytes(int value) {
        return new StreamOptions(
                partitions, replicas, retentionTime, retentionBytes, value, compact);
    }

    /** Returns a copy with or without key compaction. */
    public StreamOptions withCompact(boolean value) {
        return new StreamOptions(
                partitions, replicas, retentionTime, retentionBytes, maxRecordBytes, value);
    }

    /** Returns the YAML document of a stream with these settings. */
    public String document(String namespace, String name) {
        String retention =
                (retentionTime == null
                                ? ""
                                : "    time: " + duration(retentionTime.toMillis()) + "\n")
                        + size("    size", retentionBytes)
                        + (compact ? "    compact: true\n" : "");
        String spec =
                (partitions == 0 ? "" : "  partitions: " + partitions + "\n")
                        + (replicas == 0 ? "" : "  replicas: " + replicas + "\n")
                        + (retention.isEmpty() ? "" : "  retention:\n" + retention)
                        + size("  maxRecordSize", maxRecordBytes);
        return "kind: Stream\nmetadata:\n  namespace: "
                + YamlText.quoted(namespace)
                + "\n  name: "
                + YamlText.quoted(name)
                + "\n"
                + (spec.isEmpty() ? "" : "spec:\n" + spec);
    }

    private static String duration(long ms) {
        return inLargestUnit(ms, List.of("ms", "s", "m", "h", "d"), 1_000, 60, 60, 24);
    }

    private static String size(String field, long bytes) {
        return bytes == 0
                ? ""
                : field
                        + ": "
                        + inLargestUnit(
                                bytes, List.of("B", "KiB", "MiB", "GiB"), 1_024, 1_024, 1_024)
                        + "\n";
    }

    private static String inLargestUnit(long value, List<String> units, int... factors) {
        long rest = value;
        int unit = 0;
        while (unit < factors.length && rest % factors[unit] == 0) {
            rest /= factors[unit++];
        }
        return rest + units.get(unit);
    }
}
