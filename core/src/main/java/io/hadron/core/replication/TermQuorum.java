package io.hadron.core.replication;

import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerProgress.State;
import io.hadron.core.replication.ReplicationEffect.AllAdvanced;
import io.hadron.core.replication.ReplicationEffect.CommitAdvanced;
import io.hadron.core.replication.ReplicationEffect.LearnerCaughtUp;
import io.hadron.core.replication.ReplicationEffect.ReplicaDamaged;
import io.hadron.core.replication.ReplicationInput.Designated;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides which replicas count in a leader's term, and derives the committed end from their
 * acknowledgements. A peer that has lost data stops counting. It counts again when it has caught up
 * as a learner, and the controller has accepted that.
 */
final class TermQuorum {
    private static final int REMIND_TICKS = 10;

    /**
     * The longest interval between reminders of a damaged replica. The interval grows because the
     * controller may have reasons not to act yet.
     */
    private static final int MAX_DAMAGE_REMIND_TICKS = 32 * REMIND_TICKS;

    private final ReplicaContext context;
    private final ReplicaLog log;
    private final long term;
    private Designated designation;
    private @Nullable CommitIndex commit;
    private boolean established;
    private long allEnd;
    private int ticks;

    TermQuorum(ReplicaContext context, Designated designation) {
        this.context = context;
        this.log = context.log;
        this.term = designation.term();
        this.designation = designation;
    }

    void designate(Designated changed) {
        designation = changed;
    }

    /** Prepares a peer that is new in this term. */
    void admit(PeerProgress peer) {
        peer.learner = designation.learners().contains(peer.id);
        peer.learnerTarget = log.committedEnd();
    }

    /** Returns true if the peer has become a learner, and needs a new session. */
    boolean setLearner(PeerProgress peer, boolean learner) {
        boolean demoted = learner && !peer.learner;
        if (demoted) {
            // A new learner has lost data, so its earlier acknowledgements are void.
            peer.learner = true;
            peer.damaged = false;
            peer.caughtUp = false;
            peer.acked = 0;
            peer.firstStartAck = 0;
            peer.learnerTarget = log.committedEnd();
            if (commit != null) {
                commit.forget(peer.id);
            }
        }
        peer.learner = learner;
        if (commit != null) {
            commit.count(peer.id, !learner && !peer.damaged);
        }
        return demoted;
    }

    /** Starts to count acknowledgements, once the log has the start of the term. */
    void begin(TermIndex.Start start, List<PeerProgress> peers) {
        commit = new CommitIndex(designation.replicas(), start.offset(), start.marked());
        for (PeerProgress peer : peers) {
            commit.count(peer.id, !peer.learner && !peer.damaged);
        }
    }

    boolean hasBegun() {
        return commit != null;
    }

    /** Returns the offset at which the term starts. The term must have begun. */
    long termStart() {
        return Objects.requireNonNull(commit).termStart();
    }

    void establish() {
        established = true;
        if (log.committedEnd() == log.endOffset()) {
            // A mark may commit nothing new, but the log's owner waits for a commit in each term.
            context.emit(new CommitAdvanced(log.committedEnd()));
        }
        advance();
    }

    /** Compares the end and the last term of a peer's report with its acknowledgements. */
    void checkForLoss(PeerProgress peer, long proven, long lastTerm) {
        boolean lostStart = peer.heldStartBefore() && lastTerm < term;
        if (commit == null || (proven >= peer.ackedBefore && !lostStart)) {
            return;
        }
        if (peer.learner) {
            forgotten(peer, commit);
        } else {
            damaged(peer, commit, proven);
        }
    }

    private void damaged(PeerProgress peer, CommitIndex commit, long reported) {
        peer.damaged = true;
        peer.damage = new ReplicaDamaged(term, peer.id, peer.ackedBefore, reported);
        peer.damageRepeat = REMIND_TICKS;
        peer.damageDue = ticks + REMIND_TICKS;
        context.emit(peer.damage);
        forgotten(peer, commit);
        commit.count(peer.id, false);
    }

    /**
     * Voids all acknowledgements of a peer that has lost data. For a learner this is harmless, as
     * nothing relied on them: it may have deleted its copy and started again.
     */
    private void forgotten(PeerProgress peer, CommitIndex commit) {
        peer.caughtUp = false;
        peer.learnerTarget = log.committedEnd();
        peer.acked = 0;
        peer.ackedBefore = 0;
        peer.firstStartAck = 0;
        peer.rewind(0);
        commit.forget(peer.id);
    }

    void held(NodeId replica, long end) {
        if (commit != null && commit.persisted(replica, end)) {
            advance();
        }
    }

    void markHeld(NodeId replica) {
        if (commit != null && commit.markPersisted(replica)) {
            advance();
        }
    }

    boolean startIsHeld() {
        return commit != null && commit.majorityEnd() >= 0;
    }

    void advance() {
        if (!established || commit == null) {
            return;
        }
        log.commit(commit.majorityEnd());
        long all = Math.min(commit.commonEnd(), log.committedEnd());
        if (all > allEnd) {
            allEnd = all;
            context.emit(new AllAdvanced(all));
        }
    }

    /**
     * True if the set has no majority without its learners, so that the term could never be
     * established. In that case a learner may count as soon as it holds the start of the term: such
     * a log also contains all entries that earlier terms committed.
     */
    private boolean needsLearners() {
        int counted = 0;
        for (NodeId member : designation.replicas().members()) {
            counted += designation.learners().contains(member) ? 0 : 1;
        }
        return counted < designation.replicas().majority();
    }

    /** Reports a learner to the controller once it has caught up with the log. */
    void learn(PeerProgress peer) {
        if (commit != null
                && (established || (designation.replicas().contains(peer.id) && needsLearners()))
                && peer.learner
                && !peer.caughtUp
                && peer.state == State.STREAMING
                && peer.holdsStart()
                && peer.sessionAcked >= peer.learnerTarget
                && peer.next == log.endOffset()) {
            peer.caughtUp = true;
            context.emit(new LearnerCaughtUp(term, peer.id));
        }
    }

    void tick() {
        ticks++;
    }

    /** Repeats the reports about a peer on which the controller has not acted yet. */
    void remind(PeerProgress peer) {
        if (peer.damaged && peer.damage != null && ticks >= peer.damageDue) {
            peer.damageRepeat = Math.min(2 * peer.damageRepeat, MAX_DAMAGE_REMIND_TICKS);
            peer.damageDue = ticks + peer.damageRepeat;
            context.emit(peer.damage);
        }
        if (ticks % REMIND_TICKS == 0 && peer.learner && peer.caughtUp) {
            context.emit(new LearnerCaughtUp(term, peer.id));
        }
    }

    @Override
    public String toString() {
        return "commit=" + commit;
    }
}
