package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.Change;
import io.hadron.client.admin.ChangeSet;
import io.hadron.server.fixture.InProcessBroker;
import io.hadron.server.fixture.InProcessCluster;
import io.hadron.server.fixture.InProcessNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class StreamDefaultsTest {
    private static String yaml(InProcessBroker broker, String name) {
        return broker.client().admin().get("Stream", "default", name).getFirst().yaml();
    }

    @Test
    void defaultsReachOnlyNewStreams() {
        try (var node = new InProcessNode()) {
            ChangeSet old = ChangeSet.of("old", "{kind: Stream, metadata: {name: old}}");
            node.client().admin().createStream("old");
            node.restart("cluster.defaultPartitions=4", "cluster.defaultReplicas=5");
            var admin = node.client().admin();
            assertThat(admin.apply(old).changes())
                    .extracting(Change::action)
                    .containsExactly("none");
            assertThat(yaml(node, "old")).contains("partitions: 1");

            var files = ChangeSet.of("new", "{kind: Stream, metadata: {name: new}}").files();
            ChangeSet fresh = new ChangeSet(files, "default", List.of(), "", 0, "once", false);
            assertThat(admin.plan(fresh).changes().getFirst().fields())
                    .anyMatch(field ->
                            field.field().equals("spec.partitions") && field.to().equals("4"));
            long version = admin.apply(fresh).version();
            assertThat(admin.apply(fresh).version()).isEqualTo(version);
            assertThat(yaml(node, "new")).contains("partitions: 4").doesNotContain("replicas");

            node.apply("{kind: Stream, metadata: {name: own}, spec: {partitions: 2}}");
            node.apply("{kind: Stream, metadata: {name: table}, spec: {type: OutTable}}");
            assertThat(admin.metadata(List.of("own", "table")))
                    .extracting(stream -> stream.partitions().size())
                    .containsExactly(2, 1);
        }
    }

    @Test
    void anEarlyStreamAndItsGroupsOutliveTheFirstNode() {
        String secret = "cluster.secret=the-secret-of-a-cluster-in-a-test";
        try (var first = new InProcessNode(secret, "node.id=first")) {
            first.apply("Stream", "early", "");
            first.apply("Group", "billing", "stream: early");
            first.apply("Stream", "single", "replicas: 1");
            String join = "cluster.join=" + first.address();
            try (var second = new InProcessNode(secret, join, "node.id=second");
                    var _ = new InProcessNode(secret, join, "node.id=third")) {
                var admin = second.client().admin();
                InProcessBroker.until(() -> yaml(first, "early").contains("replicas: 3"));
                InProcessBroker.until(() -> {
                    var status = admin.status();
                    return status.groups().underReplicated() == 0
                            && status.controllerVoters().size() == 3;
                });
                assertThat(yaml(first, "single")).contains("replicas: 1");

                first.stop();
                InProcessBroker.patiently()
                        .ignoreExceptions()
                        .until(() -> admin.group("billing").isComplete());
            }
        }
    }

    @Test
    void aClusterMayChooseFewerReplicas() {
        try (var cluster = new InProcessCluster(2, "cluster.defaultReplicas=1")) {
            cluster.client().admin().createStream("orders");
            assertThat(yaml(cluster, "orders")).contains("replicas: 1");
        }
    }
}
