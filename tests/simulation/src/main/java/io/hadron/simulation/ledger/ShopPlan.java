package io.hadron.simulation.ledger;

import io.hadron.simulation.controller.Load;
import io.hadron.simulation.world.Dice;
import java.time.Duration;

/**
 * How the shop's documents are written, and the troubles against which the defaults must protect.
 *
 * @param defaults the documents have no {@code onUnknown}, {@code unique} or {@code
 *     retention.unfinished}, handlers know nothing of unknown outcomes, and cancellations are plain
 * @param shortRetention the input keeps its records for {@link #SHORT_TIME}
 * @param awaitsExpiry the run lasts until ended instances have gone with that retention
 * @param shortWithin stages may be postponed for {@link #SHORT_TIME}
 * @param longPause an operator pauses the workflow for longer than that
 * @param muteCarrier the carrier takes each parcel, but its answers are lost until the attempts are
 *     used up
 * @param unlistedShip the refund lists only the stages between the charge and the shipment
 */
record ShopPlan(
        boolean defaults,
        boolean shortRetention,
        boolean awaitsExpiry,
        boolean shortWithin,
        boolean longPause,
        boolean muteCarrier,
        boolean unlistedShip) {
    /** Stands for days. */
    static final Duration SHORT_TIME = Duration.ofSeconds(1);

    /** The author has read every warning, and has written the options. */
    static final ShopPlan CAREFUL = new ShopPlan(false, false, false, false, false, false, false);

    static ShopPlan ofDefaults(Dice dice, Load load) {
        // The checks of a disaster count the ended instances, which a short retention removes.
        boolean stays = load != Load.DISASTERS;
        boolean shortRetention = stays && dice.chance(0.4);
        boolean shortWithin = stays && dice.chance(0.25);
        return new ShopPlan(
                true,
                shortRetention,
                shortRetention && dice.chance(0.15),
                shortWithin,
                shortWithin || (shortRetention && dice.chance(0.6)),
                dice.chance(0.25),
                stays && dice.chance(0.15));
    }
}
