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
        long streamId, int partitions, List<Range> unread, Map<Integer, PartitionOffsets> offsets) {

    static Extent of(Call call, Selection selection) {
        String stream = selection.stream();
        Cursor cursor = selection.cursor();
        long id = call.admin().metadata(List.of(stream)).getFirst().id();
        if (cursor != null && cursor.streamId != id) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    "the cursor belongs to another stream, or "
                            + stream
                            + " was deleted and created again",
                    "Start again without the cursor.");
        }
        Map<Integer, PartitionOffsets> offsets = new TreeMap<>();
        List<Range> unread = new ArrayList<>();
        for (PartitionOffsets one :
                Peek.offsets(
                        call,
                        stream,
                        selection.partition(),
                        cursor == null ? selection.from() : StartAt.latest())) {
            offsets.put(one.partition(), one);
            if (cursor == null || (cursor.partitions > 0 && one.partition() >= cursor.partitions)) {
                unread.add(
                        new Range(one.partition(), cursor == null ? one.offset() : 0, Range.OPEN));
            }
        }
        if (cursor != null) {
            cursor.ranges.stream()
                    .filter(range -> offsets.containsKey(range.partition()))
                    .forEach(unread::add);
            if (selection.partition() == null
                    && cursor.ranges.stream()
                            .anyMatch(range -> range.partition() >= offsets.size())) {
                throw new OperationFailure(
                        FailureKind.UNAVAILABLE,
                        "this node does not know all partitions of the cursor yet",
                        "Try again in a second.");
            }
        }
        unread.sort(Comparator.comparingInt(Range::partition).thenComparingLong(Range::from));
        boolean all = selection.partition() == null && (cursor == null || cursor.partitions > 0);
        return new Extent(id, all ? offsets.size() : 0, unread, offsets);
    }

    PartitionOffsets offsetsOf(Range range) {
        return Objects.requireNonNull(offsets.get(range.partition()));
    }
}
