package io.hadron.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.simulation.broker.Peers;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HeldAcksSimulationTest {
    @Test
    void ordinaryRunsHoldAcksAndSendThemInBothWays() {
        Set<String> missing = new TreeSet<>(Goals.situations(Peers.Held.values()).names());
        for (int seed = 1; seed <= 50 && !missing.isEmpty(); seed++) {
            missing.removeAll(Goals.reachedBy(SimulatedMode.play(SimulationOptions.seed(seed))));
        }
        assertThat(missing).isEmpty();
    }
}
