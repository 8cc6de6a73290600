package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * The specification of a stream, with all defaults filled in.
 *
 * @param partitions 1 to 10,000; can be raised but not lowered
 * @param replicas copies of each partition, 1 to 7
 * @param maxRecordSize maximum size of a record (key, value and headers), up to 100 MiB
 * @param dedupe null unless the type is OutTable
 */
public record StreamSpec(
        StreamType type,
        int partitions,
        int replicas,
        Retention retention,
        DataSize maxRecordSize,
        @Nullable Dedupe dedupe) {
    public static final int MAX_PARTITIONS = 10_000;
    public static final int MAX_REPLICAS = 7;
    public static final DataSize DEFAULT_MAX_RECORD_SIZE = DataSize.ofMib(1);
    public static final DataSize LARGEST_RECORD_SIZE = DataSize.ofMib(100);

    public StreamSpec {
        Range.check("partitions", partitions, 1, MAX_PARTITIONS);
        Range.check("replicas", replicas, 1, MAX_REPLICAS);
        Range.check("maxRecordSize", maxRecordSize.bytes(), 1, LARGEST_RECORD_SIZE.bytes());
    }

    /** A stream whose type has the default settings. */
    public StreamSpec(
            StreamType type,
            int partitions,
            int replicas,
            Retention retention,
            DataSize maxRecordSize) {
        this(
                type,
                partitions,
                replicas,
                retention,
                maxRecordSize,
                type == StreamType.OUT_TABLE ? Dedupe.DEFAULT : null);
    }

    /** One partition, one replica, unlimited retention. */
    public static StreamSpec standard() {
        return new StreamSpec(
                StreamType.STANDARD, 1, 1, Retention.UNLIMITED, DEFAULT_MAX_RECORD_SIZE);
    }

    public StreamSpec withPartitions(int count) {
        return new StreamSpec(type, count, replicas, retention, maxRecordSize, dedupe);
    }

    public StreamSpec withReplicas(int count) {
        return new StreamSpec(type, partitions, count, retention, maxRecordSize, dedupe);
    }
}
