package io.hadron.objectstore;

import io.hadron.fixtures.s3.MinioServer;
import io.hadron.server.certs.CertificateFolder;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A MinIO process on loopback, with TLS and the bucket {@code bucket}. */
public final class Minio implements AutoCloseable {
    final Map<String, String> environment =
            new HashMap<>(
                    Map.of(
                            "AWS_ACCESS_KEY_ID",
                            "dummy",
                            "AWS_SECRET_ACCESS_KEY",
                            "dummy/key+1\r\n",
                            "AWS_EC2_METADATA_DISABLED",
                            "true"));
    final String endpoint;
    private final MinioServer server;

    public Minio(Path folder) throws IOException {
        var certificates = new CertificateFolder(folder.resolve("certs"));
        certificates.create(List.of("127.0.0.1"), List.of());
        environment.put("AWS_CA_BUNDLE", certificates.authority().toString());
        server =
                MinioServer.secured(
                        folder,
                        certificates.nodeCertificate("127.0.0.1"),
                        certificates.nodeKey("127.0.0.1"));
        endpoint = "https://" + server.address();
    }

    public ObjectStore open(String destination) {
        return open(destination, environment);
    }

    ObjectStore open(String destination, Map<String, String> variables) {
        try {
            return S3ObjectStore.open(destination, endpoint, variables, _ -> {});
        } catch (InterruptedIOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
