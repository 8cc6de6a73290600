package io.hadron.core.rows;

import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The rows of the last written checkpoint. Those of a checkpoint that is being written may appear
 * at any time.
 */
public interface RowStore {
    byte @Nullable [] get(byte[] key);

    /** Visits the keys from one key up to, but without, another, while the visitor returns true. */
    void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor);

    RowBudget budget();

    /** Hears of damage before the exception is thrown. */
    default void damaged(DamagedRowException damage) {}
}
