package io.hadron.server.api.access;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the rights of one connection on ids. Ids are never reused, so an entry stays true. The
 * partitions of a stream have neighbouring ids, and 64 of them share a word. Thread-safe.
 */
final class GrantedIds {
    /** Bounds the words that deleted objects leave behind. */
    private static final int MAX_WORDS = 4_096;

    private final Map<Long, Long> words = new ConcurrentHashMap<>();

    boolean contains(Right right, long id) {
        Long word = words.get(key(right, id));
        return word != null && (word & bit(id)) != 0;
    }

    void add(Right right, long id) {
        if (words.size() >= MAX_WORDS) {
            words.clear();
        }
        words.merge(key(right, id), bit(id), (old, added) -> old | added);
    }

    @SuppressWarnings("EnumOrdinal") // the key never leaves this object
    private static long key(Right right, long id) {
        return (id & ~63L) | right.ordinal();
    }

    private static long bit(long id) {
        return 1L << (id & 63);
    }
}
