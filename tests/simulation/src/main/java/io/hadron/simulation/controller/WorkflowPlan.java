package io.hadron.simulation.controller;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.Labels;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.simulation.world.Dice;

/**
 * The surroundings of a workflow.
 *
 * @param transactions whether some events are written in transactions
 * @param spareHeapBytes the heap that other partitions leave to open instances; 0 = all of it
 */
public record WorkflowPlan(boolean transactions, int spareHeapBytes) implements RunPlan {
    public static final QualifiedName PIPELINE = QualifiedName.parse("simulated/flow");
    public static final QualifiedName INPUT = QualifiedName.parse("simulated/events");

    /** Gets outputs and dead letters. */
    public static final QualifiedName RESULTS = QualifiedName.parse("simulated/results");

    public static DesiredObject wish(PipelineSpec spec) {
        return new DesiredObject(PIPELINE, Labels.NONE, spec, Origin.NONE);
    }

    static WorkflowPlan draw(Dice dice) {
        // One pipeline gets a 17th of the last free bytes: here one to four instances.
        return new WorkflowPlan(dice.chance(0.12), dice.chance(0.2) ? dice.between(1, 60_000) : 0);
    }
}
