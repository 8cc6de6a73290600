package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import io.hadron.core.pipeline.state.PayloadRef.PayloadParts;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the payloads that are still needed, for each log record. The log must keep the oldest such
 * record and all later ones.
 */
public final class PayloadRefCounts {
    /** The payloads of one log record. Instances that come from rows have spans of their own. */
    static final class Span {
        long logOffset = -1;

        /** The bytes that the log had taken before this record. */
        long position;

        private int holders;

        static Span sealed(long logOffset, long position) {
            Span span = new Span();
            span.logOffset = logOffset;
            span.position = position;
            return span;
        }
    }

    /** The holders of the payloads of rows. */
    final Set<RowPayloads> onDisk = new LinkedHashSet<>();

    /** The number of held spans for each sealed record. */
    private final NavigableMap<Span, Integer> spans =
            new TreeMap<>(Comparator.comparingLong(span -> span.logOffset));

    private Span open = new Span();
    private int openBytes;
    private boolean parted;
    private long position;
    private long liveBytes;

    /** The log has values of expired instances below this position; 0 = it has none. Not stored. */
    private long purgeBelow;

    /** The same for all released values, which are too many to purge at once. Not stored. */
    private long releasedBelow;

    /**
     * Returns the next payload of the open record. It is not kept unless {@link #hold} is called.
     */
    PayloadRef next(int size) {
        PayloadRef blob = new PayloadRef(open, openBytes, size);
        openBytes += size;
        parted |= blob.isLarge();
        return blob;
    }

    PayloadRef hold(PayloadRef blob) {
        if (blob.span.holders++ == 0 && blob.logOffset() >= 0) {
            spans.merge(blob.span, 1, Integer::sum);
        }
        liveBytes += blob.size();
        return blob;
    }

    void release(PayloadRef blob) {
        Invariant.check(
                blob.span.holders > 0,
                "a payload of record %d is released twice",
                blob.logOffset());
        if (--blob.span.holders == 0 && blob.logOffset() >= 0) {
            spans.computeIfPresent(blob.span, (_, count) -> count == 1 ? null : count - 1);
        }
        liveBytes -= blob.size();
        releasedBelow = Math.max(releasedBelow, blob.logPosition() + 1);
    }

    /** Notes that payloads of rows were released, which may lie anywhere in the log. */
    void releasedAnywhere() {
        releasedBelow = Math.max(releasedBelow, position + 1);
    }

    /** Closes the open record. */
    void seal(long logOffset, int recordBytes) {
        open.logOffset = logOffset - PayloadParts.count(partedBytes());
        open.position = position;
        if (open.holders > 0) {
            spans.merge(open, 1, Integer::sum);
        }
        position += (long) partedBytes() + recordBytes;
        open = new Span();
        openBytes = 0;
        parted = false;
    }

    /** Returns the size of the payloads that lie within the open record. */
    int openBytes() {
        return parted ? 0 : openBytes;
    }

    /** Returns the size of the payloads that precede the open record as {@link PayloadParts}. */
    int partedBytes() {
        return parted ? openBytes : 0;
    }

    void passed(long bytes) {
        position += bytes;
    }

    long position() {
        return position;
    }

    /** Returns the offset of the oldest record that is needed, or {@link Long#MAX_VALUE}. */
    public long neededFrom() {
        Span oldest = oldest();
        return oldest == null ? Long.MAX_VALUE : oldest.logOffset;
    }

    private @Nullable Span oldest() {
        Span oldest = spans.isEmpty() ? null : spans.firstKey();
        for (RowPayloads rows : onDisk) {
            Span first = rows.first();
            oldest = oldest == null || first.logOffset < oldest.logOffset ? first : oldest;
        }
        return oldest;
    }

    /**
     * Returns the position below which payloads should be logged again, or 0. They should be if the
     * log is much larger than the payloads that keep it from being trimmed.
     */
    public long moveBelow(long slackBytes) {
        long allowed = slackBytes + 4 * bytes();
        Span oldest = oldest();
        boolean wasteful = oldest != null && position - oldest.position > allowed;
        // A busy log is soon trimmed anyway. A quiet one has little to move.
        boolean purges = purgeBelow > 0 && !canPurge() && allowed <= slackBytes + slackBytes / 2;
        return Math.max(wasteful ? position - allowed / 2 : 0, purges ? purgeBelow : 0);
    }

    /** Returns the size of all payloads that are needed. One that is held twice counts twice. */
    public long bytes() {
        long bytes = liveBytes;
        for (RowPayloads rows : onDisk) {
            bytes += rows.bytes();
        }
        return bytes;
    }

    /** Asks for a payload that is no longer needed to leave the log. */
    void purge(PayloadRef blob) {
        purgeBelow = Math.max(purgeBelow, blob.logPosition() + 1);
    }

    /** Asks for all released payloads to leave the log. */
    public void purgeReleased() {
        purgeBelow = Math.max(purgeBelow, releasedBelow);
        releasedBelow = 0;
    }

    /** Tells whether a snapshot would trim the payloads of {@link #purge}. */
    public boolean canPurge() {
        Span oldest = purgeBelow == 0 ? null : oldest();
        return purgeBelow > 0 && (oldest == null || oldest.position >= purgeBelow);
    }

    void snapshotTaken() {
        purgeBelow = canPurge() ? 0 : purgeBelow;
    }

    /** Returns the records that the heap needs, oldest first. */
    SequencedSet<Span> spans() {
        return spans.navigableKeySet();
    }
}
