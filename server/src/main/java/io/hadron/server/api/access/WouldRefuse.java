package io.hadron.server.api.access;

import io.hadron.control.session.Caller;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * The requests that this node has allowed in the mode {@code mixed}, and would refuse in {@code
 * required}. Equal ones share an entry. Thread-safe.
 */
public final class WouldRefuse {
    static final int MAX_ENTRIES = 1_000;
    private static final int MAX_REASON = 400;

    /**
     * @param caller the id of the caller's identity
     * @param client the name that the client gave itself
     * @param connection the newest connection with such a request
     */
    public record Entry(
            String caller,
            String client,
            String host,
            String operation,
            String reason,
            long count,
            long lastMs,
            long connection) {}

    private record Key(String caller, String client, String host, String operation, String reason) {
        Entry entry(long count, long lastMs, long connection) {
            return new Entry(caller, client, host, operation, reason, count, lastMs, connection);
        }
    }

    private final LongSupplier clockMs;
    private final SequencedMap<Key, Entry> entries = new LinkedHashMap<>();
    private long dropped;

    public WouldRefuse(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    public synchronized void note(Caller caller, String operation, String reason) {
        String cut = reason.substring(0, Math.min(reason.length(), MAX_REASON));
        Key key = new Key(caller.identity().id(), caller.name(), caller.host(), operation, cut);
        Entry earlier = entries.get(key);
        long connection = Math.max(caller.connection(), earlier == null ? 0 : earlier.connection);
        entries.putFirst(
                key,
                key.entry(
                        earlier == null ? 1 : earlier.count + 1, clockMs.getAsLong(), connection));
        if (entries.size() > MAX_ENTRIES) {
            entries.pollLastEntry();
            dropped++;
        }
    }

    /** Returns the entries, the most recent first. */
    public synchronized List<Entry> list() {
        return List.copyOf(entries.values());
    }

    /** Returns the number of old entries that had to make room. */
    public synchronized long dropped() {
        return dropped;
    }
}
