package io.hadron.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.files.DirectIo;
import io.hadron.storage.files.NativeBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenPayloadFileTest {
    private static final int COMMITS = 3;

    @TempDir private Path dir;

    @ParameterizedTest
    @CsvSource({"Linux, 0", "Mac OS X, 3", "FreeBSD, 3"})
    void onlyLinuxCommitsWithoutACallOfForce(String system, int forces) throws IOException {
        Path path = dir.resolve("0000000000000001.payload");
        Files.write(path, new byte[COMMITS * DirectIo.BLOCK]);
        Path events = dir.resolve("events.jfr");
        try (NativeBuffer buffer = new NativeBuffer();
                OpenPayloadFile file = new OpenPayloadFile(path, false, buffer, system);
                Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            for (int commit = 0; commit < COMMITS; commit++) {
                file.put(ByteBuffer.wrap(new byte[] {7}));
                file.finish(DirectIo.BLOCK, true);
            }
            recording.dump(events);
        }
        assertThat(RecordingFile.readAllEvents(events))
                .filteredOn(event -> path.toString().equals(event.getString("path")))
                .hasSize(forces);
        assertThat(Files.readAllBytes(path)[(COMMITS - 1) * DirectIo.BLOCK]).isEqualTo((byte) 7);
    }
}
