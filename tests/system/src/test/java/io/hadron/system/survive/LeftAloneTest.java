package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.ObjectRef;
import io.hadron.fixtures.node.RealNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the last of three nodes says of itself and of the cluster. */
@Timeout(300)
@Tag("slow")
@Tag("campaign")
class LeftAloneTest {
    private static final int UNAVAILABLE = 503;

    @TempDir private Path folder;

    private static HttpResponse<String> ask(RealNode node, String method)
            throws IOException, InterruptedException {
        URI page = URI.create("http://127.0.0.1:" + node.adminPort() + "/ready");
        HttpRequest request =
                HttpRequest.newBuilder(page)
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }

    private static void awaitReady(RealNode node, int code) {
        await("/ready says " + code)
                .atMost(Duration.ofSeconds(90))
                .until(() -> ask(node, "GET").statusCode() == code);
    }

    @Test
    void itIsNotReadyUntilThereIsAMajorityAgain() throws Exception {
        try (RealCluster cluster = RealCluster.start(folder, 3)) {
            RealNode last = cluster.node(3);
            try (HadronClient client = cluster.connect()) {
                Streams.apply(
                        client,
                        "{kind: Stream, metadata: {name: live}, spec: {partitions: 6, replicas: 3}}");
                cluster.awaitWell();
            }
            awaitReady(last, 200);
            cluster.node(1).kill();
            cluster.node(2).kill();
            awaitReady(last, UNAVAILABLE);
            assertThat(ask(last, "GET").body()).contains("a majority of the cluster", "[1, 2]");
            HttpResponse<String> head = ask(last, "HEAD");
            assertThat(head.statusCode()).isEqualTo(UNAVAILABLE);
            assertThat(head.body()).isEmpty();
            try (HadronClient client = HadronClient.connect(last.url())) {
                ClusterStatus status = client.admin().status();
                assertThat(status.ready()).isFalse();
                assertThat(status.nodes())
                        .extracting(ClusterStatus.Node::state)
                        .containsExactly("down", "down", "up");
                assertThat(status.groups().unavailable()).isEqualTo(status.groups().total());
                assertThat(
                                client.admin()
                                        .describe(new ObjectRef("Stream", "default", "live"))
                                        .partitions())
                        .hasSize(6)
                        .noneMatch(partition -> partition.serving());
            }
            cluster.node(1).start();
            awaitReady(last, 200);
        }
    }
}
