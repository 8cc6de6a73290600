package io.hadron.core.consumer;

import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.ScreenedRecord;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The messages of a group that wait for their key or for their time. This is durable state, changed
 * only by applying entries.
 *
 * <p>A message behind its key is one of the group's waiting messages, with a time that is never
 * due. A delayed message is kept apart, and has no lane yet.
 */
final class HeldBack {
    private final WaitingRuns waiting;
    private final KeyLanes lanes = new KeyLanes();

    /** Their times are those of the publishers' wall clocks. */
    private final WaitingRuns delayed = new WaitingRuns();

    /** Delayed messages that were cancelled before the head reached them. */
    private final TreeSet<Long> cancelled = new TreeSet<>();

    /**
     * The unfinished messages that a handler has postponed, with the second in which it first did.
     * They are also waiting or in flight.
     */
    private final WaitingRuns postponed = new WaitingRuns();

    HeldBack(WaitingRuns waiting) {
        this.waiting = waiting;
    }

    KeyLanes lanes() {
        return lanes;
    }

    WaitingRuns delayed() {
        return delayed;
    }

    WaitingRuns postponed() {
        return postponed;
    }

    void postpone(OffsetRanges ranges, long atMs) {
        OffsetRanges first = ranges.minus(postponed.select(ranges, _ -> true));
        for (int i = 0; i < first.size(); i++) {
            postponed.add(first.from(i), first.to(i), 0, wholeSecond(atMs));
        }
    }

    /** Moves the times of the postponed messages by the length of a pause, up to its end. */
    void excuse(long lengthMs, long atMs) {
        WaitingRuns moved = new WaitingRuns();
        postponed.visit((from, to, _, sinceMs) ->
                moved.add(from, to, 0, wholeSecond(Math.min(sinceMs + lengthMs, atMs))));
        postponed.clear();
        moved.visit(postponed::add);
    }

    /** Whole seconds let neighbours share a run. */
    private static long wholeSecond(long timeMs) {
        return Math.ceilDiv(timeMs, 1_000) * 1_000;
    }

    NavigableSet<Long> cancelled() {
        return cancelled;
    }

    boolean isEmpty() {
        return lanes.isEmpty() && delayed.isEmpty() && cancelled.isEmpty();
    }

    boolean isDelayed(long offset) {
        return !delayed.select(OffsetRanges.single(offset), _ -> true).isEmpty();
    }

    /** Returns the due messages whose delay may be unknown, as after an install of progress. */
    OffsetRanges unscreened(long from, long to) {
        OffsetRanges.Builder found = OffsetRanges.builder();
        waiting.visit(
                from,
                to,
                (first, end, attempts, time) -> {
                    if (attempts == 0 && time == WaitingRuns.UNPARKED) {
                        found.add(first, end);
                    }
                });
        return found.build();
    }

    /** Returns whether only its record tells if an unfinished message is delayed. */
    boolean isUnscreened(long offset, long head) {
        return offset >= head
                ? !cancelled.contains(offset)
                : !unscreened(offset, offset + 1).isEmpty() && lanes.placeOf(offset) == null;
    }

    /** Takes in a record that the head passes. */
    void passed(ScreenedRecord record, boolean parked, long nowMs) {
        long offset = record.offset();
        if (record.dueMs() > 0) {
            if (!cancelled.remove(offset)) {
                delayed.add(offset, offset + 1, 0, record.dueMs());
            }
            return;
        }
        boolean first =
                record.lane() == ScreenedRecord.NO_LANE || lanes.join(offset, record.lane(), nowMs);
        waiting.add(
                offset,
                offset + 1,
                0,
                parked ? WaitingRuns.PARKED : first ? WaitingRuns.UNPARKED : WaitingRuns.BEHIND);
    }

    /** Gives a due message its delay or its lane. */
    void screened(ScreenedRecord record, long nowMs) {
        long offset = record.offset();
        if (record.dueMs() > 0) {
            waiting.remove(offset, offset + 1);
            passed(record, false, nowMs);
        } else if (!lanes.join(offset, record.lane(), nowMs)) {
            waiting.holdBehind(OffsetRanges.single(offset));
        }
    }

    void due(OffsetRanges ranges) {
        for (int i = 0; i < ranges.size(); i++) {
            delayed.remove(ranges.from(i), ranges.to(i));
            waiting.add(ranges.from(i), ranges.to(i), 0, WaitingRuns.UNPARKED);
        }
    }

    void cancel(long offset, long head) {
        cancelled.headSet(head).clear();
        if (offset < head) {
            delayed.remove(offset, offset + 1);
        } else {
            cancelled.add(offset);
        }
    }

    /** Makes parked messages due, unless they are behind their key. */
    void unpark(OffsetRanges ranges) {
        waiting.release(ranges);
        for (int i = 0; i < ranges.size(); i++) {
            for (KeyLanes.Place place : lanes.within(ranges.from(i), ranges.to(i))) {
                if (!place.isFirst()) {
                    waiting.holdBehind(OffsetRanges.single(place.offset()));
                }
            }
        }
    }

    /** Whether the time of a waiting message shows that a member has had it. */
    static boolean wasHandedOut(long time) {
        return time != WaitingRuns.UNPARKED && time != WaitingRuns.BEHIND;
    }

    /** Ends the runs of messages that wait again. Only the first of a lane becomes due. */
    void cameBack(OffsetRanges ranges) {
        for (int i = 0; !lanes.isEmpty() && i < ranges.size(); i++) {
            for (KeyLanes.Place place : lanes.within(ranges.from(i), ranges.to(i))) {
                lanes.runs().end(place.lane());
                if (!place.isFirst()) {
                    waiting.holdBehind(OffsetRanges.single(place.offset()));
                }
            }
        }
    }

    /** Takes messages out of their lanes, so that the next ones of their keys are due. */
    void leave(OffsetRanges ranges) {
        for (int i = 0; i < ranges.size(); i++) {
            leave(ranges.from(i), ranges.to(i));
        }
    }

    /** Lets later messages pass failed ones, which stay unfinished. */
    void leaveLanes(OffsetRanges ranges) {
        for (int i = 0; i < ranges.size(); i++) {
            leaveLanes(ranges.from(i), ranges.to(i));
        }
    }

    void leave(long from, long to) {
        if (!postponed.isEmpty()) {
            postponed.removeAny(from, to);
        }
        leaveLanes(from, to);
    }

    private void leaveLanes(long from, long to) {
        lanes.leave(from, to, first -> releaseBehind(OffsetRanges.single(first)));
    }

    private void releaseBehind(OffsetRanges ranges) {
        waiting.release(waiting.select(ranges, time -> time == WaitingRuns.BEHIND));
    }

    /** Ends the ordering by key. */
    void dissolveLanes() {
        lanes.clear();
        releaseBehind(OffsetRanges.of(0, Long.MAX_VALUE));
    }

    /**
     * Forgets the messages in {@code [from, to)}. Returns the number of delayed ones among them.
     */
    long drop(long from, long to) {
        leave(from, to);
        return delayed.removeAny(from, to);
    }

    void clear() {
        lanes.clear();
        delayed.clear();
        postponed.clear();
        cancelled.clear();
    }
}
