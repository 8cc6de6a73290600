package io.hadron.control.log;

import io.hadron.control.shard.StoredBatch;
import java.util.List;

/** The checked payload of a peer's message. The owner must release it. */
public sealed interface PeerPayload {
    /** Consecutive whole batches; holds one reference to each. */
    record Records(List<StoredBatch> batches) implements PeerPayload {
        /** The payload of a message that carries no bytes. */
        public static final Records NONE = new Records(List.of());

        public Records {
            batches = List.copyOf(batches);
        }
    }

    /**
     * One part of a group's state.
     *
     * @param copy identifies the copy that the part belongs to
     * @param part index of the part, from 0
     * @param parts total number of parts in the last part, 0 in all others
     */
    record StatePart(long copy, int part, int parts, StateEntries state) implements PeerPayload {}

    /** Releases all batches. */
    default void release() {
        if (this instanceof Records(List<StoredBatch> batches)) {
            for (int i = 0; i < batches.size(); i++) {
                batches.get(i).payload().release();
            }
        }
    }
}
