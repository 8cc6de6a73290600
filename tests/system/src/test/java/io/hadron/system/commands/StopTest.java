package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.operations.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands in processes of their own that get SIGTERM. */
@Tag("e2e")
@Tag("slow")
@Timeout(120)
class StopTest {
    private final TestNode node = TestNode.shared();

    @Test
    void aStoppedPubNamesTheFirstLineThatIsNotPublished(@TempDir Path folder)
            throws IOException, InterruptedException {
        String stream = node.namespace() + "/in";
        Path lines = Files.writeString(folder.resolve("lines"), "v\n".repeat(5_000_000));
        try (CliProcess pub =
                new CliProcess(
                        node.url(),
                        "pub",
                        stream,
                        "--create",
                        "--file",
                        lines.toString(),
                        "-o",
                        "ndjson")) {
            long first = Json.parse(pub.line()).path("offset").asLong();
            pub.interrupt();
            long receipts = 1;
            while (pub.line() != null) {
                receipts++;
            }
            assertThat(pub.messages()).contains("continue from line " + (receipts + 1) + ".");
            assertThat(pub.exitCode()).isEqualTo(143);
            assertThat(node.run("pub", stream, "v", "-o", "ndjson").out())
                    .contains("\"offset\":" + (first + receipts) + ",");
        }
    }
}
