package io.hadron.control.log;

import io.hadron.control.shard.Shard;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.ReplicationEffect;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.batch.Lineage;
import io.hadron.storage.SpaceState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the payload of the message that a log is handling, until the log has taken the batches it
 * needs. Also assembles states that arrive in parts. Shard thread only.
 */
final class Incoming {
    private static final StateEntries NOTHING = new StateEntries(List.of());

    /** Twice the sender's timeout, which starts later than ours. */
    private static final int HOLD = 2;

    private final long group;
    private final Shard shard;
    private final PeerPort peers;
    private final ReplicaLog log;
    private final StateAssembly assembly;
    private PeerPayload payload = PeerPayload.Records.NONE;

    /** The complete state that the current message offers. */
    private StateEntries offered = NOTHING;

    /** The parts of the current copy whose rows are on their way to the disk. */
    private Deque<Integer> unwritten = new ArrayDeque<>(0);

    /** Handles the last part again, which has come before all rows were durable. */
    private @Nullable Runnable lastPart;

    private boolean isWatched;
    private boolean isClosed;

    Incoming(ReplicaLog log, LogServices services) {
        this.log = log;
        this.group = log.group();
        this.shard = log.shard();
        this.peers = services.peers();
        this.assembly = new StateAssembly(services.copies());
    }

    /** Takes over the payload's references. */
    void take(PeerPayload checked) {
        payload = checked;
    }

    /**
     * Whether the message can be handled now. A state is handled when its last part has arrived.
     */
    boolean isComplete(NodeId from, PeerMessage message) {
        if (!(payload instanceof PeerPayload.StatePart part)) {
            return true;
        }
        if (isClosed) {
            return false;
        }
        if (part.part() == 0 && !assembly.isOf(from, part)) {
            drop();
        }
        boolean isOwn = part.part() == 0 || assembly.isOf(from, part);
        if (isOwn && part.parts() > 0 && !unwritten.isEmpty()) {
            lastPart = () -> log.received(from, message, part);
            return false;
        }
        List<StateEntries.Entry> rows = part.state().rows();
        if (!rows.isEmpty() && shard.store().health().space() == SpaceState.FULL) {
            return false; // the sender tries again
        }
        int before = assembly.parts();
        return switch (assembly.add(from, part)) {
            case StateAssembly.Arrival.Partial(int parts) -> {
                if (parts > before && !rows.isEmpty()) {
                    stage(from, part, rows);
                } else if (!isOwn || unwritten.isEmpty()) {
                    peers.confirm(from, group, part.copy(), parts);
                }
                watch();
                yield false;
            }
            case StateAssembly.Arrival.Whole(int parts, StateEntries state) -> {
                peers.confirm(from, group, part.copy(), parts);
                offered = state;
                yield true;
            }
            case StateAssembly.Arrival.TooLarge(long limit) -> {
                drop();
                close();
                log.fail(
                        StopReason.TOO_LARGE,
                        new IllegalStateException(
                                "a state of more than " + limit + " bytes, half of the heap"));
                yield false;
            }
        };
    }

    /** Confirms a part only when its rows are durable, so that the disk sets the sender's pace. */
    private void stage(NodeId from, PeerPayload.StatePart part, List<StateEntries.Entry> rows) {
        Deque<Integer> own = unwritten;
        own.add(part.part());
        long copy = part.copy();
        log.rows()
                .stage(
                        rows,
                        () -> {
                            if (own.poll() == null || isClosed) {
                                return; // the copy was dropped
                            }
                            peers.confirm(
                                    from,
                                    group,
                                    copy,
                                    own.isEmpty() ? assembly.parts() : own.element());
                            Runnable last = lastPart;
                            if (last != null && own.isEmpty()) {
                                lastPart = null;
                                shard.execute(last);
                            }
                        });
    }

    private void drop() {
        assembly.drop();
        unwritten.clear();
        unwritten = new ArrayDeque<>(0);
        lastPart = null;
        log.rows().dropStaged();
    }

    /** Drops an incomplete state when no part arrives within the timeout. */
    private void watch() {
        int parts = assembly.parts();
        if (isWatched || parts == 0) {
            return;
        }
        isWatched = true;
        shard.schedule(
                HOLD * peers.patienceMs(),
                () -> {
                    isWatched = false;
                    if (assembly.parts() == parts) {
                        drop();
                    }
                    watch();
                });
    }

    /**
     * Returns the batches to append: the last ones of the payload, because earlier ones may be in
     * the log already.
     *
     * @throws RuntimeException if the batches do not match the effect
     */
    List<StoredBatch> wanted(ReplicationEffect.AppendEntries append) {
        if (!(payload instanceof PeerPayload.Records arrived)) {
            throw new IllegalArgumentException(
                    "the batches of these entries are missing: " + append);
        }
        List<StoredBatch> all = arrived.batches();
        int first = 0;
        while (first < all.size() && all.get(first).lastOffset() < append.base()) {
            first++;
        }
        if (first < all.size() && Gaps.isGapAround(all.get(first), append.base())) {
            all = new ArrayList<>(all);
            all.set(first, Gaps.cut(all.get(first), append.base()));
            payload = new PeerPayload.Records(all, arrived.lineage());
        }
        List<StoredBatch> wanted = all.subList(first, all.size());
        Invariant.check(
                !wanted.isEmpty()
                        && wanted.getFirst().baseOffset() == append.base()
                        && wanted.getLast().lastOffset() + 1 == append.end(),
                "%s does not match the %d received batches",
                append,
                wanted.size());
        return wanted;
    }

    /** Gives up ownership of the last {@code count} batches: the log owns them now. */
    void taken(int count) {
        if (payload instanceof PeerPayload.Records arrived) {
            List<StoredBatch> all = arrived.batches();
            payload = new PeerPayload.Records(all.subList(0, all.size() - count));
        }
    }

    @Nullable Lineage lineage() {
        return payload instanceof PeerPayload.Records arrived ? arrived.lineage() : null;
    }

    StateEntries offered() {
        return offered;
    }

    /** Releases the batches that the log did not take. */
    void release() {
        if (payload instanceof PeerPayload.StatePart && assembly.parts() == 0 && !isClosed) {
            log.rows().dropStaged(); // the log has declined the state, if it has not taken them
        }
        payload.release();
        payload = PeerPayload.Records.NONE;
        offered = NOTHING;
    }

    /** Drops an incomplete state and accepts no further one. Its rows go at the next opening. */
    void close() {
        isClosed = true;
        assembly.drop();
    }
}
