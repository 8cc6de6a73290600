package io.hadron.system.survive;

import static org.awaitility.Awaitility.await;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.fixtures.node.RealNode;
import io.hadron.fixtures.node.RealNodes;
import io.hadron.server.fixture.InProcessNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Node processes, with a client that waits for their state. */
final class RealCluster extends RealNodes {
    private final List<InProcessNode> inProcess = new ArrayList<>();

    RealCluster(Path folder) {
        super(folder);
    }

    /** Starts a new cluster; ids of nodes are their indexes. */
    static RealCluster start(Path folder, int count) throws IOException, InterruptedException {
        RealCluster cluster = new RealCluster(folder);
        for (int i = 0; i < count; i++) {
            cluster.add().start();
        }
        cluster.awaitVoters(count);
        return cluster;
    }

    /**
     * Starts one more node in this process, which costs far less, for a test that never kills it.
     * Its entry in {@link #node} has only its address.
     */
    InProcessNode addInProcess() {
        String others = addresses();
        RealNode entry = add();
        InProcessNode node =
                new InProcessNode(
                        entry.data(),
                        "node.id=" + entry.setting("HADRON_NODE_ID"),
                        "listen.port=" + entry.port(),
                        "cluster.secret=" + SECRET,
                        "cluster.join=" + others);
        inProcess.add(node);
        return node;
    }

    @Override
    public void close() {
        try {
            inProcess.forEach(InProcessNode::close);
        } finally {
            super.close();
        }
    }

    HadronClient connect() {
        return HadronClient.connect("hadron://" + addresses());
    }

    void awaitVoters(int nodes) {
        int wanted = nodes >= 5 ? 5 : nodes >= 3 ? 3 : 1;
        await(wanted + " voters", status -> status.controllerVoters().size() == wanted);
    }

    /** Every group is led and has all its replicas. */
    void awaitWell() {
        try (HadronClient client = connectPatiently()) {
            awaitWell(client);
        }
    }

    static void awaitWell(HadronClient client) {
        await(
                client,
                "all replicas in sync",
                status ->
                        status.ready()
                                && status.groups().underReplicated() == 0
                                && status.groups().leaderless() == 0);
    }

    void await(String what, Predicate<ClusterStatus> condition) {
        try (HadronClient client = connectPatiently()) {
            await(client, what, condition);
        }
    }

    /** When none of them may listen yet. */
    private HadronClient connectPatiently() {
        for (int i = 0; ; i++) {
            try {
                return connect();
            } catch (HadronException e) {
                if (i == 5) {
                    throw e;
                }
            }
        }
    }

    static void await(HadronClient client, String what, Predicate<ClusterStatus> condition) {
        ClusterStatus[] last = new ClusterStatus[1];
        try {
            org.awaitility.Awaitility.await(what)
                    .atMost(Duration.ofSeconds(90))
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> {
                        try {
                            last[0] = client.admin().status();
                            return condition.test(last[0]);
                        } catch (HadronException e) {
                            return false; // the one that was asked is gone; the next one is asked
                        }
                    });
        } catch (org.awaitility.core.ConditionTimeoutException e) {
            throw new AssertionError(what + " did not come true: " + last[0], e);
        }
    }

    static ClusterStatus.Node find(ClusterStatus status, int id) {
        return status.nodes().stream()
                .filter(node -> node.id().equals(Integer.toString(id)))
                .findFirst()
                .orElseThrow();
    }

    /** Which node leads a partition. */
    static int leader(HadronClient client, String stream, int partition) {
        return Integer.parseInt(
                client.admin()
                        .metadata(List.of("default/" + stream))
                        .getFirst()
                        .partitions()
                        .get(partition)
                        .leader());
    }
}
