package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.HadronException;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.NodeMode;
import io.hadron.server.fixture.InProcessBroker;
import io.hadron.server.fixture.InProcessCluster;
import io.hadron.server.fixture.InProcessNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ReplicaMinimumTest {
    private static final String MINIMUM = "cluster.minDefaultReplicas=3";

    @Test
    void onlyNewStreamsWithoutANumberWaitForNodes() {
        try (var cluster = new InProcessCluster(2, MINIMUM)) {
            var orders = InProcessBroker.document("Stream", "orders", "");
            assertRejected(cluster, admin -> admin.apply(orders), "room for 2");
            assertRejected(cluster, admin -> admin.plan(orders), "room for 2");
            assertThat(cluster.client().admin().get("Stream", "default", "")).isEmpty();

            cluster.apply("Stream", "orders", "replicas: 1");
            cluster.apply("Stream", "orders", "partitions: 2");
            assertThat(created(cluster, "orders")).contains("replicas: 1", "partitions: 2");
        }
    }

    @Test
    void anExistingMirrorOfKafkaIsNotNew() throws IOException {
        try (var silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                var node = new InProcessNode(MINIMUM)) {
            node.apply("Link", "old", "url: 'kafka://127.0.0.1:" + silent.getLocalPort() + "'");
            var mirror = InProcessBroker.document("Stream", "orders", "mirror: {link: old}");
            assertRejected(node, admin -> admin.apply(mirror), "room for 1");
            node.apply("Stream", "orders", "replicas: 1, mirror: {link: old}");
            assertThat(node.client().admin().apply(mirror).changes())
                    .allMatch(change -> change.action().equals("none"));
        }
    }

    @Test
    void aLowerDefaultWins() {
        try (var node = new InProcessNode(MINIMUM, "cluster.defaultReplicas=1")) {
            assertThat(created(node, "orders")).contains("replicas: 1");
        }
    }

    @Test
    void oneOfThreeNodesMayBeCordonedOrDown() {
        try (var cluster = new InProcessCluster(3, MINIMUM)) {
            InProcessNode first = cluster.node(1);
            Admin admin = first.client().admin();
            admin.nodeMode("2", NodeMode.CORDONED);
            admin.nodeMode("3", NodeMode.CORDONED);
            assertRejected(first, other -> other.createStream("orders"), "node 2 is cordoned");
            admin.nodeMode("2", NodeMode.ACTIVE);
            assertThat(created(first, "orders")).doesNotContain("replicas");

            admin.nodeMode("3", NodeMode.ACTIVE);
            InProcessBroker.until(() -> created(first, "orders").contains("replicas: 3"));
            cluster.stop(3);
            assertThat(created(first, "invoices")).contains("replicas: 3");
        }
    }

    private static String created(InProcessBroker broker, String name) {
        broker.client().admin().createStream(name);
        return broker.client().admin().get("Stream", "default", name).getFirst().yaml();
    }

    /**
     * The client retries until its timeout. On a busy machine, that may pass without any response.
     */
    private static void assertRejected(InProcessBroker broker, Consumer<Admin> call, String cause) {
        InProcessBroker.patiently()
                .ignoreExceptions()
                .untilAsserted(() -> {
                    try (var client =
                            broker.builder().requestTimeout(Duration.ofSeconds(1)).connect()) {
                        assertThatThrownBy(() -> call.accept(client.admin()))
                                .hasMessageContainingAll(
                                        "orders", "cluster.minDefaultReplicas", cause)
                                .isInstanceOfSatisfying(
                                        HadronException.class,
                                        error -> {
                                            assertThat(error.retryable()).isTrue();
                                            assertThat(error.outcome())
                                                    .isEqualTo(HadronException.Outcome.DEFINITE);
                                            assertThat(error.advice())
                                                    .contains("more nodes have joined");
                                        });
                    }
                });
    }
}
