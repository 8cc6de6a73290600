package io.hadron.core.model;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * The limits up to which a stream keeps records. A null limit does not apply; without limits, all
 * records are kept.
 *
 * @param time records older than this may be dropped; at least one second
 * @param size bytes kept <em>per partition</em>; at least 1 MiB
 * @param compact whether key compaction removes the records that a newer one of their key replaces
 * @param compactAfter how long a record stays after its arrival, even if it is replaced. Documents
 *     need {@link #MIN_TIME} for this time and the next; only the simulation goes below
 * @param tombstoneTime how long a tombstone stays after all replicas have applied it
 * @param compactWithin how long a record waits for a pass at most; null for {@code tombstoneTime}
 * @param local null unless old records move to the tier. The other limits cover the whole log
 * @param deletesUnfinished whether {@code time} and {@code tombstoneTime} also delete records that
 *     a consumer still needs
 */
public record Retention(
        @Nullable Duration time,
        @Nullable DataSize size,
        boolean compact,
        Duration compactAfter,
        Duration tombstoneTime,
        @Nullable Duration compactWithin,
        @Nullable LocalRetention local,
        boolean deletesUnfinished) {
    public static final Duration DEFAULT_COMPACT_AFTER = Duration.ofMinutes(10);
    public static final Duration DEFAULT_TOMBSTONE_TIME = Duration.ofDays(1);

    /** Keeps all records. */
    public static final Retention UNLIMITED = new Retention(null, null);

    public static final Duration MIN_TIME = Duration.ofSeconds(1);
    public static final Duration MAX_TIME = Duration.ofDays(36_525);
    public static final DataSize MIN_SIZE = DataSize.ofMib(1);

    /** Keeps the newest record of each key, with the default times. */
    public static final Retention COMPACTED =
            UNLIMITED.compacted(DEFAULT_COMPACT_AFTER, DEFAULT_TOMBSTONE_TIME);

    public Retention {
        if (time != null) {
            if (time.compareTo(MIN_TIME) < 0 || time.compareTo(MAX_TIME) > 0) {
                throw new IllegalArgumentException("retention time must be 1s to 100 years");
            }
            time = time.truncatedTo(ChronoUnit.MILLIS);
        }
        if (size != null && size.compareTo(MIN_SIZE) < 0) {
            throw new IllegalArgumentException("retention size must be at least " + MIN_SIZE);
        }
        compactAfter = compact ? checked("compactAfter", compactAfter) : DEFAULT_COMPACT_AFTER;
        tombstoneTime = compact ? checked("tombstoneTime", tombstoneTime) : DEFAULT_TOMBSTONE_TIME;
        compactWithin =
                compact && compactWithin != null ? checked("compactWithin", compactWithin) : null;
    }

    /** Limits without key compaction. */
    public Retention(@Nullable Duration time, @Nullable DataSize size) {
        this(time, size, false, DEFAULT_COMPACT_AFTER, DEFAULT_TOMBSTONE_TIME, null, null, false);
    }

    /** Returns these limits with key compaction. */
    public Retention compacted(Duration after, Duration tombstones) {
        return new Retention(
                time, size, true, after, tombstones, compactWithin, local, deletesUnfinished);
    }

    public Retention withCompactWithin(Duration within) {
        return new Retention(
                time, size, compact, compactAfter, tombstoneTime, within, local, deletesUnfinished);
    }

    public Retention withLocal(@Nullable LocalRetention limits) {
        return new Retention(
                time,
                size,
                compact,
                compactAfter,
                tombstoneTime,
                compactWithin,
                limits,
                deletesUnfinished);
    }

    public Retention withDeletesUnfinished(boolean deletes) {
        return new Retention(
                time, size, compact, compactAfter, tombstoneTime, compactWithin, local, deletes);
    }

    /** Tells whether a limit or key compaction deletes records. */
    public boolean removesRecords() {
        return time != null || size != null || compact;
    }

    /** Whether old records move to the tier. Packs may remain after this has become false. */
    public boolean isTiered() {
        return local != null;
    }

    /** A record that has waited this long starts a pass, however few bytes are uncleaned. */
    public Duration longestWaitForPass() {
        return compactWithin == null ? tombstoneTime : compactWithin;
    }

    /** Tells whether the limits of {@code next} may delete records that are kept now. */
    public boolean losesDataWhenChangedTo(Retention next) {
        return isShorter(time, next.time)
                || isShorter(size, next.size)
                || ((next.time != null || next.compact)
                        && next.deletesUnfinished
                        && !deletesUnfinished);
    }

    /** This text is part of stored fingerprints, so newer fields appear only if they are set. */
    @Override
    public String toString() {
        return "Retention[time=%s, size=%s, compact=%s, compactAfter=%s, tombstoneTime=%s, compactWithin=%s%s]"
                .formatted(
                        time,
                        size,
                        compact,
                        compactAfter,
                        tombstoneTime,
                        compactWithin,
                        (local == null ? "" : ", local=" + local)
                                + (deletesUnfinished ? ", deletesUnfinished" : ""));
    }

    private static <T extends Comparable<T>> boolean isShorter(@Nullable T now, @Nullable T next) {
        return next != null && (now == null || next.compareTo(now) < 0);
    }

    private static Duration checked(String name, Duration value) {
        if (value.isNegative() || value.compareTo(MAX_TIME) > 0) {
            throw new IllegalArgumentException(name + " must be 0 to 100 years");
        }
        return value.truncatedTo(ChronoUnit.MILLIS);
    }
}
