package io.hadron.server.node;

import io.hadron.control.session.Failures;
import io.hadron.core.model.NodeId;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.server.admin.Readiness;
import io.hadron.storage.SpaceState;
import io.hadron.storage.Store;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The reason why this node cannot work now, for clients that wait for an answer: the most serious
 * one, or null.
 */
final class Troubles implements Supplier<@Nullable Failure> {
    /** A disk that completes no write for this many ticks counts as stalled. */
    private static final int STILL_TICKS = 4;

    private final NodeId self;
    private final Serving serving;
    private final Disk disk;
    private long completed;
    private volatile int stillTicks;

    /** The state of the store on which clients wait. */
    record Disk(
            LongSupplier queuedWrites,
            LongSupplier completedWrites,
            BooleanSupplier isFull,
            BooleanSupplier isLow) {
        static Disk of(Store store) {
            return new Disk(
                    store::queuedWrites,
                    store::completedWrites,
                    () -> store.health().space() == SpaceState.FULL,
                    () -> store.health().space() == SpaceState.LOW);
        }
    }

    Troubles(NodeId self, Serving serving, Disk disk) {
        this.self = self;
        this.serving = serving;
        this.disk = disk;
    }

    /** Checks the disk and the controller. On the timer, every {@link Serving#TICK_MS}. */
    void tick() {
        serving.tick();
        long now = disk.completedWrites().getAsLong();
        boolean waits = disk.queuedWrites().getAsLong() > 0;
        stillTicks = waits && now == completed ? stillTicks + 1 : 0;
        completed = now;
    }

    /**
     * A trouble of the disk is only a warning. A load balancer drops nodes that are not ready, and
     * consumers and the commands that make room must still reach them.
     */
    Readiness readiness() {
        Readiness now = serving.get();
        Failure trouble = now.ready() ? get() : null;
        return trouble == null ? now : new Readiness(true, trouble.getMessage());
    }

    @Override
    public @Nullable Failure get() {
        int still = stillTicks;
        if (still >= STILL_TICKS) {
            return Failures.of(
                    ErrorCode.BACKPRESSURE,
                    "the disk of node "
                            + self
                            + " has completed no write for "
                            + still * Serving.TICK_MS / 1_000
                            + " s");
        }
        List<NodeId> missing = serving.missing();
        if (!missing.isEmpty()) {
            return Failures.of(
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    "node "
                            + self
                            + " reaches no majority of the cluster; out of reach are the nodes "
                            + missing);
        }
        if (serving.isLeaderless()) {
            return Failures.of(
                    ErrorCode.CONTROLLER_UNAVAILABLE, "the cluster controller has no leader now");
        }
        return disk.isFull().getAsBoolean()
                ? Failures.of(ErrorCode.STORAGE_FULL, "the disk of node " + self + " is full")
                : null;
    }
}
