package io.hadron.worker.turn;

import io.hadron.client.Delivery;
import io.hadron.client.HadronException;
import io.hadron.client.Transaction;
import io.hadron.client.TransactionOutcome;
import io.hadron.worker.context.Scope;
import java.time.Duration;

/** The right to commit one delivery. The group ends it after ten seconds without an extension. */
final class Lease {
    /** Short, since readers of the output wait for the open transaction of a frozen worker. */
    private static final Duration COMMIT_TIME = Duration.ofSeconds(10);

    private final Scope scope;
    private final Delivery delivery;
    private long extendedNanos = System.nanoTime();
    private long ackedNanos;
    private volatile boolean held = true;

    Lease(Scope scope, Delivery delivery) {
        this.scope = scope;
        this.delivery = delivery;
    }

    /** False after the loss of the lease, and once the ack is part of a transaction. */
    boolean isHeld() {
        return held;
    }

    long sinceAckNanos() {
        return System.nanoTime() - ackedNanos;
    }

    void end() {
        held = false;
    }

    /** Only the worker's clock thread calls this. */
    void extendIfDue(long nowNanos) {
        if (held && nowNanos - extendedNanos >= scope.timing().lease().toNanos()) {
            extendedNanos = nowNanos;
            delivery.extend(Duration.ZERO);
        }
    }

    /** Tells if a failure of the subscription is the refusal of this lease's extension. */
    boolean isLostBy(String operation, Throwable error) {
        return held
                && error instanceof HadronException.StaleDelivery
                && operation.endsWith("/" + delivery.offset());
    }

    /**
     * Commits a turn. The ack comes last: it ends the lease, and frees a place of {@code parallel}.
     *
     * @param confirm true spends a round trip, so that the lease survives a refusal of the records
     */
    void commit(BufferedTurn turn, boolean confirm) {
        try (Transaction transaction =
                scope.client().begin(COMMIT_TIME.plusSeconds(Math.min(600, turn.bytes() >> 20)))) {
            turn.writeTo(transaction, confirm);
            held = false;
            ackedNanos = System.nanoTime();
            transaction.ack(delivery);
            try {
                transaction.commit();
            } catch (HadronException e) {
                // Either outcome is safe. Only the steps after the commit need to know it.
                if (e.outcome() == HadronException.Outcome.DEFINITE
                        || scope.client().outcomeOf(transaction.id())
                                != TransactionOutcome.COMMITTED) {
                    throw e;
                }
            }
        }
    }
}
