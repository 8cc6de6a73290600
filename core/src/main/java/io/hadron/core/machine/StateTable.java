package io.hadron.core.machine;

import org.jspecify.annotations.Nullable;

/** One table in the stored state of a control group, with numbers as keys. */
public interface StateTable {
    /** Returns the stored value, or null. A recent change may not be visible yet. */
    byte @Nullable [] get(long key);

    void put(long key, byte[] value);

    void delete(long key);
}
