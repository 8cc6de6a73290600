package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.Invariant;
import io.hadron.core.pipeline.model.EventRoutingEntry;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of the events that a partition offers. Their bytes stay in the input. Part of the
 * stored format.
 *
 * <p>A full list must not stop the head: two partitions would wait for each other to read on. So
 * further offers form one range, the overflow. There and beyond the head, each awaited event is
 * offered unless it is marked as claimed.
 */
public final class OfferedEvents {
    private static final int MOST_WORDS = 8_192;

    /** See {@link EventRoutingEntry.Offered}. */
    public record Listed(long keyHash, long untilMs, boolean claimed) {}

    final NavigableMap<Long, Listed> listed = new TreeMap<>();

    /** The number of listed events that are kept for a later trigger, by key. */
    final Map<Long, Integer> keptKeys = new TreeMap<>();

    /** Below this offset marks may be missing, so an event may have been claimed without one. */
    long blurredTo;

    private final InputPosition input;

    /** One bit for each offset, in words of 64. */
    private final NavigableMap<Long, Long> marks = new TreeMap<>();

    private long overflowFrom;
    private long overflowTo;

    OfferedEvents(InputPosition input) {
        this.input = input;
    }

    public NavigableMap<Long, Listed> listed() {
        return Collections.unmodifiableNavigableMap(listed);
    }

    public Map<Long, Integer> keptKeys() {
        return Collections.unmodifiableMap(keptKeys);
    }

    public long blurredTo() {
        return blurredTo;
    }

    void add(EventRoutingEntry.Offered entry) {
        if (entry.listed()) {
            list(entry.offset(), new Listed(entry.keyHash(), entry.untilMs(), false));
        } else {
            overflowFrom = overflows() ? overflowFrom : entry.offset();
            overflowTo = entry.offset() + 1;
        }
    }

    private void list(long offset, Listed event) {
        Invariant.check(listed.put(offset, event) == null, "event %d is offered twice", offset);
        if (event.untilMs > 0) {
            keptKeys.merge(event.keyHash, 1, Integer::sum);
        }
    }

    private @Nullable Listed unlist(long offset) {
        Listed event = listed.remove(offset);
        if (event != null && event.untilMs > 0) {
            keptKeys.computeIfPresent(event.keyHash, (_, count) -> count == 1 ? null : count - 1);
        }
        return event;
    }

    /**
     * Notes that an event has found an instance.
     *
     * @param shared its key may have instances in further partitions, which must get it too
     */
    void claim(long offset, boolean shared) {
        Listed event = unlist(offset);
        if (event != null && shared && event.untilMs == 0) {
            list(offset, new Listed(event.keyHash, 0, true));
        }
        dropPassedMarks();
        if (offset < markedFrom()) {
            return;
        }
        if (marks.size() < MOST_WORDS || marks.containsKey(offset >> 6)) {
            marks.merge(offset >> 6, 1L << (offset & 63), (a, b) -> a | b);
        } else {
            blurredTo = Math.max(blurredTo, offset + 1);
        }
    }

    void close(long below) {
        Invariant.check(below <= input.head, "offers are closed up to %d, beyond the head", below);
        while (!listed.isEmpty() && listed.firstKey() < below) {
            Listed _ = unlist(listed.firstKey());
        }
        overflowFrom = Math.clamp(below, overflowFrom, overflowTo);
        dropPassedMarks();
    }

    private void dropPassedMarks() {
        marks.headMap(markedFrom() >> 6).clear();
    }

    private long markedFrom() {
        return overflows() ? overflowFrom : input.head;
    }

    private boolean overflows() {
        return overflowFrom < overflowTo;
    }

    public long knownEnd() {
        long end = Math.max(blurredTo, Math.max(input.head, input.receivedTo));
        if (!input.duplicates.isEmpty()) {
            end = Math.max(end, input.duplicates.lastEntry().getValue());
        }
        Map.Entry<Long, Long> word = marks.lastEntry();
        return word == null
                ? end
                : Math.max(
                        end,
                        (word.getKey() << 6)
                                + Long.SIZE
                                - Long.numberOfLeadingZeros(word.getValue()));
    }

    public boolean isMarked(long offset) {
        return (marks.getOrDefault(offset >> 6, 0L) & (1L << (offset & 63))) != 0;
    }

    /** Returns the first offset from this one on that may hold an offer. */
    public long next(long from) {
        long next = Math.max(from, overflows() && from < overflowTo ? overflowFrom : input.head);
        Long first = listed.ceilingKey(from);
        return first == null ? next : Math.min(next, first);
    }

    void write(ByteWriter out) {
        PipelineLogCodec.numbers(out, overflowFrom, overflowTo, blurredTo);
        out.writeNumber(listed.size());
        listed.forEach((offset, event) -> {
            out.writeNumber(offset);
            out.writeSigned(event.keyHash);
            out.writeNumber(event.untilMs);
            out.writeFlag(event.claimed);
        });
        out.writeNumber(marks.size());
        marks.forEach((word, bits) -> {
            out.writeNumber(word);
            out.writeSigned(bits);
        });
    }

    void read(ByteReader in) {
        overflowFrom = in.readNumber();
        overflowTo = in.readNumber();
        blurredTo = in.readNumber();
        ListCodec.each(
                in,
                () ->
                        list(
                                in.readNumber(),
                                new Listed(in.readSigned(), in.readNumber(), in.readFlag())));
        ListCodec.each(in, () -> marks.put(in.readNumber(), in.readSigned()));
    }
}
