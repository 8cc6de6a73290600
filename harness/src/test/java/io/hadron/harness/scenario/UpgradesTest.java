package io.hadron.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.harness.cluster.ReleasedBuild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes, data and clients of the first released version work with the current one. The test with
 * three nodes takes some minutes, so it runs only with {@code -Dhadron.compat=true} or {@code
 * ./hadron compat}.
 */
class UpgradesTest {
    @TempDir private Path work;

    /**
     * Returns whether the released version could be built. Its sources never change, so only the
     * environment can cause a failure, for instance a missing network.
     */
    private static boolean isBuilt() {
        try {
            return !ReleasedBuild.FIRST.classPath().isEmpty();
        } catch (IOException e) {
            System.out.println(e.getMessage());
            return false;
        }
    }

    @Test
    void oneNodeIsUpgradedAndGoesBack() throws Exception {
        nothingIsLostAndNoClientFails("F91");
    }

    @Test
    @EnabledIfSystemProperty(
            named = "hadron.compat",
            matches = "true",
            disabledReason = "takes some minutes; play it with ./hadron compat")
    void threeNodesAreReplacedOneByOneUnderLoad() throws Exception {
        nothingIsLostAndNoClientFails("F90");
    }

    private void nothingIsLostAndNoClientFails(String id) throws Exception {
        Scenario scenario = Catalog.of(id);
        String obstacle = scenario.obstacle();
        assumeTrue(obstacle == null, String.valueOf(obstacle));
        assumeTrue(isBuilt(), "the released version could not be built here, see above");
        var options = new TrialOptions(1, 3, true, System.nanoTime() & 0xFFFFFF, "", Map.of());
        Result result = new Player(work, System.out).play(scenario, options);
        assertThat(result.problems()).as("seed %d", result.played().seed()).isEmpty();
    }
}
