package io.hadron.core.replication;

import io.hadron.core.machine.Invariant;
import io.hadron.core.replication.PeerMessage.CommitNotice;
import io.hadron.core.replication.PeerMessage.Entries;
import io.hadron.core.replication.PeerMessage.StateOffer;
import io.hadron.core.replication.PeerProgress.State;
import io.hadron.core.replication.ReplicationEffect.ReadEntries;
import io.hadron.core.replication.ReplicationEffect.ReadState;
import io.hadron.core.replication.ReplicationEffect.SendEntries;
import io.hadron.core.replication.ReplicationEffect.SendState;
import io.hadron.core.replication.ReplicationInput.EntriesRead;
import io.hadron.core.replication.ReplicationInput.StateRead;

/**
 * Sends a peer the entries that it lacks, as far as the push window allows, and the committed end.
 * If the log no longer has those entries, the peer gets the whole state instead.
 */
final class EntryPusher {

    /**
     * The number of times a notice is sent. Peers do not acknowledge notices, so a lost one would
     * go unnoticed.
     */
    private static final int NOTICES = 2;

    /**
     * The repeat of a notice waits this many ticks. So does the first notice of a log that is
     * written steadily.
     */
    static final int LATE_TICKS = 10;

    /**
     * A log counts as steadily written after this many notices that its next entries made needless.
     */
    static final int NEEDLESS_NOTICES = 4;

    private final ReplicaContext context;
    private final ReplicaLog log;
    private final long term;
    private boolean established;

    EntryPusher(ReplicaContext context, long term) {
        this.context = context;
        this.log = context.log;
        this.term = term;
    }

    /** Starts to send notices of the committed end to peers that receive no entries. */
    void establish() {
        established = true;
    }

    /** Starts sending to a peer whose log equals this one below {@code shared}. */
    void begin(PeerProgress peer, long shared) {
        peer.quietTicks = 0;
        peer.toldCommit = 0;
        peer.noticeTicks = 0;
        if (shared < log.lowMark()) {
            peer.rewind(0);
            peer.state = State.OFFERING;
            context.emit(new ReadState(peer.id, term));
            return;
        }
        peer.rewind(shared);
        peer.state = State.STREAMING;
        if (shared > 0
                && !lacksOnlyMark(peer)
                && (shared == log.endOffset() || peer.isAnythingOnTheWay())) {
            // New entries may not follow for a while. An empty message lets the peer verify its log
            // and acknowledge it now.
            long lastTerm = log.termBefore(shared);
            context.send(peer.id, entries(peer, lastTerm, lastTerm, shared, shared));
        }
        push(peer);
    }

    void push(PeerProgress peer) {
        if (peer.state == State.STREAMING
                && !peer.reading
                && peer.next < log.endOffset()
                && peer.hasRoom(context.window)) {
            peer.reading = true;
            context.emit(new ReadEntries(peer.id, term, peer.next, log.runEnd(peer.next), false));
        } else if (lacksOnlyMark(peer)) {
            long end = log.endOffset();
            peer.markSent = true;
            context.send(peer.id, entries(peer, log.termBefore(end), term, end, end));
        }
    }

    /** Once the term has an entry, that entry stands for the mark. */
    private boolean lacksOnlyMark(PeerProgress peer) {
        return peer.state == State.STREAMING
                && !peer.markSent
                && peer.next == log.endOffset()
                && log.endsWithMark();
    }

    void entriesRead(PeerProgress peer, EntriesRead read) {
        long base = read.base();
        long end = read.end();
        if (peer.state != State.STREAMING || !peer.reading || base != peer.next) {
            return;
        }
        Invariant.check(base < end && end <= log.runEnd(base), "read from %d to %d", base, end);
        peer.reading = false;
        var header = entries(peer, log.termBefore(base), log.terms().termAt(base), base, end);
        peer.sent(end, read.bytes());
        context.emit(new SendEntries(peer.id, header));
    }

    void stateRead(PeerProgress peer, StateRead read) {
        long base = read.base();
        if (peer.state != State.OFFERING || peer.next > 0) {
            return;
        }
        var terms = log.termsOfState(base);
        peer.next = base;
        peer.quietTicks = 0;
        var offer = new StateOffer(term, peer.session, base, terms, log.committedEnd());
        context.emit(new SendState(peer.id, offer));
    }

    /**
     * Handles an acknowledgement. If the peer has installed the offered state, it gets entries from
     * now on.
     */
    void acked(PeerProgress peer, long end) {
        if (peer.state == State.OFFERING && peer.next > 0 && end >= peer.next) {
            peer.state = State.STREAMING;
            peer.next = end;
            push(peer);
        }
    }

    /**
     * Creates the header for a range of entries. Even before the term is established, it carries
     * the end that earlier terms committed. Otherwise a peer that receives a long log would have to
     * keep all of it as uncommitted.
     */
    private Entries entries(PeerProgress peer, long prevTerm, long entryTerm, long base, long end) {
        long commitEnd = log.committedEnd();
        if (peer.noticesLeft > 0) {
            peer.needlessNotices++;
        }
        told(peer, commitEnd);
        peer.noticeTicks = peer.needlessNotices >= NEEDLESS_NOTICES ? LATE_TICKS : 0;
        boolean onlyVerifies = base == end && entryTerm == prevTerm;
        TermKind kind = onlyVerifies ? TermKind.BATCH : log.terms().kindAt(base);
        return new Entries(
                term, peer.session, prevTerm, entryTerm, base, end, commitEnd, log.lowMark(), kind);
    }

    private void told(PeerProgress peer, long commitEnd) {
        peer.toldCommit = commitEnd;
        peer.toldLowMark = log.lowMark();
        peer.noticesLeft = 0;
    }

    /** Tells a peer that has all entries the new committed end and low mark. */
    void notice(PeerProgress peer) {
        if (!established || peer.next < log.endOffset()) {
            return;
        }
        boolean news = hasNewsFor(peer);
        if (!news && peer.noticesLeft == 0) {
            return;
        }
        if (peer.toldLowMark >= log.lowMark() && --peer.noticeTicks > 0) {
            return;
        }
        if (news) {
            told(peer, log.committedEnd());
            peer.noticesLeft = NOTICES;
        }
        peer.noticesLeft--;
        peer.noticeTicks = LATE_TICKS;
        if (peer.noticesLeft == 0) {
            peer.needlessNotices = 0;
        }
        context.send(peer.id, new CommitNotice(term, log.committedEnd(), log.lowMark()));
    }

    private boolean hasNewsFor(PeerProgress peer) {
        return established
                && (peer.toldCommit < log.committedEnd() || peer.toldLowMark < log.lowMark());
    }

    /**
     * Whether there is something left to send to a streaming peer, or an acknowledgement is
     * missing.
     */
    boolean isOpen(PeerProgress peer) {
        return peer.owesAnswer()
                || peer.reading
                || peer.next < log.endOffset()
                || lacksOnlyMark(peer)
                || peer.noticesLeft > 0
                || hasNewsFor(peer);
    }
}
