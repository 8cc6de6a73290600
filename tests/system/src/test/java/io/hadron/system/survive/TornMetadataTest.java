package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.fixtures.node.RealNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that was killed, and on whose disk half an entry of its metadata was left. */
@Timeout(300)
@Tag("slow")
class TornMetadataTest {
    private static final int PAGE = 4096;
    private static final int HEADER_BYTES = 8;
    private static final int CHECKSUM_BYTES = 4;

    @TempDir Path folder;

    @Test
    void itStartsWithAllThatWasConfirmed() throws Exception {
        try (RealNode node = new RealNode(folder.resolve("data"))) {
            node.start();
            try (HadronClient client = HadronClient.connect(node.url())) {
                Streams.apply(client, "kind: Stream\nmetadata: {name: orders}\n");
            }
            node.kill();
            tear(log(node.data()));
            node.start();
            assertThat(node.log()).contains("as after a power cut during a sync");
            try (HadronClient client = HadronClient.connect(node.url())) {
                assertThat(client.admin().get("Stream", "default", "orders")).hasSize(1);
                Streams.apply(client, "kind: Stream\nmetadata: {name: more}\n");
            }
        }
    }

    private static Path log(Path data) throws IOException {
        try (Stream<Path> files = Files.walk(data.resolve("controller"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_inprogress"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Adds an entry of 5,000 bytes; the disk has written its first page only. */
    private static void tear(Path log) throws IOException {
        byte[] old = Files.readAllBytes(log);
        int end = HEADER_BYTES;
        while (end < old.length && old[end] != 0) {
            int length = 0;
            for (int shift = 0; ; shift += 7) {
                byte next = old[end++];
                length |= (next & 0x7f) << shift;
                if (next >= 0) {
                    break;
                }
            }
            end += length + CHECKSUM_BYTES;
        }
        byte[] file = Arrays.copyOf(old, Math.max(old.length, end + 4 * PAGE));
        int written = (end / PAGE + 1) * PAGE;
        Arrays.fill(file, end, written, (byte) 7);
        file[end] = (byte) ((5_000 & 0x7f) | 0x80);
        file[end + 1] = (byte) (5_000 >>> 7);
        Files.write(log, file);
    }
}
