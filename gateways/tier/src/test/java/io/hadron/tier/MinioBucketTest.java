package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.until;
import static io.hadron.tier.BlockingBucket.failure;
import static io.hadron.tier.BlockingBucket.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.tier.TierBucket.Answer;
import io.hadron.control.tier.TierBucket.Failed;
import io.hadron.fixtures.s3.MinioServer;
import io.hadron.server.certs.CertificateFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs against MinIO over TLS. MinIO checks signatures, hashes and conditions. */
@Tag("slow")
class MinioBucketTest extends BucketContract {
    private static MinioServer minio;
    private static Path authority;

    @TempDir private Path keys;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        var certificates = new CertificateFolder(folder.resolve("certs"));
        certificates.create(List.of("127.0.0.1"), List.of());
        authority = certificates.authority();
        minio =
                MinioServer.secured(
                        folder,
                        certificates.nodeCertificate("127.0.0.1"),
                        certificates.nodeKey("127.0.0.1"));
    }

    @AfterAll
    static void stop() {
        if (minio != null) {
            minio.close();
        }
    }

    @Override
    BlockingBucket open() throws IOException {
        Files.copy(authority, MinioServer.credentials(keys).resolve("ca.pem"));
        return open("s3://bucket/tier " + UUID.randomUUID());
    }

    private BlockingBucket open(String url) {
        return BlockingBucket.open(
                url,
                "https://" + minio.address(),
                keys,
                Map.of("AWS_SESSION_TOKEN", "of-other-keys"));
    }

    private String problem() {
        try (BlockingBucket fresh = open("s3://bucket")) {
            return failure(fresh.get("c/identity"));
        }
    }

    @Test
    void eachWrongCredentialIsNamedAndItsRepairNeedsNoRestart() throws IOException {
        Files.writeString(keys.resolve("secret-key"), "wrong-secret");
        assertThat(problem())
                .contains("check secret-key in tier.credentials")
                .doesNotContain("wrong-secret");
        Files.writeString(keys.resolve("access-key"), "nobody");
        assertThat(problem()).contains("check access-key in tier.credentials");
        Files.delete(keys.resolve("ca.pem"));
        assertThat(problem()).contains("not trusted", "ca.pem in tier.credentials");
        Files.writeString(keys.resolve("ca.pem"), "text");
        assertThat(problem()).contains("ca.pem", "PEM file");
        Files.writeString(keys.resolve("secret-key"), "first\nsecond");
        assertThat(problem()).contains("secret-key must be one line").doesNotContain("first");
        Files.delete(keys.resolve("access-key"));
        assertThat(problem()).contains("access-key is missing");
        until(() -> bucket.get("c/identity") instanceof Failed);

        Files.writeString(keys.resolve("access-key"), "\uFEFF" + MinioServer.ACCESS_KEY + "\r\n");
        Files.writeString(
                keys.resolve("secret-key"),
                MinioServer.SECRET_KEY + "\r\n",
                StandardCharsets.UTF_16);
        Files.writeString(
                keys.resolve("ca.pem"),
                "\uFEFF" + Files.readString(authority).replace("\n", "\r\n"),
                StandardCharsets.UTF_16LE);
        value(bucket.get("c/identity"));
    }

    @Test
    void aMissingBucketIsNotAMissingFile() {
        try (BlockingBucket absent = open("s3://absent")) {
            assertThat(
                            List.<Answer<?>>of(
                                    absent.get("c/identity"),
                                    absent.put("c/identity"),
                                    absent.put(
                                            "c/s/0/a",
                                            new BlockingBucket.Bytes(new byte[32 << 20])),
                                    absent.list("c/", "", 1),
                                    absent.delete("c/s/0/a")))
                    .allSatisfy(answer ->
                            assertThat(failure(answer)).contains("NoSuchBucket", "tier.url"));
        }
    }
}
