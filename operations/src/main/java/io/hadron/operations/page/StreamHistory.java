package io.hadron.operations.page;

import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.PartitionHistory;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.batch.Origins;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The offsets and origins of a stream at one moment. Makes cursors, and judges those that may come
 * from before a restore, a promotion or a forced recovery.
 *
 * @param partitions all of them, by their number; or the only one that is read
 */
record StreamHistory(String name, long id, List<PartitionHistory> partitions) {
    /** Asks only the selected partition, unless another one may have to vouch for the cursor. */
    static StreamHistory of(Call call, Selection selection, StartAt start) {
        String name = selection.stream();
        StreamMetadata stream = call.admin().metadata(List.of(name)).getFirst();
        ClientTools tools = ClientTools.of(call.admin());
        Integer only = selection.partition();
        Cursor cursor = selection.cursor();
        if (only != null
                && only >= 0
                && only < stream.partitions().size()
                && (cursor == null || cursor.streamId == stream.id())) {
            return new StreamHistory(name, stream.id(), List.of(tools.history(name, only, start)));
        }
        return new StreamHistory(name, stream.id(), tools.histories(name, start));
    }

    private PartitionHistory partition(int number) {
        return partitions.get(number - partitions.getFirst().offsets().partition());
    }

    List<PartitionOffsets> offsets() {
        return partitions.stream().map(PartitionHistory::offsets).toList();
    }

    long originAt(int partition, long offset) {
        return partition(partition).origins().at(offset);
    }

    Cursor cursor(boolean backwards, int knownPartitions, List<Range> ranges) {
        Map<Integer, Long> origins = new TreeMap<>();
        Cursor.positions(ranges)
                .forEach((partition, position) -> {
                    long origin = originAt(partition, position - 1);
                    boolean ahead = position > partition(partition).offsets().committedEnd();
                    origins.put(partition, ahead && origin != 0 ? Cursor.UNWRITTEN : origin);
                });
        return new Cursor(id, backwards, knownPartitions, ranges, origins);
    }

    /**
     * Fails unless the cursor comes from this stream, or from one with which it shares a term. One
     * that has passed no offset knows no term, and skips nothing.
     */
    void requireRelated(Cursor cursor) {
        boolean isAtZero =
                !cursor.ranges.isEmpty()
                        && Cursor.positions(cursor.ranges).values().stream()
                                .allMatch(at -> at == 0);
        if (cursor.streamId != id
                && !isAtZero
                && partitions.stream()
                        .noneMatch(one ->
                                one.origins().has(cursor.originOf(one.offsets().partition())))) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    "the cursor belongs to another stream, or "
                            + name
                            + " was deleted and created again",
                    "Start again without the cursor.");
        }
    }

    /**
     * Fails if the cursor has passed records that this stream lacks.
     *
     * @param ranges those of the cursor that the caller wants
     */
    void requireContinued(Cursor cursor, List<Range> ranges) {
        Map<Integer, Long> resumes = new TreeMap<>();
        Cursor.positions(ranges)
                .forEach((partition, position) -> {
                    long resume = resumeAt(partition, position, cursor.originOf(partition));
                    if (resume < position) {
                        resumes.put(partition, resume);
                    }
                });
        if (resumes.isEmpty()) {
            return;
        }
        Map.Entry<Integer, Long> first = resumes.entrySet().iterator().next();
        throw new OperationFailure(
                FailureKind.CONFLICT,
                "the cursor has passed records that "
                        + name
                        + " has lost in a restore, a promotion or a forced recovery; partition "
                        + first.getKey()
                        + " may have other records from offset "
                        + first.getValue()
                        + " on"
                        + (resumes.size() > 1
                                ? ", and " + resumes.size() + " partitions have such a loss"
                                : ""),
                cursor.backwards
                        ? "Start again without the cursor."
                        : "To skip no record, go on with cursor="
                                + rewound(cursor, ranges, resumes).text()
                                + " and drop repeats by their recordId.");
    }

    private long resumeAt(int partition, long position, long origin) {
        PartitionHistory history = partition(partition);
        Origins origins = history.origins();
        long end = history.offsets().committedEnd();
        if (origin == Cursor.UNWRITTEN || (origin == 0 && origins.runs().isEmpty())) {
            return position;
        }
        if (origins.mayReach(position, origin, end, history.mirror())) {
            throw new OperationFailure(
                    FailureKind.UNAVAILABLE,
                    name
                            + "/"
                            + partition
                            + " ends at offset "
                            + end
                            + ", and has not reached the cursor yet",
                    "Try again when the mirror or the restore has caught up.");
        }
        return origins.resumeAt(position, origin, history.offsets().lowMark(), end);
    }

    private Cursor rewound(Cursor cursor, List<Range> ranges, Map<Integer, Long> resumes) {
        List<Range> unread = new ArrayList<>();
        for (Range range : ranges) {
            unread.add(range.endingAt(resumes.getOrDefault(range.partition(), Range.OPEN)));
        }
        unread.removeIf(Range::isEmpty);
        resumes.forEach(
                (partition, offset) -> unread.add(new Range(partition, offset, Range.OPEN)));
        return cursor(false, ranges.size() == cursor.ranges.size() ? cursor.partitions : 0, unread);
    }
}
