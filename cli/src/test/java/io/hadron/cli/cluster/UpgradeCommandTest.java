package io.hadron.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.operations.cluster.BehaviourChange;
import io.hadron.operations.cluster.UpgradeResult;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The messages before and after the feature level is raised. */
class UpgradeCommandTest {
    @Test
    void itSaysWhatItBringsAndWhatItCosts() {
        UpgradeResult change = new UpgradeResult(1, 3, true, List.of("this", "that"), List.of());
        assertThat(UpgradeCommand.text(change))
                .isEqualTo(
                        """
                        the feature level would go from 1 to 3:
                          this
                          that
                        nodes of older versions cannot join afterwards, and no node can return to one\
                        """);
        assertThat(UpgradeCommand.text(new UpgradeResult(3, 3, false, List.of(), List.of())))
                .isEqualTo(
                        "the cluster is at feature level 3, the highest that all its nodes support");
    }

    @Test
    void thousandsOfChangedObjectsTakeOneLine() {
        List<String> sinks = IntStream.range(0, 3_000).mapToObj(n -> "Connector/a/s" + n).toList();
        var ordered = new BehaviourChange("it keeps the order", "write ordering: none", sinks);
        assertThat(
                        UpgradeCommand.text(
                                new UpgradeResult(19, 20, true, List.of(), List.of(ordered))))
                .contains("it keeps the order", "Connector/a/s0, ", "Connector/a/s9 and 2")
                .contains("to keep the old behaviour: write ordering: none", "-o json")
                .contains("apply it again after the upgrade")
                .doesNotContain("Connector/a/s10");
    }
}
