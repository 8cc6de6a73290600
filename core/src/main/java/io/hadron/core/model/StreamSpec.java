package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * The specification of a stream, with all defaults filled in.
 *
 * @param partitions 1 to 10,000; can be raised but not lowered
 * @param replicas copies of each partition, 1 to 7
 * @param maxRecordSize maximum size of a record (key, value and headers), up to 100 MiB
 * @param dedupe null unless the type is OutTable
 * @param mirror null unless the stream is a read-only copy
 */
public record StreamSpec(
        StreamType type,
        int partitions,
        int replicas,
        Retention retention,
        DataSize maxRecordSize,
        @Nullable Dedupe dedupe,
        @Nullable MirrorSpec mirror) {
    public static final int MAX_PARTITIONS = 10_000;
    public static final int MAX_REPLICAS = 7;
    public static final DataSize DEFAULT_MAX_RECORD_SIZE = DataSize.ofMib(1);
    public static final DataSize LARGEST_RECORD_SIZE = DataSize.ofMib(100);

    public StreamSpec {
        Range.check("partitions", partitions, 1, MAX_PARTITIONS);
        Range.check("replicas", replicas, 1, MAX_REPLICAS);
        Range.check("maxRecordSize", maxRecordSize.bytes(), 1, LARGEST_RECORD_SIZE.bytes());
    }

    /** A stream that is no mirror. */
    public StreamSpec(
            StreamType type,
            int partitions,
            int replicas,
            Retention retention,
            DataSize maxRecordSize,
            @Nullable Dedupe dedupe) {
        this(type, partitions, replicas, retention, maxRecordSize, dedupe, null);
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
        return new StreamSpec(type, count, replicas, retention, maxRecordSize, dedupe, mirror);
    }

    public StreamSpec withReplicas(int count) {
        return new StreamSpec(type, partitions, count, retention, maxRecordSize, dedupe, mirror);
    }

    public StreamSpec withMaxRecordSize(DataSize size) {
        return new StreamSpec(type, partitions, replicas, retention, size, dedupe, mirror);
    }

    public StreamSpec withMirror(@Nullable MirrorSpec origin) {
        return new StreamSpec(type, partitions, replicas, retention, maxRecordSize, dedupe, origin);
    }

    public boolean isMirror() {
        return mirror != null;
    }

    /** Returns true for a mirror that copies over this link. */
    public boolean usesLink(String name) {
        return mirror instanceof MirrorSpec.Linked linked && linked.link().equals(name);
    }
}
