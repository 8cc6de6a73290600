package io.hadron.simulation;

import io.hadron.simulation.world.KafkaSituation;
import java.util.List;

/** The runs with Kafka's transactions. */
class KafkaSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 1;
    private static final int SEEDS = 10;

    KafkaSimulationTest() {
        super("Kafka", SimulationOptions.seed(1).withKafka(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(
                Goals.situations(
                        KafkaSituation.COMMIT_READ,
                        KafkaSituation.UNCONFIRMED_COMMIT_READ,
                        KafkaSituation.ACKED_RECORDS_ABORTED,
                        KafkaSituation.COMMIT_FENCED));
    }

    @Override
    List<Integer> pinned() {
        return List.of(101, 17);
    }
}
