package io.hadron.control.log;

import io.hadron.storage.StateVisitor;
import io.hadron.storage.Store;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The stored state of one control group, on disk or received from another replica. */
public interface StoredState {
    /** The most entries that {@link #atOpening} keeps in memory. */
    int SMALL_ENTRIES = 16;

    /** The value of a key, or null. */
    byte @Nullable [] get(byte[] key);

    /** Visits the keys with this prefix, in ascending order. */
    void forEach(byte[] prefix, StateVisitor visitor);

    /** The state on disk. Every call may block. */
    static StoredState onDisk(Store store, long group) {
        return new StoredState() {
            @Override
            public byte @Nullable [] get(byte[] key) {
                return store.getState(group, key);
            }

            @Override
            public void forEach(byte[] prefix, StateVisitor visitor) {
                store.forEachState(group, prefix, visitor);
            }
        };
    }

    /**
     * The state on disk, for use only while a group is being opened. A small state is read in a
     * single pass, which costs a fraction of a lookup for each key. Blocks.
     */
    static StoredState atOpening(Store store, long group) {
        List<StateEntries.Entry> first = new ArrayList<>();
        store.forEachState(
                group,
                new byte[0],
                (key, value) -> {
                    first.add(new StateEntries.Entry(key, value));
                    return first.size() <= SMALL_ENTRIES;
                });
        return first.size() <= SMALL_ENTRIES ? new StateEntries(first) : onDisk(store, group);
    }
}
