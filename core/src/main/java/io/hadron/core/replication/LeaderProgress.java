package io.hadron.core.replication;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage.EntriesAck;
import io.hadron.core.replication.PeerMessage.FenceRequest;
import io.hadron.core.replication.PeerMessage.MarkAck;
import io.hadron.core.replication.PeerMessage.Report;
import io.hadron.core.replication.PeerProgress.State;
import io.hadron.core.replication.ReplicationInput.Designated;
import io.hadron.core.replication.ReplicationInput.EntriesRead;
import io.hadron.core.replication.ReplicationInput.StateRead;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of replication in one term, before and after the term is established. It keeps
 * a session with each peer, sends entries within the push window, and passes the acknowledgements
 * to the {@link TermQuorum}.
 */
final class LeaderProgress {

    /**
     * The number of ticks without an answer after which the leader starts a new session with a
     * peer.
     */
    private static final int PATIENCE_TICKS = 5;

    private static final int MAX_PATIENCE_TICKS = 80;

    /** As above, while a peer installs a state. It does so in one step, which may take long. */
    private static final int OFFER_PATIENCE_TICKS = 50;

    private static final int MAX_REPEAT_TICKS = 16;

    private final ReplicaContext context;
    private final ReplicaLog log;
    private final EntryPusher pusher;
    private final TermQuorum quorum;
    private final long term;
    private List<PeerProgress> peers = new ArrayList<>();

    LeaderProgress(ReplicaContext context, Designated designation) {
        this.context = context;
        this.log = context.log;
        this.term = designation.term();
        this.quorum = new TermQuorum(context, designation);
        this.pusher = new EntryPusher(context, term);
    }

    /**
     * Sets the peers of the term and starts a session with each new peer. Called at the start of
     * the term and after each change of the learners.
     */
    void designate(Designated changed) {
        quorum.designate(changed);
        var before = peers;
        peers = new ArrayList<>();
        join(before, changed.replicas());
        join(before, changed.learners());
        join(before, changed.establishedReplicas());
        for (PeerProgress peer : peers) {
            peer.streams =
                    changed.replicas().contains(peer.id) || changed.learners().contains(peer.id);
            if (quorum.setLearner(peer, changed.learners().contains(peer.id))) {
                ask(peer);
            }
        }
        quorum.advance();
    }

    private void join(List<PeerProgress> before, ReplicaSet set) {
        for (NodeId id : set.members()) {
            if (id.equals(context.self) || find(peers, id) != null) {
                continue;
            }
            PeerProgress peer = find(before, id);
            if (peer == null) {
                peer = new PeerProgress(id);
                peer.patience = PATIENCE_TICKS;
                quorum.admit(peer);
                ask(peer);
            }
            peers.add(peer);
        }
    }

    /** Starts a new session with a peer, or marks the peer as down if it is not connected. */
    private void ask(PeerProgress peer) {
        peer.reading = false;
        peer.report = null;
        if (context.isDown(peer.id)) {
            peer.state = State.DOWN;
            return;
        }
        peer.state = State.PROBING;
        peer.session = context.nextSession();
        peer.ackedBefore = peer.acked;
        peer.sessionAcked = 0;
        peer.markSent = false;
        peer.quietTicks = 0;
        peer.nextRepeat = 1;
        peer.openQuestions = 1;
        context.send(peer.id, new FenceRequest(term, peer.session));
    }

    /**
     * Starts sending entries to all peers that have reported. The log is complete and has the start
     * of the term.
     */
    void begin(TermIndex.Start start) {
        quorum.begin(start, peers);
        for (PeerProgress peer : peers) {
            if (peer.state == State.KNOWN) {
                stream(peer);
            }
        }
    }

    void establish() {
        pusher.establish();
        quorum.establish();
        peers.forEach(quorum::learn);
    }

    void peerUp(NodeId id) {
        PeerProgress peer = find(peers, id);
        if (peer != null) {
            peer.patience = PATIENCE_TICKS;
            ask(peer);
        }
    }

    void peerDown(NodeId id) {
        PeerProgress peer = find(peers, id);
        if (peer != null) {
            peer.state = State.DOWN;
            peer.report = null;
            peer.reading = false;
        }
    }

    /**
     * @return whether the report is used: it answers a request of the current session, or corrects
     *     an earlier answer
     */
    boolean reported(NodeId from, Report report) {
        PeerProgress peer = find(peers, from);
        if (peer == null || peer.session != report.session()) {
            return false;
        }
        boolean expected = peer.openQuestions > 0;
        peer.openQuestions -= expected ? 1 : 0;
        return switch (peer.state) {
            case DOWN -> false;
            case STREAMING, OFFERING -> {
                if (!expected) {
                    ask(peer); // the peer rejected a message; a new session finds out where its
                    // log ends
                }
                yield false;
            }
            case PROBING, KNOWN -> {
                peer.report = report;
                peer.state = State.KNOWN;
                stream(peer);
                yield true;
            }
        };
    }

    private void stream(PeerProgress peer) {
        Report report = peer.report;
        if (!quorum.hasBegun() || !peer.streams || report == null) {
            return;
        }
        long shared =
                TermIndex.sharedEnd(
                        log.terms(), log.endOffset(), report.terms(), report.endOffset());
        peer.report = null;
        // Below the low mark the terms are gone, so the logs cannot be compared. The reported end
        // must do.
        long proven = shared < log.lowMark() ? report.endOffset() : shared;
        quorum.checkForLoss(peer, proven, report.terms().lastTerm());
        pusher.begin(peer, shared);
        // An ack may have overtaken the report, and an idle log brings no further one.
        quorum.learn(peer);
    }

    void acked(NodeId from, EntriesAck ack) {
        PeerProgress peer = inSession(from, ack.session());
        if (peer != null) {
            acked(peer, ack.verifiedEnd());
        }
    }

    void markAcked(NodeId from, MarkAck ack) {
        PeerProgress peer = inSession(from, ack.session());
        if (peer != null) {
            peer.startAcked();
            peer.patience = PATIENCE_TICKS;
            quorum.markHeld(from);
            acked(peer, quorum.termStart());
        }
    }

    /** Returns the peer if its acknowledgements of this session count. */
    private @Nullable PeerProgress inSession(NodeId id, long session) {
        PeerProgress peer = find(peers, id);
        return peer != null && peer.session == session && quorum.hasBegun() ? peer : null;
    }

    private void acked(PeerProgress peer, long end) {
        Invariant.check(
                end <= log.endOffset(),
                "peer acknowledged %d, but the log ends at %d",
                end,
                log.endOffset());
        peer.quietTicks = 0;
        // Even if the end is not new: after a late report, entries may have been sent twice.
        peer.arrived(end);
        if (end > quorum.termStart()) {
            peer.startAcked();
        }
        if (end > peer.sessionAcked) {
            peer.sessionAcked = end;
            peer.patience = PATIENCE_TICKS;
        }
        pusher.acked(peer, end);
        if (end > peer.acked) {
            peer.acked = end;
            held(peer.id, end);
        }
        quorum.learn(peer);
    }

    /** Registers that a replica, possibly this one, durably holds the log up to {@code end}. */
    void held(NodeId replica, long end) {
        quorum.held(replica, end);
    }

    void markPersisted() {
        quorum.markHeld(context.self);
    }

    boolean startIsHeld() {
        return quorum.startIsHeld();
    }

    /** Requests the next entries for all peers with room in their push window. */
    void push() {
        for (int i = 0; i < peers.size(); i++) {
            pusher.push(peers.get(i));
        }
    }

    void entriesRead(EntriesRead read) {
        PeerProgress peer = find(peers, read.to());
        if (peer != null) {
            pusher.entriesRead(peer, read);
            quorum.learn(peer);
        }
    }

    void entriesGone(NodeId to) {
        PeerProgress peer = find(peers, to);
        if (peer != null && peer.state == State.STREAMING && peer.reading) {
            ask(peer);
        }
    }

    void stateRead(StateRead read) {
        PeerProgress peer = find(peers, read.to());
        if (peer != null) {
            pusher.stateRead(peer, read);
        }
    }

    /** Postpones the timeout of a state transfer, because part of the state was sent. */
    void stateSending(NodeId to) {
        PeerProgress peer = find(peers, to);
        if (peer != null && peer.state == State.OFFERING) {
            peer.quietTicks = 0;
        }
    }

    void tick() {
        quorum.tick();
        for (PeerProgress peer : peers) {
            switch (peer.state) {
                case DOWN, KNOWN -> {}
                case PROBING -> repeatQuestion(peer);
                case OFFERING -> {
                    if (++peer.quietTicks >= OFFER_PATIENCE_TICKS) {
                        ask(peer);
                    }
                }
                case STREAMING -> {
                    if ((peer.owesAnswer() || peer.reading) && ++peer.quietTicks >= peer.patience) {
                        // Doubles the timeout, so that a slow connection is not flooded with
                        // requests.
                        peer.patience = Math.min(2 * peer.patience, MAX_PATIENCE_TICKS);
                        ask(peer);
                    } else {
                        pusher.push(peer);
                        pusher.notice(peer);
                        quorum.learn(peer);
                    }
                }
            }
            quorum.remind(peer);
        }
    }

    private void repeatQuestion(PeerProgress peer) {
        if (++peer.quietTicks >= peer.nextRepeat) {
            peer.quietTicks = 0;
            peer.nextRepeat = Math.min(2 * peer.nextRepeat, MAX_REPEAT_TICKS);
            peer.openQuestions++;
            context.send(peer.id, new FenceRequest(term, peer.session));
        }
    }

    boolean isRestless() {
        for (PeerProgress peer : peers) {
            boolean waits =
                    switch (peer.state) {
                        case DOWN, KNOWN -> false;
                        case PROBING, OFFERING -> true;
                        case STREAMING -> pusher.isOpen(peer);
                    };
            if (waits || peer.damaged || (peer.learner && peer.caughtUp)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the largest backlog of all peers that answer. For other peers it does not matter:
     * entries sent to them are sent again after they reconnect.
     */
    Backlog backlog() {
        Backlog most = Backlog.NONE;
        for (PeerProgress peer : peers) {
            if (peer.state == State.STREAMING) {
                most = most.orMore(peer.backlog());
            }
        }
        return most;
    }

    List<PeerProgress> peers() {
        return peers;
    }

    private static @Nullable PeerProgress find(List<PeerProgress> peers, NodeId id) {
        for (int i = 0; i < peers.size(); i++) {
            if (peers.get(i).id.equals(id)) {
                return peers.get(i);
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return quorum + ", peers=" + peers;
    }
}
