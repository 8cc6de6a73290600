package io.hadron.operations.backup.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.inspect.Inspection;
import io.hadron.operations.backup.restore.Restore;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.server.fixture.InProcessNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamagedBatchBackupTest {
    @Test
    void aDamagedBatchOnTheOnlyDiskCostsOnlyItsRecords(@TempDir Path data) throws Exception {
        byte[] value = new byte[50_000];
        new Random(1).nextBytes(value);
        try (InProcessNode node = new InProcessNode(data)) {
            BackupRig rig = new BackupRig(node.client(), "orders", "");
            rig.publish("before");
            long offset = rig.publish(Event.record(new byte[] {1}, value));
            rig.publish("after");
            node.stop();
            String mark = new String(value, 1_000, 16, ISO_8859_1);
            try (Stream<Path> files = Files.list(data.resolve("store/payloads"))) {
                for (Path file : files.toList()) {
                    String bytes = Files.readString(file, ISO_8859_1);
                    Files.writeString(file, bytes.replace(mark, "x".repeat(16)), ISO_8859_1);
                }
            }
            node.restart();

            for (int run = 0; run < 2; run++) {
                Manifest point = rig.point();
                assertThat(point.coverage().shortfalls())
                        .singleElement()
                        .asString()
                        .contains("the damaged offsets " + offset + " of default/orders/0");
                assertThat(rig.keys(point)).containsExactly("before", "after");
                assertThat(point.row().format()).as("which 1.2 refuses").isEqualTo(3);
            }
            assertThat(rig.said).noneMatch(line -> line.contains("lost to retention"));
            var verified = Inspection.verify(rig.store, null, _ -> {});
            assertThat(verified.json().ok()).isFalse();
            assertThat(verified.failure()).hasMessageContaining("the damaged offsets " + offset);

            var copy =
                    new RestoreOptions(
                            null, List.of("default/orders"), "default/copy", null, false);
            assertThat(Restore.run(rig, rig.store, copy).lacked())
                    .singleElement()
                    .asString()
                    .contains("the damaged offsets " + offset);
        }
    }
}
