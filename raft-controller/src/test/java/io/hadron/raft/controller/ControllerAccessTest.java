package io.hadron.raft.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.FeatureLevel;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
class ControllerAccessTest {
    @Test
    void commandsEnterTheLogOnlyFromTheirLevelOnAndOutlastARestart(@TempDir Path dir)
            throws Exception {
        List<StateEntry> entries;
        try (RunningController node = RunningController.create(dir)) {
            node.run(AccessWishes.nodeStarted());
            node.run(AccessWishes.raise(FeatureLevel.ACCESS - 1));
            long version = node.controller.current().version();
            for (MetadataCommand command : AccessWishes.history()) {
                assertThat(node.run(command))
                        .isInstanceOf(MetadataOutcome.Rejected.class)
                        .asString()
                        .contains("hadron cluster upgrade");
            }
            assertThat(node.controller.current().version())
                    .as("nothing was logged")
                    .isEqualTo(version);
            node.run(AccessWishes.raise(FeatureLevel.ACCESS));
            for (MetadataCommand command : AccessWishes.history()) {
                assertThat(node.run(command)).isNotInstanceOf(MetadataOutcome.Rejected.class);
            }
            entries = ((MetadataState) node.controller.current()).entries();
        }
        try (RunningController node = RunningController.reopen(dir)) {
            assertThat(((MetadataState) node.opened).entries()).isEqualTo(entries);
        }
    }
}
