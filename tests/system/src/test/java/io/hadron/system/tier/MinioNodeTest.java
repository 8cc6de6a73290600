package io.hadron.system.tier;

import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.internal.ClientTools;
import io.hadron.fixtures.s3.MinioServer;
import io.hadron.server.fixture.InProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MinioNodeTest {
    @Test
    void recordsMoveToS3AndNeitherStartNorStopWaitsForIt(@TempDir Path folder) throws IOException {
        try (var minio = new MinioServer(folder);
                var proxy = new CountingProxy(minio.port());
                var node =
                        new InProcessCluster(
                                1,
                                "kafka.enabled=true",
                                "storage.retentionInterval=100ms",
                                "network.heartbeat=30s",
                                "tier.url=s3://bucket/tier",
                                "tier.endpoint=" + proxy.url(),
                                "tier.credentials="
                                        + MinioServer.credentials(folder.resolve("keys")))) {
            node.apply("Stream", "clicks", "partitions: 1, retention: {local: {size: 1MiB}}");
            var records = new NumberedRecords(node.client(), "clicks", 1);
            records.publish(6_000);
            until(() -> {
                var local =
                        ClientTools.of(node.client().admin())
                                .tier()
                                .status("", "default/clicks")
                                .getFirst()
                                .local();
                return local != null && local.settled() && local.first() > 0;
            });
            assertThat(proxy.requests)
                    .filteredOn(request -> request.matches("PUT .*pack"))
                    .isNotEmpty()
                    .doesNotHaveDuplicates();

            proxy.delay = Duration.ofDays(1);
            proxy.requests.clear();
            node.restart(1);
            records.publish(2_000);
            until(() -> !proxy.requests.isEmpty());
            node.stop(1);

            proxy.delay = Duration.ZERO;
            node.restart(1);
            records.read(8_000);
            records.readWithKafka(8_000, "127.0.0.1:" + node.node(1).kafkaPort());
            assertThat(proxy.count("GET .*pack")).isPositive();
        }
    }
}
