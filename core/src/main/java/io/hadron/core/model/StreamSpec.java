package io.hadron.core.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The specification of a stream, with all defaults filled in.
 *
 * @param partitions 1 to 10,000; can be raised but not lowered
 * @param replicas copies of each partition, 1 to 7
 * @param maxRecordSize maximum size of a record (key, value and headers), up to 100 MiB
 * @param dedupe null unless the type is OutTable
 * @param mirror null unless the stream is a read-only copy
 * @param offsets null in a document that leaves the kind as it is, and in a stored spaced stream
 * @param wasCompacted whether key compaction has been turned off, so that the log may have holes
 * @param grows whether nobody has chosen the replicas, and they are still below the cluster's
 *     default
 */
public record StreamSpec(
        StreamType type,
        int partitions,
        int replicas,
        Retention retention,
        DataSize maxRecordSize,
        @Nullable Dedupe dedupe,
        @Nullable MirrorSpec mirror,
        @Nullable OffsetKind offsets,
        Timestamps timestamps,
        boolean wasCompacted,
        boolean grows)
        implements Spec {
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
                type == StreamType.OUT_TABLE ? Dedupe.DEFAULT : null,
                null,
                null,
                Timestamps.PRODUCER,
                false,
                false);
    }

    /** One partition, one replica, unlimited retention. */
    public static StreamSpec standard() {
        return new StreamSpec(
                StreamType.STANDARD, 1, 1, Retention.UNLIMITED, DEFAULT_MAX_RECORD_SIZE);
    }

    public StreamSpec withPartitions(int count) {
        return withSizes(count, replicas, grows, retention, maxRecordSize);
    }

    /** Returns the stream with a chosen number of replicas. */
    public StreamSpec withReplicas(int count) {
        return withReplicas(count, false);
    }

    public StreamSpec withReplicas(int count, boolean growing) {
        return withSizes(partitions, count, growing, retention, maxRecordSize);
    }

    public StreamSpec withRetention(Retention kept) {
        return withSizes(partitions, replicas, grows, kept, maxRecordSize);
    }

    public StreamSpec withMaxRecordSize(DataSize size) {
        return withSizes(partitions, replicas, grows, retention, size);
    }

    public StreamSpec withMirror(@Nullable MirrorSpec origin) {
        return withLog(origin, offsets, timestamps, wasCompacted);
    }

    public StreamSpec withOffsets(@Nullable OffsetKind kind) {
        return withLog(mirror, kind, timestamps, wasCompacted);
    }

    public StreamSpec withTimestamps(Timestamps rules) {
        return withLog(mirror, offsets, rules, wasCompacted);
    }

    public StreamSpec withWasCompacted(boolean was) {
        return withLog(mirror, offsets, timestamps, was);
    }

    public boolean isDense() {
        return offsets == OffsetKind.DENSE;
    }

    /** Returns true if key compaction is on, or has been. */
    public boolean isEverCompacted() {
        return retention.compact() || wasCompacted;
    }

    public boolean isMirror() {
        return mirror != null;
    }

    /** Returns true for a mirror that copies over this link. */
    public boolean usesLink(String name) {
        return mirror instanceof MirrorSpec.Linked linked && linked.link().equals(name);
    }

    @Override
    public Kind kind() {
        return Kind.STREAM;
    }

    @Override
    public List<SpecReference> references(ObjectRef self) {
        return mirror instanceof MirrorSpec.Linked source
                ? List.of(
                        SpecReference.needs("mirror.link", ObjectRef.of(Kind.LINK, source.link())))
                : List.of();
    }

    @Override
    public String fingerprint() {
        return fingerprint(OmittedCounts.NONE);
    }

    public String fingerprint(OmittedCounts omitted) {
        return ", wish=StreamWish[type=%s, partitions=%s, replicas=%s, retention=%s, maxRecordSize=%s, dedupe=%s%s]"
                .formatted(
                        type,
                        omitted.partitions() ? null : partitions,
                        omitted.replicas() ? null : replicas,
                        retention,
                        maxRecordSize,
                        dedupe,
                        (mirror == null ? "" : ", mirror=" + mirror)
                                + (offsets == null ? "" : ", offsets=" + offsets)
                                + (timestamps.equals(Timestamps.PRODUCER) ? "" : ", " + timestamps)
                                + (wasCompacted ? ", wasCompacted" : "")
                                + (grows ? ", grows" : ""));
    }

    private StreamSpec withSizes(
            int partitions,
            int replicas,
            boolean grows,
            Retention retention,
            DataSize maxRecordSize) {
        return new StreamSpec(
                type,
                partitions,
                replicas,
                retention,
                maxRecordSize,
                dedupe,
                mirror,
                offsets,
                timestamps,
                wasCompacted,
                grows);
    }

    private StreamSpec withLog(
            @Nullable MirrorSpec mirror,
            @Nullable OffsetKind offsets,
            Timestamps timestamps,
            boolean wasCompacted) {
        return new StreamSpec(
                type,
                partitions,
                replicas,
                retention,
                maxRecordSize,
                dedupe,
                mirror,
                offsets,
                timestamps,
                wasCompacted,
                grows);
    }
}
