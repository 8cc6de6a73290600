package io.hadron.storage;

import java.util.List;

/**
 * Operations that become visible and durable together. They are applied in order.
 *
 * @param ops at least one; the list is not copied and must not change afterwards
 */
public record StoreWrite(List<StoreOp> ops, WriteCompletion completion, Haste haste) {
    /** How long the store may wait for another write, so that both share a sync. */
    public enum Haste {
        AT_ONCE,
        /** A moment, because another write is expected at once. */
        FOLLOWED,
        /** Some milliseconds, because no caller waits for this write. */
        PATIENT
    }

    public StoreWrite(List<StoreOp> ops, WriteCompletion completion) {
        this(ops, completion, Haste.AT_ONCE);
    }

    public StoreWrite {
        if (ops.isEmpty()) {
            throw new IllegalArgumentException("a write needs at least one operation");
        }
        for (int i = 0; ops.size() > 1 && i < ops.size(); i++) {
            if (ops.get(i).standsAlone()) {
                throw new IllegalArgumentException(ops.get(i) + " needs a write of its own");
            }
        }
    }
}
