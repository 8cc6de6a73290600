package io.hadron.control.log;

import io.hadron.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Assembles a state that arrives in parts, over one or more connections. A part that is missing, or
 * for which there is no memory, is sent again together with all later parts. Rows are left to the
 * caller. Shard thread only.
 */
final class StateAssembly {
    /** The result of adding a part. */
    sealed interface Arrival {
        /**
         * The state is incomplete.
         *
         * @param parts number of parts received so far
         */
        record Partial(int parts) implements Arrival {}

        record Whole(int parts, StateEntries state) implements Arrival {}

        /** The state is larger than this process can ever accept. */
        record TooLarge(long limit) implements Arrival {}
    }

    private final StateCopies copies;
    private List<StateEntries.Entry> entries = new ArrayList<>();
    private @Nullable NodeId sender;
    private long copy;
    private int next;
    private long bytes;

    StateAssembly(StateCopies copies) {
        this.copies = copies;
    }

    Arrival add(NodeId from, PeerPayload.StatePart part) {
        if (!isOf(from, part)) {
            if (part.part() != 0) {
                return new Arrival.Partial(0);
            }
            drop();
            sender = from;
            copy = part.copy();
        }
        StateEntries kept = part.state().withoutRows();
        long size = kept.sizeBytes();
        if (bytes + size > copies.largest()) {
            drop();
            return new Arrival.TooLarge(copies.largest());
        }
        if (part.part() != next || (size > 0 && !copies.take(this, size))) {
            return new Arrival.Partial(next);
        }
        bytes += size;
        next++;
        entries.addAll(kept.entries());
        if (part.parts() == 0) {
            return new Arrival.Partial(next);
        }
        StateEntries whole = new StateEntries(entries);
        drop();
        return new Arrival.Whole(part.parts(), whole);
    }

    /** Whether a part belongs to the copy that is being assembled. */
    boolean isOf(NodeId from, PeerPayload.StatePart part) {
        return from.equals(sender) && part.copy() == copy;
    }

    /** Number of parts received so far. */
    int parts() {
        return next;
    }

    /** Drops all parts received so far. */
    void drop() {
        copies.give(this, bytes);
        bytes = 0;
        next = 0;
        sender = null;
        entries = new ArrayList<>();
    }
}
