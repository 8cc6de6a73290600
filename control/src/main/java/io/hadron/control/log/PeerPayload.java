package io.hadron.control.log;

import io.hadron.control.shard.StoredBatch;
import io.hadron.proto.batch.Lineage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The checked payload of a peer's message. The owner must release it. */
public sealed interface PeerPayload {
    /**
     * Consecutive whole batches; holds one reference to each.
     *
     * @param lineage null unless a dense log or one of its origins begins among the batches
     */
    record Records(List<StoredBatch> batches, @Nullable Lineage lineage) implements PeerPayload {
        /** The payload of a message that carries no bytes. */
        public static final Records NONE = new Records(List.of());

        public Records {
            batches = List.copyOf(batches);
        }

        public Records(List<StoredBatch> batches) {
            this(batches, null);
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
        if (this instanceof Records(List<StoredBatch> batches, Lineage _)) {
            for (int i = 0; i < batches.size(); i++) {
                batches.get(i).payload().release();
            }
        }
    }
}
