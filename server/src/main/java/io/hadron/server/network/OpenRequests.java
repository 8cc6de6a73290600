package io.hadron.server.network;

import java.util.Arrays;

/**
 * The correlations in use on one connection, each with the time of its request. A hash table of
 * longs with open addressing, since every request uses it. Thread-safe: the thread that writes an
 * answer removes its request.
 */
final class OpenRequests {
    private static final long ABSENT = Long.MIN_VALUE;

    private long[] keys = new long[16];
    private long[] values = filled(16);
    private int size;

    private static long[] filled(int length) {
        long[] array = new long[length];
        Arrays.fill(array, ABSENT);
        return array;
    }

    synchronized int size() {
        return size;
    }

    synchronized boolean contains(long key) {
        return values[find(key)] != ABSENT;
    }

    synchronized boolean contains(long key, long value) {
        return values[find(key)] == value;
    }

    /** Adds a key. False if it exists already. */
    synchronized boolean add(long key, long value) {
        int at = find(key);
        if (values[at] != ABSENT) {
            return false;
        }
        keys[at] = key;
        values[at] = value == ABSENT ? ABSENT + 1 : value;
        size++;
        if (size * 2 > keys.length) {
            grow();
        }
        return true;
    }

    /** Removes a key. Returns its value, or {@code otherwise} if it does not exist. */
    synchronized long remove(long key, long otherwise) {
        int at = find(key);
        long value = values[at];
        if (value == ABSENT) {
            return otherwise;
        }
        size--;
        values[at] = ABSENT;
        closeGap(at);
        return value;
    }

    private int find(long key) {
        int mask = keys.length - 1;
        int at = home(key, mask);
        while (values[at] != ABSENT && keys[at] != key) {
            at = (at + 1) & mask;
        }
        return at;
    }

    private static int home(long key, int mask) {
        long mixed = key * 0x9E3779B97F4A7C15L;
        return (int) (mixed >>> 32) & mask;
    }

    /** Moves later keys of a run back, so that searches never cross a hole. */
    private void closeGap(int hole) {
        int mask = keys.length - 1;
        int gap = hole;
        for (int at = (hole + 1) & mask; values[at] != ABSENT; at = (at + 1) & mask) {
            int home = home(keys[at], mask);
            boolean reachable = gap <= at ? home > gap && home <= at : home > gap || home <= at;
            if (!reachable) {
                keys[gap] = keys[at];
                values[gap] = values[at];
                values[at] = ABSENT;
                gap = at;
            }
        }
    }

    private void grow() {
        long[] oldKeys = keys;
        long[] oldValues = values;
        keys = new long[oldKeys.length * 2];
        values = filled(keys.length);
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldValues[i] != ABSENT) {
                int at = find(oldKeys[i]);
                keys[at] = oldKeys[i];
                values[at] = oldValues[i];
            }
        }
    }
}
