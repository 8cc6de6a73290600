package io.hadron.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs against MinIO over TLS. MinIO checks signatures and conditions. */
@Tag("slow")
class S3ObjectStoreTest extends StoreContract {
    private static Minio minio;

    private final String destination = "s3://bucket/ü +&*~%=/" + UUID.randomUUID() + "/";

    @BeforeAll
    static void startMinio(@TempDir Path folder) throws IOException {
        minio = new Minio(folder);
    }

    @AfterAll
    static void stopMinio() {
        if (minio != null) {
            minio.close();
        }
    }

    @Override
    ObjectStore open() {
        return minio.open(destination);
    }

    @Test
    void aLockThatIsNotRenewedIsTakenOver() throws IOException {
        store.put(StoredNameRules.LOCK, "killed 1".getBytes(UTF_8));
        List<String> said = new CopyOnWriteArrayList<>();
        var times = new S3Timeouts(Duration.ZERO, Duration.ofMinutes(1), Duration.ofMillis(300));
        try (var next =
                new S3ObjectStore(
                        S3Location.of(destination),
                        new AwsSettings(minio.environment, minio.endpoint),
                        times,
                        said::add)) {
            next.lock();
            next.put("a", new byte[1]);
        }

        assertThat(said).anyMatch(line -> line.contains("is locked; waiting"));
    }

    @Test
    void wrongSettingsAreNamed() {
        Map.of("AWS_ACCESS_KEY_ID", "other", "AWS_SECRET_ACCESS_KEY", "other", "AWS_CA_BUNDLE", "")
                .forEach((name, value) -> {
                    Map<String, String> wrong = new HashMap<>(minio.environment);
                    wrong.put(name, value);
                    try (var refused = minio.open(destination, wrong)) {
                        assertThatThrownBy(refused::list).hasMessageEndingWith(name);
                    }
                });
        try (var absent = minio.open("s3://absent")) {
            assertThatThrownBy(absent::list).hasMessageContaining("create the bucket");
            assertThatThrownBy(() -> absent.read("a", 0, 1))
                    .hasMessageContaining("create the bucket");
        }
    }

    @Test
    void theProbeOfConditionsReportsNoFailure() throws IOException {
        List<String> said = new CopyOnWriteArrayList<>();
        try (var quiet =
                S3ObjectStore.open(destination, minio.endpoint, minio.environment, said::add)) {
            quiet.lock();
            quiet.put("a", new byte[1]);
        }
        assertThat(said)
                .noneMatch(line -> line.contains("trying again") && !line.contains("HTTP 503"));
    }
}
