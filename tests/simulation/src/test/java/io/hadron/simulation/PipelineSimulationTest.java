package io.hadron.simulation;

import java.util.List;
import org.junit.jupiter.api.Tag;

/** The runs with a pipeline. Each is long, so none is in the quick lane. */
@Tag("slow")
class PipelineSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 1;
    private static final int SEEDS = 8;

    PipelineSimulationTest() {
        super("pipelines", SimulationOptions.seed(1).withPipelines(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(
                new Goals(
                        "situations",
                        List.of(
                                "delay ended",
                                "leader with a trimmed log",
                                "open transaction passed",
                                "payloads moved",
                                "pipeline deleted",
                                "state copied",
                                "task taken ahead")));
    }

    @Override
    List<Integer> pinned() {
        return List.of(44, 113, 286);
    }
}
