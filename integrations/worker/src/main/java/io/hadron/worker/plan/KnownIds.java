package io.hadron.worker.plan;

import java.util.UUID;

/**
 * Ids that {@code seen} has confirmed, so that an idle poll need not send them again. A million
 * take 16 MiB. The set may forget any id.
 */
final class KnownIds {
    private static final int MAX_SLOTS = 1 << 21;

    /** With a salt of its own, no other worker or process shares a collision of this set. */
    private final String salt = UUID.randomUUID().toString();

    /** Linear probing; 0 is a free slot. */
    private long[] slots = new long[64];

    private int size;

    long hash(String id) {
        long hash = Hashes.narrow(salt + id);
        return hash == 0 ? 1 : hash;
    }

    boolean contains(long hash) {
        return slots[find(hash)] != 0;
    }

    void add(long hash) {
        if (size >= slots.length / 4 * 3) {
            if (slots.length == MAX_SLOTS) {
                return;
            }
            grow();
        }
        if (!contains(hash)) {
            slots[find(hash)] = hash;
            size++;
        }
    }

    int size() {
        return size;
    }

    private void grow() {
        long[] old = slots;
        slots = new long[2 * old.length];
        for (long hash : old) {
            if (hash != 0) {
                slots[find(hash)] = hash;
            }
        }
    }

    private int find(long hash) {
        int mask = slots.length - 1;
        int at = (int) hash & mask;
        while (slots[at] != 0 && slots[at] != hash) {
            at = (at + 1) & mask;
        }
        return at;
    }
}
