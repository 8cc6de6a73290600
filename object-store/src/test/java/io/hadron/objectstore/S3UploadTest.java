package io.hadron.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class S3UploadTest {
    @Test
    void anInterruptedAttemptLeavesTheBodyForTheNext(@TempDir Path folder) throws IOException {
        ByteBuffer sent = ByteBuffer.allocate(2);
        S3Upload.Sender sender =
                body -> {
                    Thread.currentThread().interrupt();
                    try {
                        body.readings().get().read(ByteBuffer.allocate(2), 0);
                    } finally {
                        var _ = Thread.interrupted();
                    }
                    body.readings().get().read(sent, 0);
                };
        try (var upload = new S3Upload(folder, sender)) {
            upload.write(ByteBuffer.wrap(new byte[] {1, 2}));
            upload.commit();
            assertThat(folder).isEmptyDirectory();
        }
        assertThat(sent.array()).containsExactly(1, 2);
    }
}
