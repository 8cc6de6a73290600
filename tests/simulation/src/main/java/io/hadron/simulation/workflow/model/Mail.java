package io.hadron.simulation.workflow.model;

import io.hadron.core.model.StageSpec;
import io.hadron.simulation.broker.SimEvent;

/** A committed event of the input. */
public record Mail(long offset, SimEvent event) {
    boolean matches(StageSpec stage) {
        StageSpec.Await await = stage.await();
        return await != null
                && await.types().stream()
                        .anyMatch(type -> event.type().startsWith(type.replace("*", "")));
    }
}
