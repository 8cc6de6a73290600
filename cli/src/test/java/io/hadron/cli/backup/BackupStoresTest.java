package io.hadron.cli.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BackupStoresTest {
    @Test
    void aMistypedUrlDoesNotBecomeADirectory() {
        for (String destination :
                List.of("s3:/bucket", "S3://bucket", "s3:bucket", "gs://bucket", "")) {
            assertThatThrownBy(() -> BackupStores.open(destination, null, Map.of(), _ -> {}))
                    .hasMessageContaining("is not a place for backups");
        }
        assertThatThrownBy(() ->
                        BackupStores.open("bucket/a", "http://127.0.0.1:1", Map.of(), _ -> {}))
                .hasMessageContaining("--endpoint is for S3");
    }
}
