package io.hadron.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.harness.cluster.ReleasedBuild;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes, data and clients of the latest release work with the current version. */
@Tag("slow")
@Tag("alone")
class UpgradesTest {
    @TempDir private Path work;

    @Test
    void threeNodesAreReplacedOneByOneUnderLoad() throws Exception {
        Scenario scenario = Upgrades.fromLatestRelease();
        String obstacle = scenario.obstacle();
        assumeTrue(obstacle == null, String.valueOf(obstacle));
        assertThat(ReleasedBuild.LATEST.classPath()).as("the released version").isNotEmpty();
        var options = new TrialOptions(1, 3, true, System.nanoTime() & 0xFFFFFF, "", Map.of());
        Result result = new Player(work, System.out).play(scenario, options);
        assertThat(result.problems()).as("seed %d", result.played().seed()).isEmpty();
    }
}
