package io.hadron.operations.page;

import io.hadron.client.Message;
import io.hadron.operations.data.RecordCopy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Searches one range in steps, forwards or backwards, and keeps its matches until a page takes
 * them.
 */
final class RangeScan {
    private static final long STEP_BYTES = 2 << 20;
    private static final long WINDOW_RECORDS = 1 << 16;

    /** Key compaction leaves long runs of offsets without records. */
    private static final long WIDEST_WINDOW = 1L << 40;

    private static final int FIRST_BUFFER_BYTES = 64 << 10;
    private static final int BUFFER_BYTES = 512 << 10;

    /** The index counts the records of the step in the order of their offsets. */
    private record Match(RecordCopy record, long heapBytes, long index) {}

    private final WindowReader.Source source;
    private final boolean backwards;
    private final long end;
    private final Deque<Match> matches = new ArrayDeque<>();
    private final List<Range> holes = new ArrayList<>();
    private Range unscanned;
    private long frontMs;
    private long span;
    private long scanned;
    private long expired;
    private long stepRecords;
    private long stepBytes;

    /** The records at the start of a backward step that it leaves for the next one. */
    private long dropped;

    /** The records of the step that the filter could not decode, by their index. */
    private final BitSet stepUndecoded = new BitSet();

    private long undecoded;
    private long heldBytes;
    private int steps;

    /** The scan ends at the offset {@code end}, but the rest of a forward range stays open. */
    RangeScan(WindowReader.Source source, Range range, long end, boolean backwards) {
        this.source = source;
        this.backwards = backwards;
        this.end = end;
        this.unscanned = backwards ? range.endingAt(end) : range;
        this.frontMs = urgent();
    }

    private long urgent() {
        return backwards ? Long.MAX_VALUE : Long.MIN_VALUE;
    }

    private @Nullable Match next() {
        return backwards ? matches.peekLast() : matches.peekFirst();
    }

    @Nullable RecordCopy peek() {
        Match next = next();
        return next == null ? null : next.record();
    }

    RecordCopy take() {
        Match match = backwards ? matches.removeLast() : matches.removeFirst();
        heldBytes -= match.heapBytes();
        return match.record();
    }

    /** Returns the time of the next match, or else the time that the scan has reached. */
    long timeMs() {
        RecordCopy next = peek();
        return next == null ? frontMs : next.isTooLarge() ? urgent() : next.timestamp();
    }

    /** Returns the offsets that no page has passed. */
    Range rest() {
        RecordCopy next = peek();
        if (next == null) {
            return unscanned;
        }
        return backwards
                ? new Range(next.partition(), unscanned.from(), next.offset() + 1)
                : new Range(next.partition(), next.offset(), unscanned.to());
    }

    long remaining() {
        return rest().endingAt(end).size();
    }

    /** Returns the undecided records outside the {@link #rest}. */
    List<Range> holes() {
        Range rest = rest();
        return holes.stream()
                .map(hole -> backwards ? hole.startingAt(rest.to()) : hole.endingAt(rest.from()))
                .filter(hole -> !hole.isEmpty())
                .toList();
    }

    /** Returns the number of records outside the {@link #rest}. */
    long scanned() {
        Match next = next();
        return next == null
                ? scanned
                : scanned - (backwards ? next.index() + 1 - dropped : stepRecords - next.index());
    }

    /** Returns how many of the {@link #scanned} records the filter could not decode. */
    long undecoded() {
        Match next = next();
        return next == null
                ? undecoded
                : undecoded
                        - (backwards
                                ? undecodedIn(dropped, next.index())
                                : undecodedIn(next.index(), stepRecords));
    }

    private int undecodedIn(long from, long to) {
        return stepUndecoded.get((int) from, (int) to).cardinality();
    }

    long expired() {
        return expired;
    }

    /**
     * Scans further, after all matches were taken.
     *
     * @param most the number of matches to keep
     * @param mostBytes their memory, which one match may exceed
     * @param mayStop true if the page has made progress, so that the step need not make any
     * @return false if there is no memory for a match
     */
    boolean step(int most, long mostBytes, boolean mayStop) {
        stepRecords = 0;
        stepBytes = 0;
        stepUndecoded.clear();
        dropped = 0;
        span = span == 0 ? most : span;
        Range window =
                backwards ? unscanned.startingAt(unscanned.to() - span) : unscanned.endingAt(end);
        try (WindowReader reader =
                new WindowReader(
                        source, window, steps++ == 0 ? FIRST_BUFFER_BYTES : BUFFER_BYTES)) {
            return backwards
                    ? stepBack(reader, window, most, mostBytes, mayStop)
                    : stepOn(reader, most, mostBytes, mayStop);
        }
    }

    private boolean stepOn(WindowReader reader, int most, long mostBytes, boolean mayStop) {
        BooleanSupplier stops =
                () ->
                        matches.size() >= most
                                || heldBytes >= mostBytes
                                || stepBytes >= STEP_BYTES
                                || ((mayStop || stepRecords > 0) && source.effort().isSpent());
        Message message = reader.next(stops);
        while (message != null && examine(message)) {
            frontMs = timeOf(message);
            message = reader.next(stops);
        }
        unscanned = unscanned.startingAt(message == null ? reader.position() : message.offset());
        holes.addAll(reader.holes());
        expired += reader.expired();
        scanned += stepRecords;
        undecoded += undecodedIn(0, stepRecords);
        return message == null;
    }

    /**
     * A log is read forwards, so a window counts only if it is read to its end. Its last matches
     * are kept.
     */
    private boolean stepBack(
            WindowReader reader, Range window, int most, long mostBytes, boolean mayStop) {
        BooleanSupplier stops =
                () ->
                        stepBytes >= 8 * STEP_BYTES
                                || ((mayStop || span > 1) && source.effort().isSpent());
        long reached = window.from();
        long reachedMs = frontMs;
        Message message = reader.next(stops);
        for (; message != null && examine(message); message = reader.next(stops)) {
            reachedMs = stepRecords == 1 ? timeOf(message) : reachedMs;
            while (matches.size() > most || (heldBytes > mostBytes && matches.size() > 1)) {
                Match oldest = dropOldest();
                reached = oldest.record().offset() + 1;
                reachedMs = timeOf(oldest.record());
                dropped = oldest.index() + 1;
            }
        }
        if (message != null || reader.position() < window.to()) {
            while (!matches.isEmpty()) {
                dropOldest();
            }
            span = 1;
            return message == null || window.size() > 1;
        }
        for (Range hole : reader.holes()) {
            holes.add(hole.startingAt(reached));
        }
        unscanned = unscanned.endingAt(reached);
        frontMs = reachedMs;
        expired += dropped == 0 ? reader.expired() : 0;
        scanned += stepRecords - dropped;
        undecoded += undecodedIn(dropped, stepRecords);
        span =
                dropped > 0
                        ? window.to() - reached
                        : Math.clamp(
                                Math.min(
                                        span * STEP_BYTES / (stepBytes + 1),
                                        span * WINDOW_RECORDS / (stepRecords + 1)),
                                1,
                                Math.min(WIDEST_WINDOW, 4 * span));
        return true;
    }

    private long timeOf(Message message) {
        return message instanceof RecordCopy copy && copy.isTooLarge()
                ? frontMs
                : message.timestamp();
    }

    private Match dropOldest() {
        Match oldest = matches.removeFirst();
        heldBytes -= oldest.heapBytes();
        source.effort().release(oldest.heapBytes());
        return oldest;
    }

    /** Counts a record, and keeps it if it matches. Returns false if there is no memory for it. */
    private boolean examine(Message message) {
        Selection selection = source.selection();
        // The contents behind a stand-in are unknown, so they may match.
        boolean unknown = message instanceof RecordCopy;
        long undecodedBefore = selection.filter().undecoded();
        if (unknown || selection.filter().test(message)) {
            Message shown = selection.limited(message);
            long heapBytes = RecordCopy.heapBytes(shown, selection.previewBytes());
            if (!source.effort().tryHold(heapBytes)) {
                return false;
            }
            heldBytes += heapBytes;
            matches.add(
                    new Match(
                            shown instanceof RecordCopy standIn
                                    ? standIn
                                    : RecordCopy.of(shown, selection.previewBytes()),
                            heapBytes,
                            stepRecords));
        } else if (selection.filter().undecoded() > undecodedBefore) {
            stepUndecoded.set((int) stepRecords);
        }
        long bytes =
                unknown
                        ? source.effort().memory().largestBatch()
                        : RecordCopy.contentBytes(message, RecordCopy.WHOLE);
        source.effort().read(bytes);
        stepBytes += bytes;
        stepRecords++;
        return true;
    }
}
