package io.hadron.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.operations.cluster.UpgradeResult;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The messages before and after the feature level is raised. */
class UpgradeCommandTest {
    @Test
    void itSaysWhatItBringsAndWhatItCosts() {
        UpgradeResult change = new UpgradeResult(1, 3, true, List.of("this", "that"));
        assertThat(UpgradeCommand.text(change))
                .isEqualTo(
                        """
                        the feature level would go from 1 to 3:
                          this
                          that
                        nodes of older versions cannot join afterwards, and no node can return to one\
                        """);
        assertThat(UpgradeCommand.text(new UpgradeResult(3, 3, false, List.of())))
                .isEqualTo(
                        "the cluster is at feature level 3, the highest that all its nodes support");
    }
}
