package io.hadron.core.replication;

import io.hadron.core.machine.Invariant;
import io.hadron.core.replication.ReplicationEffect.AppendEntries;
import io.hadron.core.replication.ReplicationEffect.AppendTermStart;
import io.hadron.core.replication.ReplicationEffect.CommitAdvanced;
import io.hadron.core.replication.ReplicationEffect.InstallState;
import io.hadron.core.replication.ReplicationEffect.MarkTerm;
import io.hadron.core.replication.ReplicationEffect.Truncate;
import java.util.List;

/**
 * The bounds of this replica's log in any role: its begin and end, its terms, and its durable and
 * committed ends. All changes go through this class, and each checks that no committed entry is
 * affected.
 */
final class ReplicaLog {

    private final List<ReplicationEffect> effects;
    private TermIndex terms;
    private long lowMark;
    private long endOffset;
    private long durableEnd;
    private long committedEnd;

    /**
     * The number of truncations that are not durable yet. Until they are, reports of durable writes
     * are ignored: they refer to writes before the last truncation.
     */
    private int openCuts;

    /** The start of this term is known to be durable. Kept up to date only for marks. */
    private long durableMark;

    ReplicaLog(ReplicaState state, List<ReplicationEffect> effects) {
        this.effects = effects;
        terms = state.terms();
        lowMark = state.lowMark();
        endOffset = state.endOffset();
        durableEnd = state.endOffset();
        committedEnd = state.committedEnd();
        durableMark = terms.lastTerm();
    }

    /** Returns the term of the entry before an offset, or 0 at offset 0. */
    long termBefore(long offset) {
        return offset == 0 ? 0 : terms.termAt(offset - 1);
    }

    /**
     * Returns the end of the consecutive entries that have the same term as the entry at {@code
     * offset}.
     */
    long runEnd(long offset) {
        return terms.endOf(terms.termAt(offset), endOffset);
    }

    /** Reserves {@code count} offsets for a batch of the current term. */
    long reserve(int count) {
        long base = endOffset;
        endOffset = Math.addExact(endOffset, count);
        return base;
    }

    void appendTermStart(long term) {
        Invariant.check(
                terms.lastTerm() < term, "term %d started after term %d", term, terms.lastTerm());
        long start = endOffset;
        terms = terms.cutTo(start).with(term, start);
        endOffset++;
        effects.add(new AppendTermStart(term, start, terms));
    }

    /** Starts a term at the end of the log, without a batch. Replaces the mark of an empty term. */
    void mark(long term, TermKind kind) {
        Invariant.check(
                terms.lastTerm() < term, "term %d marked after term %d", term, terms.lastTerm());
        terms = terms.cutTo(endOffset).with(new TermIndex.Start(term, endOffset, kind));
        effects.add(new MarkTerm(term, terms));
    }

    void markPersisted(long term) {
        durableMark = Math.max(durableMark, term);
    }

    boolean isMarkDurable(long term) {
        return durableMark == term;
    }

    /** Whether the log ends with the mark of a term that has no entry yet. */
    boolean endsWithMark() {
        return !terms.starts().isEmpty() && terms.starts().getLast().offset() == endOffset;
    }

    /**
     * Appends entries received from another replica. All of them have the same term. They replace a
     * mark at the end of the log, even that of a higher term: such a term was never established.
     */
    void append(long entryTerm, TermKind kind, long base, long end) {
        TermIndex before = terms;
        terms = terms.cutTo(endOffset);
        Invariant.check(
                base == endOffset && base < end,
                "entries appended at %d, but the log ends at %d",
                base,
                endOffset);
        Invariant.check(
                entryTerm >= terms.lastTerm(),
                "an entry of term %d after term %d",
                entryTerm,
                terms.lastTerm());

        if (entryTerm > terms.lastTerm()) {
            terms = terms.with(new TermIndex.Start(entryTerm, base, kind));
        }
        endOffset = end;
        effects.add(new AppendEntries(entryTerm, base, end, terms.equals(before) ? null : terms));
    }

    /**
     * Removes all entries from {@code newEnd} on. The caller has checked that none of them is
     * committed. The caller must append or mark in the same step: the first entry removed may stand
     * for the mark of an established term.
     */
    void cut(long newEnd) {
        Invariant.check(
                newEnd >= committedEnd,
                "truncated to %d, but committed up to %d",
                newEnd,
                committedEnd);
        Invariant.check(
                newEnd < endOffset, "truncated to %d, but the log ends at %d", newEnd, endOffset);
        terms = terms.cutTo(newEnd);
        endOffset = newEnd;
        durableEnd = Math.min(durableEnd, newEnd);
        openCuts++;
        effects.add(new Truncate(newEnd, terms));
    }

    /** Deletes the log and starts a new one after the installed state. */
    void begin(long term, long base, TermIndex below) {
        Invariant.check(
                base > committedEnd,
                "state installed at %d, but committed up to %d",
                base,
                committedEnd);
        terms = below;
        lowMark = base;
        endOffset = base;
        committedEnd = base;
        durableEnd = 0;
        openCuts++;
        effects.add(new InstallState(term, base, below));
    }

    /** Returns the offsets at which terms begin within a state at {@code base}. */
    TermIndex termsOfState(long base) {
        Invariant.check(
                lowMark <= base && base <= committedEnd,
                "state at %d, low mark %d, committed %d",
                base,
                lowMark,
                committedEnd);
        return terms.cutTo(base).trimBelow(base - 1);
    }

    /**
     * A truncation or a new log start at {@code newEnd} is durable, and with it all remaining
     * entries below.
     */
    void cutPersisted(long newEnd) {
        Invariant.check(openCuts > 0, "unexpected durable truncation to %d", newEnd);
        openCuts--;
        if (openCuts == 0) {
            Invariant.check(
                    newEnd <= endOffset,
                    "truncated to %d, but the log ends at %d",
                    newEnd,
                    endOffset);
            durableEnd = Math.max(durableEnd, newEnd);
        }
    }

    void persisted(long end) {
        if (openCuts > 0) {
            return;
        }
        Invariant.check(
                end <= endOffset, "durable up to %d, but the log ends at %d", end, endOffset);
        durableEnd = Math.max(durableEnd, end);
    }

    /** Advances the committed end. Ignores an end that is not higher than the current one. */
    void commit(long end) {
        if (end > committedEnd) {
            Invariant.check(
                    end <= endOffset, "committed up to %d, but the log ends at %d", end, endOffset);
            committedEnd = end;
            effects.add(new CommitAdvanced(end));
        }
    }

    void trimmed(long mark) {
        Invariant.check(
                mark <= committedEnd, "trimmed to %d, but committed up to %d", mark, committedEnd);
        if (mark > lowMark) {
            lowMark = mark;
            // Keeps the term of the entry before the low mark, which is needed to check the next
            // append.
            terms = terms.trimBelow(mark - 1);
        }
    }

    LogSummary summary() {
        return new LogSummary(terms.lastTerm(), endOffset);
    }

    TermIndex terms() {
        return terms;
    }

    long lowMark() {
        return lowMark;
    }

    long endOffset() {
        return endOffset;
    }

    long durableEnd() {
        return durableEnd;
    }

    long committedEnd() {
        return committedEnd;
    }
}
