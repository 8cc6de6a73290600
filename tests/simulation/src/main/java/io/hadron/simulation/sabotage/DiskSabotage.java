package io.hadron.simulation.sabotage;

import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Life;
import io.hadron.storage.LogBounds;
import io.hadron.storage.StoreOp;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Planted bugs between the drivers and the store. */
public final class DiskSabotage {

    private static final int LATER_MS = 200;
    private static final int CONTROL_BIT = 1 << 5;

    private final PlantedBug bug;
    private final GroupIds groups;
    private final Life life;
    private final Dice dice;

    /** Submits the operations of one write. */
    @FunctionalInterface
    public interface Submitter {
        /**
         * @param durable runs when the write is durable
         */
        void submit(List<StoreOp> ops, Runnable durable);
    }

    public DiskSabotage(PlantedBug bug, GroupIds groups, Life life, Dice dice) {
        this.bug = bug;
        this.groups = groups;
        this.life = life;
        this.dice = dice;
    }

    /** Whether writes are reported as durable before they are synced. */
    public boolean reportsEarly() {
        return bug == PlantedBug.REPORT_BEFORE_SYNC;
    }

    /** Whether failed syncs are ignored. */
    public boolean ignoresFailures() {
        return bug == PlantedBug.IGNORE_SYNC_FAILURE;
    }

    /** Submits a write, changed as the planted bug demands. */
    public void submit(List<StoreOp> ops, Runnable durable, Submitter store) {
        switch (bug) {
            case STORE_PRODUCERS_LATER -> split(ops, durable, StoredKey.PRODUCER, store);
            case SNAPSHOT_APART_FROM_ITS_END -> {
                boolean snapshot = StoredKey.SNAPSHOT_END.isIn(ops);
                split(ops, durable, snapshot ? StoredKey.SNAPSHOT_END : null, store);
            }
            case R2_FENCE_IN_MEMORY -> {
                boolean fence = ops.size() == 1 && StoredKey.FENCE.isIn(ops);
                store.submit(ops, fence ? () -> {} : durable);
                if (fence) {
                    durable.run();
                }
            }
            case THINNING_MOVES_OFFSET -> {
                ops.forEach(CompactionSabotage::moveOffsets);
                store.submit(ops, durable);
            }
            case TRIM_TOO_FAR -> store.submit(ops.stream().map(this::further).toList(), durable);
            default -> store.submit(ops, durable);
        }
    }

    /** Moves the operations on a key into a separate, later write. */
    private void split(
            List<StoreOp> ops, Runnable durable, @Nullable StoredKey key, Submitter store) {
        List<StoreOp> now = new ArrayList<>(ops);
        List<StoreOp> later = new ArrayList<>();
        if (key != null) {
            ops.stream().filter(key::isIn).forEach(later::add);
            now.removeAll(later);
        }
        if (now.isEmpty() || later.isEmpty()) {
            store.submit(ops, durable);
        } else {
            store.submit(now, durable);
            life.after(LATER_MS, () -> store.submit(later, () -> {}));
        }
    }

    private StoreOp further(StoreOp op) {
        return op instanceof StoreOp.TrimPrefix trim && trim.group() == groups.stream()
                ? new StoreOp.TrimPrefix(trim.group(), trim.newLowMark() + 20)
                : op;
    }

    /** Returns the stored value, changed as the planted bug demands. */
    public byte @Nullable [] state(
            long group, byte[] key, byte @Nullable [] stored, LogBounds log) {
        return bug == PlantedBug.FORGET_PRODUCERS
                        && group == groups.stream()
                        && StoredKey.PRODUCERS_END.matches(key)
                ? ByteBuffer.allocate(Long.BYTES).putLong(log.end()).array()
                : stored;
    }

    /** Whether an entry is hidden from the driver. */
    public boolean hides(long group, byte[] key) {
        if (bug == PlantedBug.SCHEDULE_FORGETS_EVENTS) {
            return StoredKey.PRODUCER.matches(key);
        }
        if (bug == PlantedBug.FORGET_IDS) {
            return StoredKey.IDS.matches(key);
        }
        return bug == PlantedBug.FORGET_PRODUCERS
                && group == groups.stream()
                && StoredKey.PRODUCER.matches(key);
    }

    /**
     * Changes batches that were just read.
     *
     * @param target buffer whose position is the end of the batches
     * @param from start of the batches in the buffer
     */
    public void read(long group, ByteBuffer target, int from) {
        if (bug == PlantedBug.FORGET_CONSUMER_LOG && group == groups.consumers()) {
            for (int at = from; at < target.position(); at += sizeAt(target, at)) {
                int flags = at + RecordBatchLayout.ATTRIBUTES;
                target.putShort(flags, (short) (target.getShort(flags) | CONTROL_BIT));
            }
        } else if (bug == PlantedBug.SKIP_A_BATCH
                && group == groups.stream()
                && dice.chance(0.05)) {
            int second = from + sizeAt(target, from);
            if (second < target.position()) {
                int third = second + sizeAt(target, second);
                int rest = target.position() - third;
                target.put(second, target, third, rest);
                target.position(second + rest);
            }
        }
    }

    private static int sizeAt(ByteBuffer batches, int at) {
        return BatchView.of(batches.duplicate().clear(), at).sizeBytes();
    }
}
