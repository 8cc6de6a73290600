package io.hadron.operations.page;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.operations.Call;
import io.hadron.operations.data.RecordCopy;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/** Fills one page by merging the ranges by time. Each page ends the read or moves its cursor. */
public final class PageSearch {
    private final Call call;
    private final Selection selection;
    private final boolean backwards;
    private final Effort effort;
    private final Extent extent;
    private final List<RangeScan> scans = new ArrayList<>();
    private final List<RecordCopy> records = new ArrayList<>();
    private long expired;

    private PageSearch(Call call, Selection selection, boolean backwards, Effort effort) {
        this.call = call;
        this.selection = selection;
        this.backwards = backwards;
        this.effort = effort;
        this.extent = Extent.of(call, selection);
        var source = new WindowReader.Source(call, selection, extent.history().id(), effort);
        for (Range range : extent.unread()) {
            PartitionOffsets offsets = extent.offsetsOf(range);
            expired += range.endingAt(offsets.lowMark()).size();
            scans.add(
                    new RangeScan(
                            source,
                            range.startingAt(offsets.lowMark()),
                            Math.min(offsets.committedEnd(), selection.filter().endOffset()),
                            backwards));
        }
    }

    /** Returns up to {@code count} records: the oldest unread ones, or backwards the newest. */
    public static Page read(
            Call call, Selection selection, boolean backwards, int count, Effort effort) {
        PageSearch search = new PageSearch(call, selection, backwards, effort);
        search.fill(count);
        selection.filter().release();
        return search.page();
    }

    private void fill(int count) {
        Comparator<RangeScan> byTime =
                Comparator.comparingLong(RangeScan::timeMs)
                        .thenComparingInt(scan -> scan.rest().partition())
                        .thenComparingLong(scan -> scan.rest().from());
        PriorityQueue<RangeScan> open = new PriorityQueue<>(backwards ? byTime.reversed() : byTime);
        scans.stream().filter(scan -> scan.remaining() > 0).forEach(open::add);
        boolean moved = false;
        boolean hasMemory = true;
        boolean draining = false;
        while (records.size() < count && !open.isEmpty() && effort.isWanted()) {
            int ranges = open.size();
            RangeScan scan = open.remove();
            RecordCopy next = scan.peek();
            if (next != null) {
                if (selection.refuses(next)) {
                    if (records.isEmpty()) {
                        throw selection.refusal(next);
                    }
                    return;
                }
                records.add(scan.take());
            } else if (hasMemory && !(moved && (effort.isSpent() || effort.isFull()))) {
                long before = scan.remaining();
                int missing = count - records.size();
                hasMemory =
                        scan.step(
                                Math.min(missing, 2 * missing / ranges + 4),
                                Effort.shareOf(ranges),
                                moved);
                moved |=
                        scan.peek() != null
                                || scan.scanned() > 0
                                || (scan.remaining() < before && scan.holes().isEmpty());
            } else if (draining || records.isEmpty()) {
                // Matches that wait for another range go out of turn, or each page would find them
                // anew.
                draining = true;
                continue;
            } else {
                return;
            }
            if (scan.remaining() > 0) {
                open.add(scan);
            }
        }
        // An empty page would look like an empty stream to a caller that ignores the cursor.
        if (records.isEmpty() && (!hasMemory || !effort.isWanted())) {
            throw HadronException.of(
                    Fault.of(
                            ErrorCode.OVERLOADED,
                            "there is no memory for the next record of " + selection.stream()));
        }
    }

    private Page page() {
        List<Range> holes = scans.stream().flatMap(scan -> scan.holes().stream()).toList();
        var progress =
                new Page.Progress(
                        scans.stream().mapToLong(RangeScan::scanned).sum(),
                        scans.stream().mapToLong(RangeScan::remaining).sum(),
                        holes.stream().mapToLong(Range::size).sum(),
                        expired + scans.stream().mapToLong(RangeScan::expired).sum(),
                        scans.stream().mapToLong(RangeScan::undecoded).sum());
        if (progress.undecoded() > 0) {
            call.say(selection.filter().undecodedNote(progress.undecoded()));
        }
        if (progress.undecided() > 0) {
            call.say(
                    "Undecided records of open transactions were left out: "
                            + progress.undecided()
                            + ".");
        }
        if (progress.expired() > 0) {
            call.say("Offsets were deleted before they were read: " + progress.expired() + ".");
        }
        if (backwards) {
            records.sort(
                    Comparator.comparingLong(Message::timestamp)
                            .thenComparingInt(Message::partition)
                            .thenComparingLong(Message::offset));
        }
        Cursor next =
                progress.remaining() == 0
                        ? null
                        : cursor(backwards, scans.stream().map(RangeScan::rest), holes);
        Cursor newer =
                backwards && selection.cursor() == null
                        ? cursor(
                                false,
                                extent.offsets().values().stream()
                                        .map(end ->
                                                new Range(
                                                        end.partition(),
                                                        end.committedEnd(),
                                                        Range.OPEN)),
                                holes)
                        : null;
        return new Page(records, next, newer, progress);
    }

    private Cursor cursor(boolean back, Stream<Range> rests, List<Range> holes) {
        List<Range> ranges = new ArrayList<>(rests.filter(range -> !range.isEmpty()).toList());
        int room = Math.max(0, extent.offsets().size() + Cursor.MOST_HOLES - ranges.size());
        if (holes.size() > room) {
            call.say(
                    "The cursor cannot hold all undecided records. Read again after their transactions have ended.");
        }
        ranges.addAll(holes.subList(0, Math.min(room, holes.size())));
        return extent.history().cursor(back, back ? 0 : extent.partitions(), ranges);
    }
}
