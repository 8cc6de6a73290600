package io.hadron.server.api;

import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.StartAt;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.NodeMode;
import io.hadron.server.fixture.InProcessBroker;
import io.hadron.server.fixture.InProcessCluster;
import io.hadron.server.fixture.InProcessNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator's commands meet dormant partitions whose leader has gone. */
@Tag("slow")
class VacantPartitionsTest {
    private static final String SOON = "cluster.dormantAfter=1s";
    private static final int PARTITIONS = 4;

    @Test
    void theFirstCommandAfterARestartSucceeds() {
        try (var node = new InProcessNode(SOON)) {
            fill(node, 1, "sought", "ahead", "paused", "trimmed", "listed");
            node.restart();
            Admin admin = node.client().admin();

            assertThat(admin.seek("sought", StartAt.latest()).lag()).isZero();
            assertThat(admin.pause("paused").paused()).isTrue();
            assertThat(admin.trim("trimmed", 0, -1)).isPositive();
            assertThat(admin.delayed("listed", 1)).isEmpty();

            long term = lastTerm(admin, "ahead");
            admin.seek("ahead", StartAt.latest(), 0);
            until(() -> lastTerm(admin, "ahead") > term);
        }
    }

    @Test
    void aRestartedOrDeadLeaderIsDrainedAndADeadOneRemoved() {
        try (var cluster = new InProcessCluster(4, SOON)) {
            Admin admin = cluster.client().admin();
            fill(cluster, 3, "idle");
            cluster.restart(4);
            drain(admin);

            refill(cluster);
            cluster.stop(4);
            until(() -> fourth(admin).state().equals("down"));
            drain(admin);

            cluster.restart(4);
            refill(cluster);
            cluster.stop(4);
            until(() -> fourth(admin).state().equals("down"));
            admin.removeNode("4", false);
            until(() -> admin.status().groups().troubles().isEmpty());
            until(() -> admin.group("idle").lag() == PARTITIONS);
        }
    }

    private static void drain(Admin admin) {
        admin.nodeMode("4", NodeMode.DRAINING);
        until(() -> fourth(admin).leaders() == 0 && admin.status().groups().troubles().isEmpty());
    }

    /** A new stream gives the node a dormant leader again; the balancer would move none. */
    private static void refill(InProcessCluster cluster) {
        Admin admin = cluster.client().admin();
        admin.nodeMode("4", NodeMode.ACTIVE);
        fill(cluster, 3, "idle-" + admin.status().metadataVersion());
        until(() -> fourth(admin).leaders() > 0);
    }

    private static ClusterStatus.Node fourth(Admin admin) {
        return admin.status().nodes().get(3);
    }

    private static long lastTerm(Admin admin, String stream) {
        return admin.metadata(List.of(stream)).getFirst().partitions().getLast().term();
    }

    /** Leaves dormant streams, each with a group of its name and a record in each partition. */
    private static void fill(InProcessBroker broker, int replicas, String... streams) {
        for (String stream : streams) {
            broker.apply("Stream", stream, "partitions: " + PARTITIONS + ", replicas: " + replicas);
            broker.apply("Group", stream, "start: first, stream: " + stream);
            try (var publisher = broker.client().publisher(stream)) {
                for (int i = 0; i < PARTITIONS; i++) {
                    publisher.publish(Event.record("k", "v").partition(i));
                }
            }
        }
        broker.awaitDormant(streams);
    }
}
