package io.hadron.core.transaction;

import io.hadron.core.machine.Invariant;
import io.hadron.core.transaction.TransactionEntry.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The statements of one open transaction, and the answers of their participants. */
public final class Statements {
    /** The offset of an ack, and of a batch before its first answer. */
    public static final long NO_OFFSET = -1;

    private static final class Statement {
        private final long group;
        private final boolean batch;
        private long offset = NO_OFFSET;
        private boolean held;
        private boolean duplicate;

        private Statement(long group, boolean batch) {
            this.group = group;
            this.batch = batch;
        }
    }

    private final List<Statement> all = new ArrayList<>(2);
    private final Set<Long> participants = new TreeSet<>();
    private int held;
    private int placed;

    /** Adds a batch or an ack, and returns its number. */
    public int add(long group, boolean batch) {
        all.add(new Statement(group, batch));
        participants.add(group);
        advance();
        return all.size() - 1;
    }

    /**
     * Registers an answer. The first offset of a batch binds, because the client may have been
     * told.
     *
     * @param committed whether the participant holds the statement durably
     * @return false if the answer names another offset, so that the transaction must roll back
     */
    public boolean answered(int number, long offset, boolean committed) {
        Statement statement = all.get(number);
        if (statement.offset != NO_OFFSET && statement.offset != offset) {
            return false;
        }
        statement.offset = offset;
        statement.held |= committed;
        advance();
        return true;
    }

    /**
     * Registers that an OutTable stream had the only record of a batch already. The batch then has
     * the offset of that record.
     */
    public void duplicate(int number) {
        all.get(number).duplicate = true;
    }

    public boolean isDuplicate(int number) {
        return all.get(number).duplicate;
    }

    private void advance() {
        while (held < all.size() && all.get(held).held) {
            held++;
        }
        while (placed < all.size() && (!all.get(placed).batch || offset(placed) != NO_OFFSET)) {
            placed++;
        }
    }

    public int size() {
        return all.size();
    }

    /** All statements below this number are held. */
    public int held() {
        return held;
    }

    /** All batches below this number have their offsets. */
    public int placed() {
        return placed;
    }

    public long offset(int number) {
        return all.get(number).offset;
    }

    public long group(int number) {
        return all.get(number).group;
    }

    public Set<Long> participants() {
        return Collections.unmodifiableSet(participants);
    }

    /**
     * Returns the parts of the decision, or null if a partition has appended batches out of order.
     */
    @Nullable List<Part> parts() {
        Invariant.check(held == all.size(), "statement %d is not held", held);
        Map<Long, List<Long>> offsets = new TreeMap<>();
        Map<Long, Long> lastAppended = new TreeMap<>();
        for (Statement statement : all) {
            List<Long> before = offsets.computeIfAbsent(statement.group, _ -> new ArrayList<>(1));
            if (statement.batch) {
                Long last =
                        statement.duplicate
                                ? null
                                : lastAppended.put(statement.group, statement.offset);
                if (last != null && last >= statement.offset) {
                    return null;
                }
                // A duplicate is named, too: the first record may be an intent of this transaction.
                before.add(statement.offset);
            }
        }
        List<Part> parts = new ArrayList<>(offsets.size());
        offsets.forEach((group, named) -> parts.add(new Part(group, named)));
        return parts;
    }
}
