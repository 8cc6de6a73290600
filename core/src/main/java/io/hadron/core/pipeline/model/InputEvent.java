package io.hadron.core.pipeline.model;

import org.jspecify.annotations.Nullable;

/**
 * An event that starts an instance.
 *
 * @param keyHash see {@link #hash}
 * @param hops the number of pipelines that the event's ancestors have passed
 * @param dueMs the end of the event's delay; 0 = none
 * @param truncated the event is too large, and its bytes lack the value
 * @param size of its bytes
 * @param keyCheck 64 bits of the SHA-256 of the key, if the event has an id or its pipeline finds
 *     instances by key; 0 = unknown
 * @param id 64 bits of the SHA-256 of the CloudEvents source and id, in a pipeline that finds
 *     instances by key or drops repeated triggers; 0 = none
 * @param identity null for a record without an origin, and for an awaited event
 * @param context null for an event without a tenant and a caller
 */
public record InputEvent(
        long offset,
        long keyHash,
        int hops,
        long dueMs,
        boolean truncated,
        int size,
        long keyCheck,
        long id,
        @Nullable EventIdentity identity,
        @Nullable StartContext context) {
    /** The hash of an event without a key. */
    public static final long NO_KEY = 0;

    /** Stands for this partition as the source of an event. */
    public static final int HERE = -1;

    public InputEvent(
            long offset,
            long keyHash,
            int hops,
            long dueMs,
            boolean truncated,
            int size,
            long keyCheck) {
        this(offset, keyHash, hops, dueMs, truncated, size, keyCheck, 0, null);
    }

    public InputEvent(
            long offset,
            long keyHash,
            int hops,
            long dueMs,
            boolean truncated,
            int size,
            long keyCheck,
            long id,
            @Nullable EventIdentity identity) {
        this(offset, keyHash, hops, dueMs, truncated, size, keyCheck, id, identity, null);
    }

    public InputEvent with(StartContext known) {
        return new InputEvent(
                offset, keyHash, hops, dueMs, truncated, size, keyCheck, id, identity, known);
    }

    /** Returns the event with an identity. */
    public InputEvent with(EventIdentity known) {
        return new InputEvent(
                offset, keyHash, hops, dueMs, truncated, size, keyCheck, id, known, context);
    }

    /** Returns the event with the two hashes by which its repeats are known. */
    public InputEvent withId(long newId, long newKeyCheck) {
        return new InputEvent(
                offset,
                keyHash,
                hops,
                dueMs,
                truncated,
                size,
                newKeyCheck,
                newId,
                identity,
                context);
    }

    /** Returns the event as it is stored before {@link PipelineEntry.Safeguarded}. */
    public InputEvent withoutId() {
        return id == 0
                ? this
                : new InputEvent(
                        offset, keyHash, hops, dueMs, truncated, size, keyCheck, 0, identity);
    }

    /**
     * Combines two hashes of a key. The result is never {@link #NO_KEY}.
     *
     * @param partitioning the hash by which publishers choose a partition
     */
    public static long hash(int partitioning, int other) {
        return (long) partitioning << 32 | Integer.toUnsignedLong(other | 1);
    }

    /** Returns the event without its delay, if that is over at this time. */
    public InputEvent at(long nowMs) {
        return dueMs == 0 || dueMs > nowMs
                ? this
                : new InputEvent(
                        offset, keyHash, hops, 0, truncated, size, keyCheck, id, identity, context);
    }

    /** Returns the partition that publishers choose for the key. */
    public static int partition(long keyHash, int partitions) {
        return ((int) (keyHash >>> 32) & Integer.MAX_VALUE) % partitions;
    }
}
