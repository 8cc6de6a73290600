package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.server.fixture.InProcessNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DormantBackupTest {
    @Test
    void aBackupWakesPartitionsThatARestartHasLeftWithoutALeader(@TempDir Path data)
            throws Exception {
        try (InProcessNode node = new InProcessNode(data, "cluster.dormantAfter=1s")) {
            BackupRig rig = new BackupRig(node.client(), "idle", "");
            node.apply("Group", "readers", "stream: idle");
            rig.publish("a");
            InProcessNode.until(() -> rig.admin().dormantPartitions(rig.ref()).equals(List.of(0)));
            node.restart();

            assertThat(rig.keys(rig.point())).containsExactly("a");
        }
    }
}
