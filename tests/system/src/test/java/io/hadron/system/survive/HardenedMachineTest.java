package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.fixtures.node.RealNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@EnabledOnOs(OS.LINUX)
class HardenedMachineTest {
    private static final String MOUNT = "mount -t tmpfs -o noexec tmpfs \"$0\" && exec \"$@\"";

    @TempDir private Path dir;

    @Test
    void aNodeRunsWithANoexecDirectoryForTemporaryFilesAndClosesItsData() throws Exception {
        String temporary = Files.createDirectory(dir.resolve("tmp")).toString();
        Process probe =
                new ProcessBuilder("env", "unshare", "-m", "sh", "-c", MOUNT, temporary, "true")
                        .start();
        assumeTrue(probe.waitFor() == 0, "mounting needs root and unshare: noexec is not tested");
        Path data = Files.createDirectory(dir.resolve("data"));
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (RealNode node = new RealNode(data)) {
            node.under("unshare", "-m", "sh", "-c", MOUNT, temporary)
                    .jvm("-Djava.io.tmpdir=" + temporary)
                    .start();
            try (HadronClient client = HadronClient.connect(node.url())) {
                Streams.apply(client, "kind: Stream\nmetadata: {name: first}\n");
                Streams.publish(client, "first", 1, i -> Event.record("k", "kept"));
                assertThat(Streams.everything(client, "first")).hasSize(1);
            }
            assertThat(Files.getPosixFilePermissions(data))
                    .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
    }
}
