package io.hadron.core.pipeline.state.input;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.EventOfferPosition;
import io.hadron.core.pipeline.model.EventRoutingEntry;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.SeenInputPrefix;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;

/**
 * Lets the partitions of a pipeline go on from different moments, as after a forced recovery or
 * promotion. A source remembers who took its events, and shows them again to that partition. The
 * receiver remembers the ones that it still has. Stored from feature level 14 on.
 */
public final class EventOfferHistory {
    /** Both sides remember equally many, so a receiver knows each event that it is shown again. */
    static final int MOST = 4_096;

    final SortedMap<Integer, SeenInputPrefix> sights = new TreeMap<>();

    /** The taken events of each source that lie above the passed offers, oldest first. */
    private final SortedMap<Integer, SequencedSet<Long>> kept = new TreeMap<>();

    /** The furthest position that each taker has reported. Only a loss sets a taker below it. */
    private final SortedMap<Integer, Long> reached = new TreeMap<>();

    /** A ring of the own events that other partitions took last, and of those partitions. */
    private long[] offsets = {};

    private int[] takers = {};
    private long handed;

    /** The range of the events that have left the ring. */
    private long forgottenFrom;

    private long forgottenTo;

    public SortedMap<Integer, SeenInputPrefix> sights() {
        return Collections.unmodifiableSortedMap(sights);
    }

    public boolean isEmpty() {
        return sights.isEmpty() && reached.isEmpty();
    }

    public void seen(EventRoutingEntry.OffersSeen entry) {
        sights.put(entry.source(), entry.sight());
        keptOf(entry.source()).removeIf(offset -> offset >= entry.sight().end());
    }

    public void passed(int source, EventOfferPosition position) {
        SequencedSet<Long> taken = kept.get(source);
        if (taken != null) {
            taken.addAll(position.taken());
            taken.removeIf(offset -> offset < position.passed());
            while (taken.size() > MOST) {
                taken.removeFirst();
            }
        }
    }

    private SequencedSet<Long> keptOf(int source) {
        return kept.computeIfAbsent(source, _ -> new LinkedHashSet<>());
    }

    public boolean hasTaken(int source, long offset) {
        SequencedSet<Long> taken = kept.get(source);
        return taken != null && taken.contains(offset);
    }

    public void handed(EventRoutingEntry.Handed entry) {
        reached.merge(entry.taker(), entry.position().passed(), Math::max);
        List<Long> taken = entry.position().taken();
        // A question may arrive twice.
        long[] known = takenBy(entry.taker(), taken.isEmpty() ? Long.MAX_VALUE : taken.getFirst());
        taken.stream()
                .filter(offset -> Arrays.binarySearch(known, offset) < 0)
                .forEach(offset -> add(entry.taker(), offset));
    }

    private void add(int taker, long offset) {
        int at = (int) (handed++ % MOST);
        if (handed > MOST) {
            forgottenFrom = forgottenTo == 0 ? offsets[at] : Math.min(forgottenFrom, offsets[at]);
            forgottenTo = Math.max(forgottenTo, offsets[at] + 1);
        } else if (at == offsets.length) {
            offsets = Arrays.copyOf(offsets, Math.clamp(2L * at, 4, MOST));
            takers = Arrays.copyOf(takers, offsets.length);
        }
        offsets[at] = offset;
        takers[at] = taker;
    }

    private int size() {
        return (int) Math.min(handed, MOST);
    }

    private long[] takenBy(int taker, long from) {
        return IntStream.range(0, size())
                .filter(at -> takers[at] == taker && offsets[at] >= from)
                .mapToLong(at -> offsets[at])
                .sorted()
                .toArray();
    }

    /** See {@code StrayEventsView.handedTo}. */
    public LongUnaryOperator handedTo(int taker, long from) {
        long[] known = takenBy(taker, from);
        long first = forgottenFrom;
        long end = Math.min(forgottenTo, reached.getOrDefault(taker, 0L));
        return offset -> {
            int found = Arrays.binarySearch(known, offset);
            int at = found < 0 ? -found - 1 : found;
            long next = at < known.length ? known[at] : Long.MAX_VALUE;
            long doubtful = Math.max(first, offset);
            return doubtful < end ? Math.min(next, doubtful) : next;
        };
    }

    public void write(ByteWriter out) {
        ListCodec.write(
                out,
                sights.entrySet(),
                each -> {
                    out.writeNumber(each.getKey());
                    each.getValue().write(out);
                    ListCodec.write(out, keptOf(each.getKey()), out::writeNumber);
                });
        ListCodec.write(
                out,
                reached.entrySet(),
                each -> PipelineLogCodec.numbers(out, each.getKey(), each.getValue()));
        PipelineLogCodec.numbers(out, forgottenFrom, forgottenTo, handed);
        for (int at = 0; at < size(); at++) {
            PipelineLogCodec.numbers(out, offsets[at], takers[at]);
        }
    }

    public void read(ByteReader in) {
        ListCodec.each(
                in,
                () -> {
                    int source = in.readInt();
                    sights.put(source, SeenInputPrefix.read(in));
                    keptOf(source).addAll(ListCodec.read(in, in::readNumber));
                });
        ListCodec.each(in, () -> reached.put(in.readInt(), in.readNumber()));
        forgottenFrom = in.readNumber();
        forgottenTo = in.readNumber();
        handed = in.readNumber();
        offsets = new long[size()];
        takers = new int[size()];
        for (int at = 0; at < size(); at++) {
            offsets[at] = in.readNumber();
            takers[at] = in.readInt();
        }
    }
}
