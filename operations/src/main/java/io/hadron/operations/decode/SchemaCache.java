package io.hadron.operations.decode;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The parsed schemas and the working memory that all readers of a process share. Thread-safe. */
public final class SchemaCache {
    private static final int MOST_CHARS = 2 << 20;
    private static final int ENTRY_CHARS = 1 << 10;

    /** A registry that was set up anew gives old ids to other schemas. */
    private static final long FRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    record Parsed(ValueFormat format, int chars, long readNanos) {}

    /**
     * Held while a schema is parsed or a value is decoded, and never while the registry is asked.
     */
    final ReentrantLock working = new ReentrantLock(true);

    final int mostBytes;
    final LongSupplier nanoClock;

    private final SequencedMap<Integer, Parsed> schemas = new LinkedHashMap<>(16, 0.75f, true);
    private int chars;

    /** Creates a cache whose readers decode values, and make JSON, of up to {@code mostBytes}. */
    public SchemaCache(int mostBytes, LongSupplier nanoClock) {
        this.mostBytes = mostBytes;
        this.nanoClock = nanoClock;
    }

    synchronized @Nullable Parsed find(int id) {
        return schemas.get(id);
    }

    boolean isFresh(Parsed schema) {
        return nanoClock.getAsLong() - schema.readNanos < FRESH_NANOS;
    }

    ValueFormat load(SchemaSource source, int id) throws Undecodable {
        SchemaTexts texts = SchemaTexts.fetch(source, id, nanoClock);
        working.lock();
        try {
            ValueFormat format = texts.parse();
            keep(id, new Parsed(format, ENTRY_CHARS + texts.chars(), nanoClock.getAsLong()));
            return format;
        } finally {
            working.unlock();
        }
    }

    private synchronized void keep(int id, Parsed schema) {
        Parsed replaced = schemas.put(id, schema);
        chars += schema.chars - (replaced == null ? 0 : replaced.chars);
        while (chars > MOST_CHARS) {
            chars -= schemas.pollFirstEntry().getValue().chars;
        }
    }
}
