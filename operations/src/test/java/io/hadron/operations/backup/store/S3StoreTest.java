package io.hadron.operations.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.server.certs.CertificateFolder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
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
class S3StoreTest extends StoreContract {
    private static final Map<String, String> ENVIRONMENT =
            new HashMap<>(
                    Map.of(
                            "AWS_ACCESS_KEY_ID",
                            "dummy",
                            "AWS_SECRET_ACCESS_KEY",
                            "dummy/key+1\r\n"));
    private static Process minio;
    private static String endpoint;

    private final String destination = "s3://bucket/ü +&*~%=/" + UUID.randomUUID() + "/";

    @BeforeAll
    static void startMinio(@TempDir Path folder) throws IOException {
        String programs = System.getenv("HADRON_TEST_MINIO");
        assumeTrue(programs != null, "HADRON_TEST_MINIO must name the folder of minio");
        var certificates = new CertificateFolder(folder.resolve("certs"));
        certificates.create(List.of("127.0.0.1"), List.of());
        Files.copy(certificates.nodeCertificate("127.0.0.1"), folder.resolve("certs/public.crt"));
        Files.copy(certificates.nodeKey("127.0.0.1"), folder.resolve("certs/private.key"));
        ENVIRONMENT.put("AWS_CA_BUNDLE", certificates.authority().toString());
        String address;
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + free.getLocalPort();
        }
        endpoint = "https://" + address;
        var builder =
                new ProcessBuilder(
                                programs + "/minio",
                                "server",
                                "--address",
                                address,
                                "--certs-dir",
                                "certs",
                                "data")
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("log").toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(
                        Map.of(
                                "HOME",
                                folder.toString(),
                                "MINIO_ROOT_USER",
                                "dummy",
                                "MINIO_ROOT_PASSWORD",
                                "dummy/key+1",
                                "MINIO_UPDATE",
                                "off",
                                "MINIO_BROWSER",
                                "off"));
        minio = builder.start();
        try (var http = new S3Http(ENVIRONMENT, S3Times.USUAL, _ -> {})) {
            var create =
                    new S3Request(
                            "create",
                            "PUT",
                            URI.create(endpoint + "/bucket"),
                            Map.of(),
                            S3Request.Body.NONE);
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .untilAsserted(() -> http.sendOnce(create).ok());
        }
    }

    @AfterAll
    static void stopMinio() throws InterruptedException {
        if (minio != null) {
            minio.destroyForcibly().waitFor();
        }
    }

    @Override
    BackupStore open() {
        return BackupStores.open(destination, endpoint, ENVIRONMENT, _ -> {});
    }

    @Test
    void aLockThatIsNotRenewedIsTakenOver() throws IOException {
        store.put(StoreNames.LOCK, "killed 1".getBytes(UTF_8));
        List<String> said = new CopyOnWriteArrayList<>();
        var times = new S3Times(Duration.ZERO, Duration.ofMinutes(1), Duration.ofMillis(300));
        try (var next =
                new S3Store(
                        S3Place.of(destination, endpoint, ENVIRONMENT),
                        ENVIRONMENT,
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
                    Map<String, String> wrong = new HashMap<>(ENVIRONMENT);
                    wrong.put(name, value);
                    try (var refused = BackupStores.open(destination, endpoint, wrong, _ -> {})) {
                        assertThatThrownBy(refused::list).hasMessageEndingWith(name);
                    }
                });
        try (var absent = BackupStores.open("s3://absent", endpoint, ENVIRONMENT, _ -> {})) {
            assertThatThrownBy(absent::list).hasMessageContaining("create the bucket");
            assertThatThrownBy(() -> absent.read("a", 0, 1))
                    .hasMessageContaining("create the bucket");
        }
    }
}
