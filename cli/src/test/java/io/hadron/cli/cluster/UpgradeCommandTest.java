package io.hadron.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.LevelChange;
import io.hadron.operations.cluster.ClusterJson;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The messages before and after the feature level is raised. */
class UpgradeCommandTest {
    @Test
    void itSaysWhatItBringsAndWhatItCosts() {
        LevelChange change = new LevelChange(1, 3, List.of("this", "that"));
        assertThat(UpgradeCommand.text(ClusterJson.of(change, true)))
                .isEqualTo(
                        """
                        the feature level would go from 1 to 3:
                          this
                          that
                        nodes of older versions cannot join afterwards, and no node can return to one\
                        """);
        assertThat(UpgradeCommand.text(ClusterJson.of(new LevelChange(3, 3, List.of()), false)))
                .isEqualTo(
                        "the cluster is at feature level 3, the highest that all its nodes support");
    }
}
