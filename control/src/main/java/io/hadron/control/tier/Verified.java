package io.hadron.control.tier;

import io.hadron.core.tier.PackDamage;
import java.util.List;

/**
 * The result of one step of a verification.
 *
 * @param next the offset at which the next step begins
 * @param packs the packs that this step has checked
 * @param bytes the size of their batches
 */
public record Verified(long next, boolean done, int packs, long bytes, List<PackDamage> damaged) {
    public Verified {
        damaged = List.copyOf(damaged);
    }
}
