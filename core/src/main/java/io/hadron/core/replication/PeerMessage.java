package io.hadron.core.replication;

import io.hadron.core.compaction.Marks;

/**
 * The messages between the replicas of a control group. The network may lose, repeat, delay and
 * reorder them; the protocol does not rely on their order.
 *
 * <p>All ends are exclusive. A leader starts a <em>session</em> with a replica by sending a {@link
 * FenceRequest}. All later messages carry the number of the session, and the leader ignores answers
 * of older sessions. So an acknowledgement from before a crash never counts for the disk contents
 * after it.
 *
 * <p>The constructors throw {@link IllegalArgumentException} for contents that no correct replica
 * sends.
 */
public sealed interface PeerMessage {

    /** Returns the term of the sender. */
    long term();

    /**
     * Leader to replica: store this term durably as your fence, then report your log. Starts a
     * session. The leader sends it at the start of a term, after a reconnect, and when answers are
     * missing.
     *
     * @param session grows with each new session of this leader in this term; a repeated request
     *     keeps its number
     */
    record FenceRequest(long term, long session) implements PeerMessage {
        public FenceRequest {
            check(term > 0 && session > 0, "fence request", term, session);
        }
    }

    /**
     * Replica to leader: the bounds of my log. Sent only when the replica's fence is durable.
     * Answers a {@link FenceRequest}, or rejects entries or a state that do not fit.
     *
     * @param session the highest session that the replica has seen from this leader in this term
     * @param terms the offsets at which terms begin in the log
     * @param lowMark the first offset that the log still has
     * @param endOffset the end of the log; its last entries may not be durable yet
     * @param committedEnd the end of the entries that the replica knows to be committed
     */
    record Report(
            long term,
            long session,
            TermIndex terms,
            long lowMark,
            long endOffset,
            long committedEnd)
            implements PeerMessage {
        public Report {
            check(term > 0 && session > 0 && terms.lastTerm() <= term, "report", term, session);
            check(0 <= lowMark && lowMark <= endOffset, "report bounds", lowMark, endOffset);
            check(
                    0 <= committedEnd && committedEnd <= endOffset,
                    "report commit",
                    committedEnd,
                    endOffset);
        }

        public LogSummary summary() {
            return new LogSummary(terms.lastTerm(), endOffset);
        }
    }

    /**
     * Answer to a message of a lower term: a higher term exists.
     *
     * @param term the highest term that this replica knows
     * @param refused the term of the refused message
     */
    record TermRefused(long term, long refused) implements PeerMessage {
        public TermRefused {
            check(0 < refused && refused < term, "refusal", term, refused);
        }
    }

    /**
     * Leader to replica: one or more whole batches of the same term. The batches are sent along
     * with the message. If {@code base == end}, there are none, and the message only lets the
     * replica verify its log below {@code base}. With a marked kind, such a message is the mark of
     * the leader's term.
     *
     * @param prevTerm the term of the entry at {@code base - 1}; 0 at the very beginning
     * @param entryTerm the term of the entries; equals {@code prevTerm} if there are none and this
     *     is no mark
     * @param committedEnd the end of the entries that the leader knows to be committed; until its
     *     term is established, these are entries of earlier terms
     * @param lowMark the first offset that the leader's log still has
     * @param kind of {@code entryTerm}
     */
    record Entries(
            long term,
            long session,
            long prevTerm,
            long entryTerm,
            long base,
            long end,
            long committedEnd,
            long lowMark,
            TermKind kind)
            implements PeerMessage {
        public Entries {
            check(term > 0 && session > 0, "entries", term, session);
            check(
                    0 <= prevTerm && prevTerm <= entryTerm && entryTerm <= term,
                    "entry terms",
                    prevTerm,
                    entryTerm);
            check(0 <= base && base <= end, "entries", base, end);
            check(committedEnd >= 0 && lowMark >= 0, "entries' marks", committedEnd, lowMark);
            check(
                    !kind.isMarked() || base < end || (prevTerm < term && entryTerm == term),
                    "mark of a term",
                    prevTerm,
                    entryTerm);
        }

        public Entries(
                long term,
                long session,
                long prevTerm,
                long entryTerm,
                long base,
                long end,
                long committedEnd,
                long lowMark) {
            this(
                    term,
                    session,
                    prevTerm,
                    entryTerm,
                    base,
                    end,
                    committedEnd,
                    lowMark,
                    TermKind.BATCH);
        }

        /** Whether this is the mark with which the leader's term starts at {@code base}. */
        public boolean isMark() {
            return kind.isMarked() && base == end;
        }
    }

    /** Replica to leader: below {@code verifiedEnd}, my log is durable and equals yours. */
    record EntriesAck(long term, long session, long verifiedEnd) implements PeerMessage {
        public EntriesAck {
            check(term > 0 && session > 0 && verifiedEnd >= 0, "acknowledgement", term, session);
        }
    }

    /**
     * Replica to leader: the mark of your term is durable here, with your log before it. An {@link
     * EntriesAck} cannot say so, because the mark does not move the end.
     */
    record MarkAck(long term, long session) implements PeerMessage {
        public MarkAck {
            check(term > 0 && session > 0, "acknowledgement of a mark", term, session);
        }
    }

    /**
     * Leader to replica: the new committed end, sent when no entries are about to carry it. A
     * replica applies it only to entries that it has verified.
     */
    record CommitNotice(long term, long committedEnd, long lowMark) implements PeerMessage {
        public CommitNotice {
            check(term > 0 && committedEnd >= 0, "commit notice", term, committedEnd);
            check(lowMark >= 0, "commit notice", term, lowMark);
        }
    }

    /**
     * Recovering leader to the replica whose log it adopts: send me your entries from {@code from}
     * on, as many as fit into one message. The answer is {@link CopiedEntries}, or {@link
     * CopiedState} if the log begins after {@code from}, or {@link Report} if it ends before {@code
     * from}.
     */
    record CopyRequest(long term, long from, long end) implements PeerMessage {
        public CopyRequest {
            check(term > 0 && 0 <= from && from < end, "copy request", from, end);
        }
    }

    /**
     * Answer to a {@link CopyRequest}: one or more whole batches of the same term, sent along with
     * the message.
     *
     * @param kind of {@code entryTerm}
     */
    record CopiedEntries(
            long term, long prevTerm, long entryTerm, long base, long end, TermKind kind)
            implements PeerMessage {
        public CopiedEntries {
            check(
                    0 <= prevTerm && prevTerm <= entryTerm && entryTerm <= term,
                    "entry terms",
                    prevTerm,
                    entryTerm);
            check(term > 0 && entryTerm > 0, "copied entries", term, entryTerm);
            check(0 <= base && base < end, "copied entries", base, end);
        }
    }

    /**
     * Answer to a {@link CopyRequest} for entries that are already trimmed: delete your log,
     * install this state, start a new log at {@code base}, and request the remaining entries. The
     * state is sent along with the message.
     *
     * @param base the end of the entries that the state contains, all of them committed
     * @param terms the offsets at which terms begin below {@code base}, as far as known
     */
    record CopiedState(long term, long base, TermIndex terms) implements PeerMessage {
        public CopiedState {
            check(term > 0 && 0 < base && terms.lastTerm() <= term, "copied state", term, base);
            checkBelow(terms, base);
        }
    }

    /**
     * Leader to replica, if the replica's log ends below the leader's low mark or shares no entry
     * above it: delete your log, install this state and start a new log at {@code base}. The state
     * is sent along with the message.
     *
     * @param base the end of the entries that the state contains
     * @param terms the offsets at which terms begin below {@code base}, as far as known
     * @param committedEnd the end of the committed entries; at least {@code base}
     */
    record StateOffer(long term, long session, long base, TermIndex terms, long committedEnd)
            implements PeerMessage {
        public StateOffer {
            check(term > 0 && session > 0 && terms.lastTerm() <= term, "offer", term, session);
            check(0 < base && base <= committedEnd, "offer", base, committedEnd);
            checkBelow(terms, base);
        }
    }

    /**
     * The marks of key compaction. They pass the replication machine by, and count only in their
     * own term. With the term 0, the same messages confirm a low mark.
     */
    sealed interface Cleaning extends PeerMessage {
        Marks marks();
    }

    /** Leader to replica: adopt these marks, and say how far you can confirm them. */
    record CleanQuery(long term, Marks marks) implements Cleaning {}

    /** Answer to a {@link CleanQuery}. */
    record CleanReport(long term, Marks marks) implements Cleaning {}

    private static void checkBelow(TermIndex terms, long base) {
        check(
                terms.starts().isEmpty() || terms.starts().getLast().offset() < base,
                "terms of a state",
                base,
                terms.lastTerm());
    }

    private static void check(boolean valid, String what, long left, long right) {
        if (!valid) {
            throw new IllegalArgumentException("invalid " + what + ": " + left + ", " + right);
        }
    }
}
