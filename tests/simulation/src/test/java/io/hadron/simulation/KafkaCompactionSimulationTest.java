package io.hadron.simulation;

import io.hadron.simulation.world.CompactionSituation;
import io.hadron.simulation.world.KafkaSituation;
import java.util.List;

/** The runs in which Kafka's transactions also write to a compacted stream. */
class KafkaCompactionSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 1;
    private static final int SEEDS = 5;

    KafkaCompactionSimulationTest() {
        super(
                "Kafka with compaction",
                SimulationOptions.seed(1).withKafka().withCompaction(),
                QUICK_SEEDS,
                SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(
                Goals.of("situations of transactions", KafkaSituation.values()),
                Goals.of("situations of compaction", CompactionSituation.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(306, 40);
    }
}
