package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Writes and reads a collection as its size, followed by its items. */
public final class ListCodec {
    private ListCodec() {}

    public static <T> void write(ByteWriter out, Collection<T> items, Consumer<T> writer) {
        out.writeNumber(items.size());
        items.forEach(writer);
    }

    public static <T> List<T> read(ByteReader in, Supplier<T> reader) {
        int count = in.readCount(1);
        List<T> items = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            items.add(reader.get());
        }
        return items;
    }

    /** Runs the reader once for each item. */
    public static void each(ByteReader in, Runnable reader) {
        for (int left = in.readCount(1); left > 0; left--) {
            reader.run();
        }
    }

    public static void writePairs(ByteWriter out, SortedMap<Long, Long> pairs) {
        write(
                out,
                pairs.entrySet(),
                pair -> {
                    out.writeNumber(pair.getKey());
                    out.writeNumber(pair.getValue());
                });
    }

    public static NavigableMap<Long, Long> readPairs(ByteReader in) {
        NavigableMap<Long, Long> pairs = new TreeMap<>();
        each(in, () -> pairs.put(in.readNumber(), in.readNumber()));
        return pairs;
    }
}
