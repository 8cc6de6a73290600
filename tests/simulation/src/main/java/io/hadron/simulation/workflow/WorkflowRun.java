package io.hadron.simulation.workflow;

import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.RunPart;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.world.Mixture;
import java.util.ArrayList;
import java.util.List;

/** A run with a workflow. */
public final class WorkflowRun implements RunPart {
    private final RunScene scene;
    private final List<RunPart> parts = new ArrayList<>();

    public WorkflowRun(RunScene scene, Surroundings around, Mixture mixture) {
        this.scene = scene;
    }

    @Override
    public void heal() {
        scene.heal();
        parts.forEach(RunPart::heal);
    }

    @Override
    public List<String> unfinished() {
        return parts.stream().flatMap(part -> part.unfinished().stream()).toList();
    }

    @Override
    public void finish() {
        parts.forEach(RunPart::finish);
    }
}
