package io.hadron.simulation.controller;

import io.hadron.simulation.world.Dice;
import org.jspecify.annotations.Nullable;

/** The features that a seed has drawn for a run without the plain load. */
public sealed interface RunPlan permits MirrorPlan, WorkflowPlan, SchedulePlan, TierPlan {
    /** Returns null for a load that includes the plain one. */
    static @Nullable RunPlan draw(Load load, Dice dice) {
        if (load.hasPlain()) {
            return null;
        }
        if (load == Load.TIER) {
            return TierPlan.draw(dice.split());
        }
        if (load == Load.SCHEDULES) {
            return new SchedulePlan(dice.between(60, 200));
        }
        if (load == Load.DISASTERS) {
            return new WorkflowPlan(false, 0);
        }
        if (load == Load.LEDGER || load == Load.LOOPS) {
            return new WorkflowPlan(false, WorkflowPlan.draw(dice.split()).spareHeapBytes());
        }
        return load == Load.MIRROR
                ? MirrorPlan.draw(dice.split())
                : WorkflowPlan.draw(dice.split());
    }
}
