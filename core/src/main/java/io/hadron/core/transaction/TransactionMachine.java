package io.hadron.core.transaction;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.Ending;
import io.hadron.core.transaction.TransactionEffect.Decide;
import io.hadron.core.transaction.TransactionEffect.LogEntry;
import io.hadron.core.transaction.TransactionEntry.Applied;
import io.hadron.core.transaction.TransactionEntry.Committing;
import io.hadron.core.transaction.TransactionEntry.Part;
import io.hadron.core.transaction.TransactionEntry.Reserved;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The leader of a transaction controller during one term.
 *
 * <pre>
 * OPEN --decide--> DECIDING --entry committed--> COMMITTING --all done--> COMMITTED
 * OPEN --rollBack, or the end of the term--> ROLLED_BACK
 * </pre>
 *
 * <p>Every answer stays true if this leader is deposed and does not know it. It answers only for
 * ids that it leased; later leaders never reuse them.
 */
public final class TransactionMachine {
    /** A commit is sent again after 2, 4, 8 and so on ticks, and then at this interval. */
    private static final int LONGEST_TICKS = 32;

    /** A commit that some participants have not confirmed. */
    private static final class Announcement {
        private final long metadataVersion;
        private final Map<Long, Part> missing = new TreeMap<>();
        private int ticks;

        private Announcement(Committing entry) {
            this.metadataVersion = entry.metadataVersion();
            entry.parts().forEach(part -> missing.put(part.group(), part));
        }
    }

    private final DecisionTable table;
    private final IdLeases leases;
    private final Consumer<TransactionEffect> effects;
    private final Map<Long, Statements> open = new LinkedHashMap<>();
    private final Set<Long> deciding = new LinkedHashSet<>();
    private final Map<Long, Announcement> committing = new LinkedHashMap<>();

    /**
     * Starts a term, and continues the commits of earlier leaders.
     *
     * @param table must contain all entries of earlier terms
     * @param effects must not call the machine
     */
    public TransactionMachine(DecisionTable table, Consumer<TransactionEffect> effects) {
        this.table = table;
        this.leases = new IdLeases(table);
        this.effects = effects;
        table.committing().forEach(this::announce);
    }

    /**
     * Leases {@link IdLeases#SIZE} ids. After an empty result, try again when an entry is
     * committed.
     */
    public OptionalLong lease(long channel) {
        OptionalLong first = leases.lease(channel);
        reserve();
        return first;
    }

    private void reserve() {
        Reserved entry = leases.reservation();
        if (entry != null) {
            effects.accept(new LogEntry(entry));
        }
    }

    /** Returns the channel that may still begin a transaction with this id. */
    public OptionalLong leaseHolder(long id) {
        return leases.channelOf(id);
    }

    /** Ends the leases of a channel. */
    public void close(long channel) {
        leases.close(channel);
    }

    /**
     * Begins a transaction. Returns null if the id is used, revoked, or not leased to the channel.
     */
    public @Nullable Statements begin(long channel, long id) {
        if (!leases.use(channel, id)) {
            return null;
        }
        Statements statements = new Statements();
        open.put(id, statements);
        return statements;
    }

    /**
     * Decides to commit an open transaction whose statements are all held.
     *
     * @return false if its batches are out of order; it stays open then
     */
    public boolean decide(long id, long metadataVersion) {
        List<Part> parts = Objects.requireNonNull(open.get(id)).parts();
        if (parts == null) {
            return false;
        }
        open.remove(id);
        deciding.add(id);
        effects.accept(new LogEntry(new Committing(id, metadataVersion, parts)));
        return true;
    }

    /**
     * Rolls back a transaction, or revokes its id. Returns whether the transaction had begun and
     * was open.
     */
    public boolean rollBack(long id, Ending ending) {
        Invariant.check(ending != Ending.COMMITTED, "a rollback cannot commit");
        leases.revoke(id);
        Statements statements = open.remove(id);
        if (statements == null) {
            return false;
        }
        statements
                .participants()
                .forEach(group -> effects.accept(new Decide(group, id, ending, List.of())));
        return true;
    }

    /** Reports that an entry of this term is committed and the table has applied it. */
    public void committed(TransactionEntry entry) {
        if (entry instanceof Committing decision) {
            Invariant.check(
                    deciding.remove(decision.id()),
                    "transaction %d was not deciding",
                    decision.id());
            announce(decision);
        }
    }

    private void announce(Committing decision) {
        Announcement announcement = new Announcement(decision);
        committing.put(decision.id(), announcement);
        decision.parts().forEach(part -> tell(decision.id(), part));
        finishIfDone(decision.id(), announcement);
    }

    private void tell(long id, Part part) {
        effects.accept(new Decide(part.group(), id, Ending.COMMITTED, part.baseOffsets()));
    }

    /** Reports that a participant has durably applied a commit. */
    public void done(long id, long group) {
        Announcement announcement = committing.get(id);
        if (announcement != null) {
            announcement.missing.remove(group);
            finishIfDone(id, announcement);
        }
    }

    private void finishIfDone(long id, Announcement announcement) {
        if (announcement.missing.isEmpty()) {
            committing.remove(id);
            effects.accept(new LogEntry(new Applied(id)));
        }
    }

    /** Answers a participant that holds a statement, if the outcome is known. */
    public void asked(long id, long group) {
        switch (phase(id)) {
            case OPEN, DECIDING -> {}
            case UNKNOWN -> {
                // Either this leader is deposed, or a forced recovery has lost the reservation.
                // Only in the second case does the entry commit; the next question gets an answer.
                leases.skipPast(id);
                reserve();
            }
            case COMMITTING, COMMITTED, ROLLED_BACK, FORGOTTEN -> {
                Announcement announcement = committing.get(id);
                Part part = announcement == null ? null : announcement.missing.get(group);
                if (part != null) {
                    tell(id, part);
                } else {
                    // After a participant has confirmed a commit, it can hold only late copies.
                    effects.accept(new Decide(group, id, Ending.LOST, List.of()));
                }
            }
        }
    }

    /**
     * Repeats unconfirmed commits, with growing pauses. A deleted participant counts as done.
     *
     * @param exists tells whether the metadata of this version contains a control group
     */
    public void tick(long metadataVersion, LongPredicate exists) {
        new LinkedHashMap<>(committing)
                .forEach((id, announcement) -> {
                    int ticks = ++announcement.ticks;
                    if (ticks > 1 && (Integer.bitCount(ticks) == 1 || ticks % LONGEST_TICKS == 0)) {
                        if (metadataVersion >= announcement.metadataVersion) {
                            announcement.missing.keySet().removeIf(group -> !exists.test(group));
                        }
                        announcement.missing.values().forEach(part -> tell(id, part));
                        finishIfDone(id, announcement);
                    }
                });
    }

    public Phase phase(long id) {
        if (open.containsKey(id) || leases.isUnused(id)) {
            return Phase.OPEN;
        }
        if (deciding.contains(id)) {
            return Phase.DECIDING;
        }
        if (committing.containsKey(id)) {
            return Phase.COMMITTING;
        }
        return leases.covers(id) ? table.outcome(id) : Phase.UNKNOWN;
    }

    /** The number of transactions that are open, deciding or committing. */
    public int unfinished() {
        return open.size() + deciding.size() + committing.size();
    }

    /** Whether every participant has applied every commit that was decided. */
    public boolean isApplied() {
        return deciding.isEmpty() && committing.isEmpty();
    }

    /** The ids of the committing transactions, oldest first. */
    public Set<Long> committing() {
        return Collections.unmodifiableSet(committing.keySet());
    }

    /** The participants that have not confirmed a commit. */
    public List<Long> missing(long id) {
        Announcement announcement = committing.get(id);
        return announcement == null ? List.of() : List.copyOf(announcement.missing.keySet());
    }

    /** Returns the parts of a commit, or an empty list if this replica no longer has them. */
    public List<Part> parts(long id) {
        return table.parts(id);
    }
}
