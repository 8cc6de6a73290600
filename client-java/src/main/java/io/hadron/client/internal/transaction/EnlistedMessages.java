package io.hadron.client.internal.transaction;

import io.hadron.client.Delivery;
import io.hadron.client.HadronException;
import io.hadron.client.internal.net.Failures;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Takes the messages that a transaction acks, and hands each back once if the transaction fails.
 * The monitor of the draft guards the state.
 */
final class EnlistedMessages {
    private final Transactions owner;
    private final Draft draft;
    private final TransactionPhase phase;

    /**
     * True if a {@link Repetition} settles the messages after a rollback, since it may need them
     * again.
     */
    private final boolean repeated;

    private int released;

    EnlistedMessages(Transactions owner, Draft draft, TransactionPhase phase, boolean repeated) {
        this.owner = owner;
        this.draft = draft;
        this.phase = phase;
        this.repeated = repeated;
    }

    /** Requires the monitor of the draft. */
    void add(Iterable<Delivery> deliveries, boolean skipsSettled) {
        for (Delivery delivery : deliveries) {
            if (!(delivery instanceof HeldMessage message)
                    || !owner.hasSameClient(message.transactions())) {
                throw Failures.invalid(
                        delivery + " was delivered to another client",
                        "Begin the transaction with delivery.begin().");
            }
            // Skipping a message of an earlier transaction would commit its results without
            // its ack.
            if (!draft.enlist(message) && (!skipsSettled || message.wasEnlisted())) {
                throw Failures.invalid(
                        delivery + " is already settled, or part of another transaction",
                        "After a rollback, wait for its next delivery.");
            }
        }
    }

    /** The rollback settles only the messages that found room in the transaction. */
    static void returnSurplus(Iterable<Delivery> deliveries, HadronException cause) {
        for (Delivery delivery : deliveries) {
            if (delivery instanceof HeldMessage message && message.enlist()) {
                message.shared(true);
                message.release(cause);
                message.retry();
            }
        }
    }

    /** The application may never close a failed transaction, and its messages hold credit. */
    void releaseIfFailed() {
        synchronized (draft) {
            if (!repeated && phase.hasFailedUnended()) {
                release();
            }
        }
    }

    void release() {
        synchronized (draft) {
            HadronException failure = phase.failure();
            for (HeldMessage message : takeUnreleased()) {
                message.release(failure);
                if (!repeated) {
                    message.retry();
                }
            }
        }
    }

    void giveUp(@Nullable HadronException failure) {
        takeUnreleased().forEach(message -> message.giveUp(failure));
    }

    private List<HeldMessage> takeUnreleased() {
        synchronized (draft) {
            List<HeldMessage> all = draft.messages();
            int from = released;
            released = all.size();
            List<HeldMessage> taken = all.subList(from, released);
            taken.forEach(message -> message.shared(all.size() > 1));
            return taken;
        }
    }
}
