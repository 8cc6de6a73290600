package io.hadron.simulation.cluster;

import io.hadron.control.log.ReplicaLog;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.TermIndex;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.controller.TierPlan;
import io.hadron.simulation.sabotage.StoredKey;
import io.hadron.simulation.world.Crash;
import io.hadron.storage.BatchFrame;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.memory.DiskView;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Forces a partition to go on with one copy. Each of its two logs is cut at a random offset first,
 * as if that replica had lagged.
 */
public record MajorityLoss(RunScene scene, long partition, long consumers) {
    /** True if both logs are served, and have a majority to lose. */
    public boolean isPossible() {
        return scene.cluster.all().stream().allMatch(node -> scene.cluster.mayDie(node.id, 3))
                && Stream.of(partition, consumers).allMatch(this::isServed);
    }

    private boolean isServed(long group) {
        Broker leader = scene.cluster.leader(group);
        ReplicaLog log = leader == null ? null : leader.replica(group);
        return log != null
                && log.isServing()
                && log.term() == known(group).term()
                && scene.controller().isUp(log.node())
                && log.summary().endOffset() >= log.committedEnd()
                && log.unsureFrom() == Long.MAX_VALUE;
    }

    private ControlGroup known(long group) {
        return Objects.requireNonNull(
                scene.controller().state().controlGroup(new ControlGroupId(group)));
    }

    /** Afterwards {@link RunScene#end} has the ends that are left. */
    public void strike() {
        ControlGroup before = known(partition);
        NodeId survivor = before.leader();
        List<StoreOp> cuts = new ArrayList<>(List.of(cut(partition), cut(consumers)));
        // A table with outcomes of transactions cannot pass for an older one.
        boolean hasOutcomes =
                scene.controller().plan() instanceof TierPlan plan
                        && plan.has(TierPlan.Feature.TRANSACTIONS);
        if (!hasOutcomes && scene.dice.chance(0.7)) {
            // Otherwise the tables are ahead of the log, as in a replica that was being copied.
            cuts.add(
                    new StoreOp.PutState(
                            partition,
                            StoredKey.PRODUCERS_END.bytes(),
                            ByteBuffer.allocate(Long.BYTES).putLong(scene.end(partition)).array()));
        }
        before.holders().forEach(node -> scene.cluster.kill(node, Crash.Kind.PROCESS));
        scene.cluster.all().stream()
                .filter(node -> node.id.equals(survivor))
                .forEach(node -> write(node, cuts));
        before.holders().stream()
                .filter(node -> !node.equals(survivor))
                .forEach(node -> scene.controller().lost(node, partition, null));
        MetadataOutcome outcome = scene.controller().force(partition, survivor);
        if (!(outcome instanceof MetadataOutcome.RecoveryForced)) {
            throw new IllegalStateException("the recovery was refused: " + outcome);
        }
    }

    /** The cut stays within the last term, and leaves the payloads of a snapshot. */
    private StoreOp cut(long group) {
        ReplicaLog log =
                Objects.requireNonNull(
                        Objects.requireNonNull(scene.cluster.leader(group)).replica(group));
        DiskView disk = scene.cluster.written(log.node());
        byte[] stored = disk.state(group, StoredKey.SNAPSHOT_END.bytes());
        TermIndex.Start start = log.terms().starts().getLast();
        long least =
                Math.max(
                        start.offset() + (start.marked() ? 0 : 1),
                        stored == null ? 0 : ByteBuffer.wrap(stored).getLong());
        least = Math.max(least, log.lowMark());
        long end = least + scene.dice.between(0, (int) (log.committedEnd() - least));
        ByteBuffer last = end == 0 ? null : disk.batch(group, end - 1);
        end = last == null ? end : BatchFrame.lastOffset(last, 0) + 1;
        scene.cluster.audit().lost(group, end);
        return new StoreOp.TruncateSuffix(group, end);
    }

    private void write(SimNode node, List<StoreOp> cuts) {
        StoreOpening opening =
                MemoryStore.open(
                        node.disk,
                        StorageConfig.at(Path.of("simulated")),
                        OpenRequest.existing(new UUID(1, 1), node.id.value()),
                        new UUID(2, node.id.value()),
                        fault -> {
                            throw new IllegalStateException("the store failed: " + fault);
                        },
                        StoreObserver.NONE);
        MemoryStore store = (MemoryStore) ((StoreOpening.Opened) opening).store();
        store.submit(new StoreWrite(cuts, () -> {}));
        store.runPending();
        node.disk.crash(MemoryDisk.Crash.PROCESS, scene.dice.asRandom());
    }
}
