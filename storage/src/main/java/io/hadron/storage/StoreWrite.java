package io.hadron.storage;

import java.util.List;

/**
 * Operations that become visible and durable together. They are applied in order.
 *
 * @param ops at least one; the list is not copied and must not change afterwards
 * @param followed whether another write is expected at once; the store may wait a moment, so that
 *     both share a sync
 */
public record StoreWrite(List<StoreOp> ops, WriteCompletion completion, boolean followed) {
    public StoreWrite(List<StoreOp> ops, WriteCompletion completion) {
        this(ops, completion, false);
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
