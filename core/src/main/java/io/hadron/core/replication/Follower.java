package io.hadron.core.replication;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage.CommitNotice;
import io.hadron.core.replication.PeerMessage.CopiedEntries;
import io.hadron.core.replication.PeerMessage.CopiedState;
import io.hadron.core.replication.PeerMessage.CopyRequest;
import io.hadron.core.replication.PeerMessage.Entries;
import io.hadron.core.replication.PeerMessage.EntriesAck;
import io.hadron.core.replication.PeerMessage.FenceRequest;
import io.hadron.core.replication.PeerMessage.MarkAck;
import io.hadron.core.replication.PeerMessage.Report;
import io.hadron.core.replication.PeerMessage.StateOffer;
import io.hadron.core.replication.ReplicationEffect.ReadEntries;
import io.hadron.core.replication.ReplicationEffect.ReadState;
import io.hadron.core.replication.ReplicationEffect.SendEntries;
import io.hadron.core.replication.ReplicationEffect.SendState;
import io.hadron.core.replication.ReplicationEffect.TrimTo;
import io.hadron.core.replication.ReplicationInput.EntriesRead;
import io.hadron.core.replication.ReplicationInput.StateRead;
import org.jspecify.annotations.Nullable;

/**
 * The role of a replica that follows a leader in one term. It reports its log, compares received
 * entries with it, truncates where the logs differ, and acknowledges entries that are verified and
 * durable. A learner behaves in the same way; only its leader treats it differently.
 */
public final class Follower extends ActiveRole {

    private final ReplicaContext context;
    private final ReplicaLog log;
    private final long term;
    private @Nullable NodeId leader;
    private boolean fenced;
    private boolean owesReport;
    private long session;

    /** The end of the log prefix that was found equal to the leader's log in this term. */
    private long verifiedEnd;

    private long ackedEnd;
    private long leaderLowMark;
    private long trimAsked;

    Follower(ReplicaContext context, long term, @Nullable NodeId leader, boolean fenced) {
        this.context = context;
        this.log = context.log;
        this.term = term;
        this.leader = leader;
        this.fenced = fenced;
    }

    @Override
    public long term() {
        return term;
    }

    void leaderIs(NodeId named) {
        Invariant.check(
                leader == null || leader.equals(named),
                "term %d has a second leader, %d",
                term,
                named.value());
        leader = named;
    }

    @Override
    void fencePersisted() {
        fenced = true;
        if (owesReport) {
            report();
        }
    }

    @Override
    void received(NodeId from, PeerMessage message) {
        leaderIs(from);
        switch (message) {
            case FenceRequest m -> asked(m);
            case Entries m -> entries(m);
            case CommitNotice m -> notice(m);
            case CopyRequest m -> copy(m);
            case StateOffer m -> offered(m);
            case Report _,
                    PeerMessage.Cleaning _,
                    PeerMessage.TermRefused _,
                    EntriesAck _,
                    MarkAck _,
                    CopiedEntries _,
                    CopiedState _ -> {}
        }
    }

    private void asked(FenceRequest request) {
        if (request.session() < session) {
            return;
        }
        session = request.session();
        report();
    }

    private void report() {
        owesReport = !fenced;
        if (fenced && leader != null && session > 0) {
            context.send(
                    leader,
                    new Report(
                            term,
                            session,
                            log.terms(),
                            log.lowMark(),
                            log.endOffset(),
                            log.committedEnd()));
        }
    }

    /**
     * Whether this replica may handle a message: only after its fence is durable. Messages of older
     * sessions are handled too, because the leader's log only grows within a term, so its older
     * messages are still true. Only answers become outdated.
     */
    private boolean isReady(long sent) {
        session = Math.max(session, sent);
        if (!fenced) {
            owesReport = true;
        }
        return fenced;
    }

    private void entries(Entries e) {
        if (!isReady(e.session())) {
            return;
        }
        if (!fits(e)) {
            report();
            return;
        }
        if (e.isMark()) {
            mark(e);
            return;
        }
        long held = heldEnd(e);
        boolean complete = held >= e.end();
        if (!complete) {
            if (held < log.endOffset() && !cut(held)) {
                return;
            }
            log.append(e.entryTerm(), e.kind(), held, e.end());
        }
        verifiedEnd = Math.max(verifiedEnd, e.end());
        if (complete) {
            acknowledge();
        }
        learnCommit(e.committedEnd(), e.lowMark());
    }

    /**
     * Takes the mark in place of all entries behind it. A mark that comes again cuts nothing:
     * entries of its term may follow it by then.
     */
    private void mark(Entries mark) {
        if (log.terms().lastTerm() < term) {
            if (mark.base() < log.endOffset() && !cut(mark.base())) {
                return;
            }
            log.mark(term, mark.kind());
        } else if (log.isMarkDurable(term)) {
            markPersisted();
        }
        verifiedEnd = Math.max(verifiedEnd, mark.base());
        learnCommit(mark.committedEnd(), mark.lowMark());
    }

    @Override
    void markPersisted() {
        if (leader != null) {
            context.send(leader, new MarkAck(term, session));
        }
    }

    /**
     * Whether this log contains the entry before the received ones, with the same term. Below the
     * low mark this is certain, because all entries there are committed.
     */
    private boolean fits(Entries e) {
        return e.base() <= log.endOffset()
                && (e.base() <= verifiedEnd
                        || e.base() < log.lowMark()
                        || log.termBefore(e.base()) == e.prevTerm());
    }

    /**
     * Returns the end of those received entries that this log already contains. It compares only
     * terms, because two entries with the same term and offset are identical.
     */
    private long heldEnd(Entries e) {
        long from = Math.max(e.base(), log.lowMark());
        if (from >= e.end() || from >= log.endOffset()) {
            return from;
        }
        return log.terms().termAt(from) == e.entryTerm()
                ? Math.min(e.end(), log.runEnd(from))
                : from;
    }

    private boolean cut(long newEnd) {
        if (newEnd < log.committedEnd()) {
            context.giveUp(StopReason.DIVERGED_BELOW_COMMIT);
            return false;
        }
        Invariant.check(newEnd >= verifiedEnd, "cut to %d, verified %d", newEnd, verifiedEnd);
        log.cut(newEnd);
        return true;
    }

    private void acknowledge() {
        long end = Math.min(verifiedEnd, log.durableEnd());
        ackedEnd = end;
        if (leader != null && end > 0) {
            context.send(leader, new EntriesAck(term, session, end));
        }
    }

    @Override
    void persisted() {
        if (session > 0 && Math.min(verifiedEnd, log.durableEnd()) > ackedEnd) {
            acknowledge();
        }
    }

    private void notice(CommitNotice notice) {
        if (fenced) {
            learnCommit(notice.committedEnd(), notice.lowMark());
        }
    }

    private void learnCommit(long committed, long lowMark) {
        log.commit(Math.min(committed, verifiedEnd));
        leaderLowMark = Math.max(leaderLowMark, lowMark);
        long trim = Math.min(leaderLowMark, log.committedEnd());
        if (trim > Math.max(trimAsked, log.lowMark())) {
            trimAsked = trim;
            context.emit(new TrimTo(trim));
        }
    }

    /**
     * Handles an offered state. The state replaces this log only if the log ends before it or
     * differs from it. An old offer could otherwise delete entries that this replica has
     * acknowledged since.
     */
    private void offered(StateOffer offer) {
        if (!isReady(offer.session())) {
            return;
        }
        long shared =
                TermIndex.sharedEnd(log.terms(), log.endOffset(), offer.terms(), offer.base());
        if (offer.base() <= Math.max(verifiedEnd, log.committedEnd()) || shared == offer.base()) {
            report();
            return;
        }
        log.begin(term, offer.base(), offer.terms());
        verifiedEnd = offer.base();
        ackedEnd = 0;
    }

    /**
     * Reads entries for a recovering leader, up to the next change of term. Reads the whole state
     * if the requested entries are already trimmed.
     */
    private void copy(CopyRequest request) {
        if (!fenced || leader == null) {
            return;
        }
        if (request.from() >= log.endOffset()) {
            report();
            return;
        }
        if (request.from() < log.lowMark()) {
            context.emit(new ReadState(leader, term));
            return;
        }
        long limit = Math.min(request.end(), log.runEnd(request.from()));
        context.emit(new ReadEntries(leader, term, request.from(), limit, true));
    }

    @Override
    void entriesRead(EntriesRead read) {
        if (read.to().equals(leader) && read.end() <= log.endOffset()) {
            long base = read.base();
            long entryTerm = log.terms().termAt(base);
            context.emit(
                    new SendEntries(
                            read.to(),
                            new CopiedEntries(
                                    term,
                                    log.termBefore(base),
                                    entryTerm,
                                    base,
                                    read.end(),
                                    log.terms().kindAt(base))));
        }
    }

    @Override
    void stateRead(StateRead read) {
        long base = read.base();
        if (!read.to().equals(leader)) {
            return;
        }
        if (base < log.lowMark()) {
            context.emit(new ReadState(read.to(), term)); // trimmed in the meantime
        } else if (base > 0) {
            var copy = new CopiedState(term, base, log.termsOfState(base));
            context.emit(new SendState(read.to(), copy));
        }
    }

    @Override
    void entriesGone(NodeId to) {
        report();
    }

    @Override
    public String toString() {
        return "Follower[term="
                + term
                + ", leader="
                + leader
                + ", fenced="
                + fenced
                + ", session="
                + session
                + ", verified="
                + verifiedEnd
                + "]";
    }
}
