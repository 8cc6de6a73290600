package io.hadron.operations.data;

import io.hadron.client.Message;
import io.hadron.client.ReaderBuilder;
import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.core.text.Plural;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the present records of a stream without consuming them, also those for one addressee. It
 * returns messages, since a caller may want their bytes; {@link RecordJson} converts them.
 */
public final class Peek {
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Call call;
    private final String stream;
    private final @Nullable Integer partition;
    private final RecordFilter filter;
    private long scanned;
    private long toldNanos = System.nanoTime();

    /** The number of records that were left out, by their open transaction. */
    private final Map<String, Integer> undecided = new ConcurrentSkipListMap<>();

    /** Creates a read of one partition; null = all. */
    public Peek(Call call, String stream, @Nullable Integer partition) {
        this(call, stream, partition, RecordFilter.ALL);
    }

    /** Creates a read that leaves out the records that the filter refuses. */
    public Peek(Call call, String stream, @Nullable Integer partition, RecordFilter filter) {
        this.call = call;
        this.stream = stream;
        this.partition = partition;
        this.filter = filter;
    }

    /** Passes records to {@code wantsMore}, until they end or it returns false. */
    public void from(StartAt start, Predicate<Message> wantsMore) {
        Starts.check(call, "--from", start, stream);
        List<PartitionOffsets> offsets = offsets(start);
        Backlog.read(
                call,
                stream,
                reader(start, Long.MAX_VALUE),
                offsets,
                message -> !matches(message) || wantsMore.test(filter.shown(message)));
    }

    /** Applies the filter, and reports the progress of a long search. */
    private boolean matches(Message message) {
        scanned++;
        boolean matches = filter.test(message);
        if (!matches && System.nanoTime() - toldNanos > PROGRESS_NANOS) {
            toldNanos = System.nanoTime();
            call.say("Searched " + Plural.of(scanned, "record") + " so far.");
        }
        return matches;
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
        return found.stream().skip(Math.max(0, found.size() - most)).map(filter::shown).toList();
    }

    /**
     * Returns a message for each open transaction whose records were left out, and one for records
     * that a search could not decode.
     */
    public List<String> leftOut() {
        List<String> notes = new ArrayList<>();
        undecided.forEach((id, records) ->
                notes.add(
                        "Left out "
                                + Plural.of(records, "undecided record")
                                + " of the open transaction "
                                + id
                                + "."));
        if (filter.undecoded() > 0) {
            notes.add(filter.undecodedNote(filter.undecoded()));
        }
        return notes;
    }

    private ReaderBuilder reader(StartAt start, long end) {
        return call.client()
                .reader(stream)
                .from(start)
                .withAddressed(true)
                .skipUndecided((id, _, offset, records) -> {
                    if (offset < end) {
                        undecided.merge(id, (int) Math.min(records, end - offset), Integer::sum);
                    }
                });
    }

    private List<PartitionOffsets> offsets(StartAt start) {
        return offsets(call, stream, partition, start);
    }

    /** Returns the offsets of one partition; null = of all. */
    public static List<PartitionOffsets> offsets(
            Call call, String stream, @Nullable Integer partition, StartAt start) {
        return choose(call.admin().offsets(stream, start), stream, partition);
    }

    /** Picks one partition from the offsets of a stream; null = all. */
    public static List<PartitionOffsets> choose(
            List<PartitionOffsets> all, String stream, @Nullable Integer partition) {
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
        List<Message> found = new ArrayList<>();
        long end = Math.min(offsets.committedEnd(), filter.endOffset());
        for (long span = most; found.size() < most && end > offsets.lowMark(); span *= 2) {
            long first = Math.max(offsets.lowMark(), end - span);
            found.addAll(
                    0,
                    lastOf(
                            new PartitionOffsets(
                                    offsets.partition(), first, offsets.lowMark(), end),
                            most - found.size()));
            end = first;
        }
        return found;
    }

    private Deque<Message> lastOf(PartitionOffsets window, int most) {
        Deque<Message> last = new ArrayDeque<>();
        Backlog.read(
                call,
                stream,
                reader(StartAt.offset(window.offset()), window.committedEnd()),
                List.of(window),
                message -> {
                    if (matches(message)) {
                        last.addLast(RecordCopy.of(message, RecordCopy.WHOLE));
                    }
                    if (last.size() > most) {
                        last.removeFirst();
                    }
                    return true;
                });
        return last;
    }
}
