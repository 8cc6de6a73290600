package io.hadron.core.replication;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.ReplicationEffect.Append;
import io.hadron.core.replication.ReplicationInput.Designated;
import io.hadron.core.replication.ReplicationInput.EntriesGone;
import io.hadron.core.replication.ReplicationInput.EntriesRead;
import io.hadron.core.replication.ReplicationInput.EstablishedAccepted;
import io.hadron.core.replication.ReplicationInput.EstablishedRefused;
import io.hadron.core.replication.ReplicationInput.FencePersisted;
import io.hadron.core.replication.ReplicationInput.HigherTermSeen;
import io.hadron.core.replication.ReplicationInput.MarkPersisted;
import io.hadron.core.replication.ReplicationInput.PeerDown;
import io.hadron.core.replication.ReplicationInput.PeerUp;
import io.hadron.core.replication.ReplicationInput.Persisted;
import io.hadron.core.replication.ReplicationInput.Propose;
import io.hadron.core.replication.ReplicationInput.Received;
import io.hadron.core.replication.ReplicationInput.Replicate;
import io.hadron.core.replication.ReplicationInput.ReplicationTick;
import io.hadron.core.replication.ReplicationInput.StateInstalled;
import io.hadron.core.replication.ReplicationInput.StateRead;
import io.hadron.core.replication.ReplicationInput.StateSending;
import io.hadron.core.replication.ReplicationInput.Stop;
import io.hadron.core.replication.ReplicationInput.Trimmed;
import io.hadron.core.replication.ReplicationInput.Truncated;
import io.hadron.core.replication.ReplicationRole.Stopped;
import java.util.List;

/**
 * The log of a control group on one replica, in any role. It decides which term the replica is in,
 * whether it may serve, where its log ends and which entries are committed. Ends are exclusive: an
 * end of 10 covers offsets 0 to 9.
 *
 * <p>The machine ignores peers until it has received a {@link Designated}. The driver must take
 * this from a state of the controller that contains the registration of this process.
 *
 * <p>The driver must follow three rules. It performs effects in the order given. Writes become
 * durable in the order requested. A fence, append or truncation counts only after the driver has
 * reported it as durable.
 *
 * <p>Not thread-safe: one thread owns a group.
 */
public final class ReplicationMachine {

    private final ReplicaContext context;
    private final ReplicaLog log;
    private final RoleTransitions roles;

    /**
     * @param self the node id of this replica
     * @param state the state read from disk
     */
    public ReplicationMachine(NodeId self, ReplicaState state) {
        this(self, state, PushWindow.DEFAULT);
    }

    /**
     * @param self the node id of this replica
     * @param state the state read from disk
     * @param window the limit on unacknowledged entries per follower
     */
    public ReplicationMachine(NodeId self, ReplicaState state, PushWindow window) {
        this.context = new ReplicaContext(self, state, window);
        this.log = context.log;
        this.roles = new RoleTransitions(context, state.fence());
    }

    /** Creates a machine that is stopped from the start, because the data on disk is invalid. */
    public static ReplicationMachine stopped(NodeId self, StopReason reason) {
        var machine = new ReplicationMachine(self, ReplicaState.NEW);
        machine.roles.stopSilently(reason);
        return machine;
    }

    /**
     * Handles one input.
     *
     * @return the effects to perform, in order
     * @throws io.hadron.core.machine.InvariantViolation if the machine or its driver has a defect;
     *     the process must stop
     * @throws ContradictionException if a peer's message cannot be correct; the machine has
     *     stopped, other groups are not affected
     */
    public List<ReplicationEffect> step(ReplicationInput input) {
        if (role() instanceof Stopped) {
            return List.of();
        }
        long committedBefore = log.committedEnd();
        long fenceBefore = fence();
        handle(input);
        StopReason verdict = context.verdict();
        if (verdict != null) {
            roles.stop(verdict);
        }
        Invariant.check(
                log.committedEnd() >= committedBefore,
                "committed end went back from %d to %d",
                committedBefore,
                log.committedEnd());
        Invariant.check(
                fence() >= fenceBefore, "fence went back from %d to %d", fenceBefore, fence());
        Invariant.check(
                log.committedEnd() <= log.endOffset(),
                "committed up to %d, but the log ends at %d",
                log.committedEnd(),
                log.endOffset());
        return taken();
    }

    private List<ReplicationEffect> taken() {
        var effects = context.effects;
        var result =
                switch (effects.size()) {
                    case 0 -> List.<ReplicationEffect>of();
                    case 1 -> List.of(effects.getFirst());
                    default -> List.copyOf(effects);
                };
        effects.clear();
        return result;
    }

    private void handle(ReplicationInput input) {
        switch (input) {
            case Designated i -> roles.designated(i);
            case FencePersisted i -> roles.fencePersisted(i.term());
            case HigherTermSeen i -> roles.raiseFence(i.term(), StopReason.DEPOSED);
            case Received i -> roles.heard(i.from(), i.message());
            case PeerUp i -> peerUp(i.peer());
            case PeerDown i -> peerDown(i.peer());
            case Propose i -> propose(i.count());
            case Replicate _ -> {
                if (role() instanceof ActiveRole active) {
                    active.replicate();
                }
            }
            case EntriesRead i -> entriesRead(i);
            case EntriesGone i -> entriesGone(i);
            case StateRead i -> stateRead(i);
            case StateSending i -> stateSending(i);
            case StateInstalled i -> cutPersisted(i.base());
            case Persisted i -> persisted(i.endOffset());
            case MarkPersisted i -> markPersisted(i.term());
            case Truncated i -> cutPersisted(i.newEnd());
            case ReplicationInput.CommitRecorded i -> commitRecorded(i.term(), i.end());
            case Trimmed i -> log.trimmed(i.lowMark());
            case ReplicationTick _ -> {
                if (role() instanceof ActiveRole active) {
                    active.tick();
                }
            }
            case EstablishedAccepted i -> roles.accepted(i.term());
            case EstablishedRefused i -> roles.refused(i);
            case Stop i -> roles.stop(i.reason());
        }
    }

    /** Logs with the same term at an offset are equal up to it. */
    private void commitRecorded(long term, long end) {
        if (!isLeader()
                && end > log.committedEnd()
                && end <= log.durableEnd()
                && (log.termBefore(end) == term || log.terms().termAt(end) == term)) {
            log.commit(end);
        }
    }

    private void peerUp(NodeId peer) {
        context.peerUp(peer);
        if (role() instanceof ActiveRole active) {
            active.peerUp(peer);
        }
    }

    private void peerDown(NodeId peer) {
        context.peerDown(peer);
        if (role() instanceof ActiveRole active) {
            active.peerDown(peer);
        }
    }

    private void propose(int count) {
        Invariant.check(
                isServing(), "append in term %d, which this replica does not serve", role().term());
        Invariant.check(
                role().term() == fence(),
                "append in term %d under fence %d",
                role().term(),
                fence());
        context.emit(new Append(role().term(), log.reserve(count), count));
    }

    private void entriesRead(EntriesRead read) {
        if (read.term() == role().term() && role() instanceof ActiveRole active) {
            active.entriesRead(read);
        }
    }

    private void entriesGone(EntriesGone gone) {
        if (gone.term() == role().term() && role() instanceof ActiveRole active) {
            log.trimmed(gone.lowMark());
            active.entriesGone(gone.to());
        }
    }

    private void stateRead(StateRead read) {
        if (read.term() == role().term() && role() instanceof ActiveRole active) {
            active.stateRead(read);
        }
    }

    private void stateSending(StateSending sending) {
        if (sending.term() == role().term() && role() instanceof ActiveRole active) {
            active.stateSending(sending.to());
        }
    }

    private void persisted(long end) {
        log.persisted(end);
        if (role() instanceof ActiveRole active) {
            active.persisted();
        }
    }

    private void markPersisted(long term) {
        log.markPersisted(term);
        if (term == role().term() && role() instanceof ActiveRole active) {
            active.markPersisted();
        }
    }

    private void cutPersisted(long newEnd) {
        log.cutPersisted(newEnd);
        if (role() instanceof ActiveRole active) {
            active.persisted();
        }
    }

    public ReplicationRole role() {
        return roles.current();
    }

    /** Whether this replica may accept writes and serve committed entries. */
    public boolean isServing() {
        return role() instanceof EstablishedLeader;
    }

    public boolean isLeader() {
        return role() instanceof LeadingRole;
    }

    /** Whether the driver must pass {@link ReplicationInput.ReplicationTick}. */
    public boolean isRestless() {
        return role() instanceof ActiveRole active && active.isRestless();
    }

    /**
     * Returns the largest backlog of all followers that answer, or an empty one if this replica
     * does not lead.
     */
    public Backlog backlog() {
        return role() instanceof LeadingRole leader ? leader.progress.backlog() : Backlog.NONE;
    }

    /**
     * Returns the highest term seen. It is durable once the driver has passed {@link
     * FencePersisted}.
     */
    public long fence() {
        return roles.fence();
    }

    public TermIndex terms() {
        return log.terms();
    }

    /** Returns the first offset that the log still has. */
    public long lowMark() {
        return log.lowMark();
    }

    /** Returns the offset of the next entry. */
    public long endOffset() {
        return log.endOffset();
    }

    /** Returns the end of the durable entries on this replica. */
    public long durableEnd() {
        return log.durableEnd();
    }

    /** Returns the end of the entries known to be committed. */
    public long committedEnd() {
        return log.committedEnd();
    }
}
