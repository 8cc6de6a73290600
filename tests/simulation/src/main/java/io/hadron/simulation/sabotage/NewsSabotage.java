package io.hadron.simulation.sabotage;

import io.hadron.control.log.LogListener;
import io.hadron.control.log.LogTap;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.core.replication.StopReason;
import io.hadron.simulation.world.Life;

/** Planted bugs between a log and its owner: notifications that come too early or never. */
public record NewsSabotage(PlantedBug bug, GroupIds groups, Life life) implements LogTap {

    @Override
    public LogListener between(ReplicaLog log, LogListener owner) {
        return switch (bug) {
            case SILENT_TERM_START, TERM_END_NOT_TOLD -> new Forgetful(bug, owner);
            case PUSH_BEFORE_DURABLE, R5_COUNTS_ITSELF_EARLY -> {
                life.after(1, () -> hurry(log, owner));
                yield owner;
            }
            default -> owner;
        };
    }

    /** Reports all appended entries as durable or committed, although they may not be. */
    private void hurry(ReplicaLog log, LogListener owner) {
        log.shard()
                .execute(() -> {
                    if (!log.isServing()) {
                        return;
                    }
                    if (bug == PlantedBug.R5_COUNTS_ITSELF_EARLY) {
                        log.step(new ReplicationInput.Persisted(log.endOffset()));
                    } else if (log.group() == groups.consumers()) {
                        owner.committed(log.endOffset());
                    }
                });
        life.after(1, () -> hurry(log, owner));
    }

    private static final class Forgetful implements LogListener {

        private final PlantedBug bug;
        private final LogListener owner;
        private boolean begins;

        private Forgetful(PlantedBug bug, LogListener owner) {
            this.bug = bug;
            this.owner = owner;
        }

        @Override
        public void startServing(long term) {
            begins = bug == PlantedBug.SILENT_TERM_START;
            owner.startServing(term);
        }

        @Override
        public void durable(long end) {
            if (!begins) {
                owner.durable(end);
            }
            begins = false;
        }

        @Override
        public void committed(long end) {
            owner.committed(end);
        }

        @Override
        public void durableOnAll(long end) {
            owner.durableOnAll(end);
        }

        @Override
        public void replicated(StoredBatch batch) {
            owner.replicated(batch);
        }

        @Override
        public void cut(long newEnd) {
            owner.cut(newEnd);
        }

        @Override
        public void leaderTrimmed(long lowMark) {
            owner.leaderTrimmed(lowMark);
        }

        @Override
        public void replaced(StoredState state) {
            owner.replaced(state);
        }

        @Override
        public void stopServing(long term, StopReason reason) {
            if (bug != PlantedBug.TERM_END_NOT_TOLD || reason != StopReason.DEPOSED) {
                owner.stopServing(term, reason);
            }
        }
    }
}
