package io.hadron.operations.page;

import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.Peek;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A selection, applied to the stream as it is now.
 *
 * @param partitions as in a {@link Cursor}
 * @param unread may begin below the low marks
 */
record Extent(
        StreamHistory history,
        int partitions,
        List<Range> unread,
        Map<Integer, PartitionOffsets> offsets) {

    static Extent of(Call call, Selection selection) {
        String stream = selection.stream();
        Cursor cursor = selection.cursor();
        StreamHistory history =
                StreamHistory.of(
                        call, selection, cursor == null ? selection.from() : StartAt.latest());
        if (cursor != null) {
            history.requireRelated(cursor);
        }
        Map<Integer, PartitionOffsets> offsets = new TreeMap<>();
        List<Range> unread = new ArrayList<>();
        for (PartitionOffsets one : Peek.choose(history.offsets(), stream, selection.partition())) {
            offsets.put(one.partition(), one);
            if (cursor == null || (cursor.partitions > 0 && one.partition() >= cursor.partitions)) {
                unread.add(
                        new Range(one.partition(), cursor == null ? one.offset() : 0, Range.OPEN));
            }
        }
        if (cursor != null) {
            List<Range> wanted =
                    cursor.ranges.stream()
                            .filter(range -> offsets.containsKey(range.partition()))
                            .toList();
            unread.addAll(wanted);
            if (selection.partition() == null
                    && cursor.ranges.stream()
                            .anyMatch(range -> range.partition() >= offsets.size())) {
                throw new OperationFailure(
                        FailureKind.UNAVAILABLE,
                        "this node does not know all partitions of the cursor yet",
                        "Try again in a second. If the stream was restored with fewer partitions, start again without the cursor.");
            }
            history.requireContinued(cursor, wanted);
        }
        unread.sort(Comparator.comparingInt(Range::partition).thenComparingLong(Range::from));
        boolean all = selection.partition() == null && (cursor == null || cursor.partitions > 0);
        return new Extent(history, all ? offsets.size() : 0, unread, offsets);
    }

    PartitionOffsets offsetsOf(Range range) {
        return Objects.requireNonNull(offsets.get(range.partition()));
    }
}
