package io.hadron.control.stream;

import io.hadron.control.log.LogListener;
import io.hadron.control.log.StoredState;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.partition.PartitionMachine;
import io.hadron.core.replication.StopReason;

/**
 * Passes the notifications of a partition's log to the parts of its controller. Shard thread only.
 */
final class PartitionEvents implements LogListener {
    private final StreamController partition;
    private final PartitionMachine machine;
    private final ServingState serving;
    private final Admission admission;
    private final BatchesAwaitingTerm awaitingTerm;
    private long onAll;

    PartitionEvents(
            StreamController partition,
            PartitionMachine machine,
            ServingState serving,
            Admission admission,
            BatchesAwaitingTerm awaitingTerm) {
        this.partition = partition;
        this.machine = machine;
        this.serving = serving;
        this.admission = admission;
        this.awaitingTerm = awaitingTerm;
    }

    /** The end that all replicas have confirmed in this term. */
    long onAll() {
        return onAll;
    }

    @Override
    public void startServing(long term) {
        onAll = 0;
        partition.start().lead();
        partition.findTier();
        machine.startServing(partition.log().endOffset(), partition.clock().millis());
        serving.start(partition.log().committedEnd());
        PartitionTier tier = partition.tier();
        if (tier != null) {
            tier.lead();
        }
        partition.losses().lead();
        // Tables that were copied from another replica may be ahead of the log that survived.
        partition
                .shard()
                .atTurnEnd(() -> {
                    if (partition.isServing()) {
                        partition.losses().coverTier();
                        partition
                                .losses()
                                .cover(
                                        Math.max(
                                                machine.appliedEnd(),
                                                partition.start().committed()));
                    }
                    awaitingTerm.drain();
                });
        if (!partition.intents().transactions().isEmpty()) {
            partition.participant().resume();
        }
        partition.watchers().wake();
    }

    @Override
    public void durable(long end) {
        admission.durable(end);
    }

    @Override
    public void committed(long end) {
        PartitionTier tier = partition.tier();
        if (tier != null) {
            tier.beforeCommit();
        }
        partition.tables().committed(end);
        partition.heap().count();
        if (partition.isServing()) {
            admission.committed(end);
            partition.losses().committed();
            partition.checkTier();
            partition.watchers().wake();
        }
    }

    @Override
    public void durableOnAll(long end) {
        onAll = end;
        admission.durableOnAll(end);
    }

    @Override
    public void replicated(StoredBatch batch) {
        partition.tables().replicated(batch);
    }

    @Override
    public void cut(long newEnd) {
        partition.tables().cut(newEnd);
    }

    @Override
    public void leaderTrimmed(long lowMark) {
        partition.trims().trimTo(lowMark);
    }

    @Override
    public void replaced(StoredState state) {
        partition.tables().replaced(state);
        partition.heap().count();
    }

    @Override
    public void stopServing(long term, StopReason reason) {
        serving.stop(reason);
        machine.stopServing();
        PartitionTier tier = partition.tier();
        if (tier != null) {
            tier.stop();
        }
        partition.stopParticipant();
        partition.watchers().stopListener();
        awaitingTerm.drain();
        admission.endTerm();
        partition.watchers().failReaders(partition.notServing());
    }
}
