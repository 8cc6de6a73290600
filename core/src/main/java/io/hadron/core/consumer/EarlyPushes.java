package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerLimits;

/**
 * Decides for the driver which deliveries it may push before their entries are committed. The
 * number of their messages is limited, so that the next leader knows which offsets may have been
 * delivered without a log entry. A delivery is never pushed before an earlier one that still waits
 * for its commit.
 */
public final class EarlyPushes {
    private long uncommitted;
    private long waiting;

    /**
     * Whether the driver may perform the effect at once. Otherwise the effect must wait for the
     * commit.
     */
    public boolean admits(ConsumerEffect effect) {
        if (!(effect instanceof ConsumerEffect.Deliver deliver)) {
            waiting += effect instanceof ConsumerEffect.Barrier ? 1 : 0;
            return effect.isEarly();
        }
        boolean fits = uncommitted + deliver.messages() <= ConsumerLimits.EARLY_MESSAGES;
        if (deliver.early() && waiting == 0 && fits) {
            uncommitted += deliver.messages();
            return true;
        }
        waiting++;
        return false;
    }

    /** Registers that the entries of an early delivery are committed. */
    public void committed(ConsumerEffect.Deliver deliver) {
        uncommitted -= deliver.messages();
    }

    /**
     * Registers that a delivery that had to wait has been pushed, or that a move of the head is
     * committed.
     */
    public void pushed() {
        waiting--;
    }

    /** Whether uncommitted messages use more than half of the room for early deliveries. */
    public boolean isNearlyFull() {
        return uncommitted > ConsumerLimits.EARLY_MESSAGES / 2;
    }

    /** Resets all counts at the end of the term. */
    public void clear() {
        uncommitted = 0;
        waiting = 0;
    }
}
