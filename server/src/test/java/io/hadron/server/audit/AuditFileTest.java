package io.hadron.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start without a close before it follows a crash. */
class AuditFileTest {
    @TempDir Path data;
    private AuditQueue queue;
    private AuditFile file;

    @BeforeEach
    void start() {
        queue = new AuditQueue(InstantSource.system(), () -> 0, _ -> {});
        file = new AuditFile(data, queue);
    }

    private void change(String object) {
        queue.expectStream(() -> {});
        queue.record(AuditEvent.byNode("APPLY", List.of(object)));
    }

    private List<AuditLine> write() {
        List<AuditLine> lines = queue.take(Integer.MAX_VALUE);
        queue.written();
        return lines;
    }

    @Test
    void aNodeWithoutAnAuditTrailHasNoFile() throws IOException {
        queue.record(AuditEvent.byNode("APPLY", List.of("a")));
        file.close();
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void aStopKeepsUnwrittenRecordsWithTheirIds() throws IOException {
        change("written");
        write();
        change("under way");
        queue.take(1);
        change("two\nlines");
        List<AuditLine> left = queue.unwritten();
        file.close();

        start();
        assertThat(write())
                .isEqualTo(left)
                .map(AuditLine::subject)
                .containsExactly("under way", "two\nlines");
        file.tick();

        start();
        assertThat(write())
                .as("after a crash")
                .map(AuditLine::type)
                .containsExactly(AuditEvent.Type.GAP);
    }

    @Test
    void aCrashKeepsStuckRecordsAndLeavesAGap() {
        file.tick();
        change("stuck");
        file.tick();
        file.tick();
        change("lost");

        start();
        List<AuditLine> lines = write();
        assertThat(lines).map(AuditLine::subject).containsExactly("stuck", "");
        assertThat(lines.getLast().json())
                .contains("\"gap\"", "did not stop cleanly", "\"count\":0");
    }

    @Test
    void recordsThatWentToTheLogLeaveAGapAfterAStop() throws IOException {
        change("huge");
        queue.take(1);
        queue.putAside();
        file.close();

        start();
        assertThat(write()).singleElement().asString().contains("in the log of the node");
    }

    @Test
    void anUnchangedGapNeedsNoNewSave() {
        change("a");
        queue.take(1);
        queue.putAside();

        List<AuditLine> before = queue.unwritten();
        assertThat(queue.unwritten()).hasSize(1).isEqualTo(before);
        write();
        assertThat(queue.unwritten()).isEmpty();
    }

    @Test
    void aDamagedFileIsAGap() throws IOException {
        change("a");
        file.close();
        Path saved = data.resolve("audit-queue.stopped.gz");
        byte[] bytes = Files.readAllBytes(saved);
        bytes[bytes.length - 8] ^= 1;
        Files.write(saved, bytes);

        start();
        assertThat(write()).singleElement().asString().contains("cannot read");
        try (var kept = Files.newDirectoryStream(data, "audit-queue.unreadable-*")) {
            assertThat(kept.iterator().next()).hasBinaryContent(bytes);
        }
    }
}
