package io.hadron.operations.data;

import io.hadron.client.Message;
import io.hadron.client.ReaderBuilder;
import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the present records of a stream without consuming them. It returns messages, since a caller
 * may want their bytes; {@link RecordJson} converts them.
 */
public final class Peek {
    private final Call call;
    private final String stream;
    private final @Nullable Integer partition;

    /** The number of records that were left out, by their open transaction. */
    private final Map<String, Integer> undecided = new ConcurrentSkipListMap<>();

    /** Creates a read of one partition; null = all. */
    public Peek(Call call, String stream, @Nullable Integer partition) {
        this.call = call;
        this.stream = stream;
        this.partition = partition;
    }

    /** Passes records to {@code wantsMore}, until they end or it returns false. */
    public void from(StartAt start, Predicate<Message> wantsMore) {
        Starts.check(call, "--from", start, stream);
        List<PartitionOffsets> offsets = offsets(start);
        Backlog.read(call, stream, reader(start, undecided), offsets, wantsMore);
    }

    /** Returns the newest records of all partitions, sorted by time. */
    public List<Message> newest(int most) {
        List<Message> found = new ArrayList<>();
        for (PartitionOffsets offsets : offsets(StartAt.latest())) {
            found.addAll(newest(offsets, most));
        }
        found.sort(
                Comparator.comparingLong(Message::timestamp)
                        .thenComparingInt(Message::partition)
                        .thenComparingLong(Message::offset));
        return found.subList(Math.max(0, found.size() - most), found.size());
    }

    /** Returns a message for each open transaction whose records were left out. */
    public List<String> leftOut() {
        List<String> notes = new ArrayList<>();
        undecided.forEach((id, records) ->
                notes.add(
                        "Left out "
                                + records
                                + (records == 1 ? " undecided record" : " undecided records")
                                + " of the open transaction "
                                + id
                                + "."));
        return notes;
    }

    private ReaderBuilder reader(StartAt start, Map<String, Integer> skipped) {
        return call.client()
                .reader(stream)
                .from(start)
                .skipUndecided((id, records) -> skipped.merge(id, records, Integer::sum));
    }

    private List<PartitionOffsets> offsets(StartAt start) {
        List<PartitionOffsets> all = call.admin().offsets(stream, start);
        if (partition == null) {
            return all;
        }
        List<PartitionOffsets> one =
                all.stream().filter(offsets -> offsets.partition() == partition).toList();
        if (one.isEmpty()) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    stream + " has no partition " + partition,
                    "its partitions are 0 to " + (all.size() - 1));
        }
        return one;
    }

    /**
     * Returns the newest records of one partition. Some offsets hold no record, so it looks further
     * back until it has found enough.
     */
    private List<Message> newest(PartitionOffsets offsets, int most) {
        List<Message> found = List.of();
        long first = offsets.committedEnd();
        Map<String, Integer> skipped = Map.of();
        for (long span = most; found.size() < most && first > offsets.lowMark(); span *= 2) {
            first = Math.max(offsets.lowMark(), offsets.committedEnd() - span);
            List<Message> there = new ArrayList<>();
            skipped = new ConcurrentSkipListMap<>();
            Backlog.read(
                    call,
                    stream,
                    reader(StartAt.offset(first), skipped),
                    List.of(offsets(offsets, first)),
                    there::add);
            found = there;
        }
        skipped.forEach((id, records) -> undecided.merge(id, records, Integer::sum));
        return found.subList(Math.max(0, found.size() - most), found.size());
    }

    private static PartitionOffsets offsets(PartitionOffsets of, long first) {
        return new PartitionOffsets(of.partition(), first, of.lowMark(), of.committedEnd());
    }
}
