package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Outcome;
import io.hadron.client.admin.ObjectRef;
import io.hadron.fixtures.node.RealNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DormantPartitionsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final List<String> STREAMS =
            List.of("written", "read", "consumed", "letters", "moved", "flows");
    private static final String READERS =
            """
            {kind: Group, metadata: {name: workers}, spec: {stream: consumed, start: first, deadLetter: letters}}
            ---
            kind: Pipeline
            metadata: {name: approve}
            spec:
              input: flows
              triggers: [created]
              stages: [{name: approval, await: {types: [approved], timeout: 2d}}]
            """;

    @TempDir Path folder;

    @Test
    @Tag("campaign")
    void aKilledNodeCostsNoTermAndNoWriteAndEachUseWakesItsPartitions() throws Exception {
        try (RealCluster cluster = new RealCluster(folder)) {
            for (int i = 0; i < 3; i++) {
                // A stall of a busy machine must not count as a lost node.
                soonDormant(cluster.add()).set("HADRON_PEER_TIMEOUT", "60s").start();
            }
            cluster.awaitVoters(3);
            try (HadronClient client = connect("hadron://" + cluster.addresses())) {
                List<String> before = fill(client, 3);
                RealNode killed = cluster.node(3);
                killed.kill();
                RealCluster.await(
                        client,
                        "node 3 is down",
                        status ->
                                status.ready()
                                        && RealCluster.find(status, 3).state().equals("down"));
                patiently().untilAsserted(() -> assertThat(figures(client)).isEqualTo(before));
                assertThat(client.admin().status().groups().underReplicated()).isPositive();

                killed.start();
                cluster.awaitWell();
                assertUntouched(client, before, killed);
                useEach(client);

                awaitDormant(client, STREAMS);
                cluster.node(2).kill();
                killed.kill();
                RealCluster.await(
                        client,
                        "the lost majority is reported",
                        status ->
                                !status.ready()
                                        && status.groups().unavailable()
                                                == status.groups().total());
            }
        }
    }

    @Test
    void aSingleNodeStartsWithoutTermsAndWrites() throws Exception {
        try (RealCluster cluster = new RealCluster(folder);
                RealNode node = soonDormant(cluster.add()).start();
                HadronClient client = connect(node.url())) {
            List<String> before = fill(client, 1);
            node.kill();
            node.start();
            assertUntouched(client, before, node);
            useEach(client);
        }
    }

    @Test
    void retentionAndTimersNeedNoClient() throws Exception {
        try (RealCluster cluster = new RealCluster(folder);
                RealNode node = soonDormant(cluster.add()).start();
                HadronClient client = connect(node.url())) {
            Streams.apply(
                    client,
                    """
                    {kind: Stream, metadata: {name: brief}, spec: {retention: {time: 8s}}}
                    ---
                    {kind: Stream, metadata: {name: naps}, spec: {}}
                    ---
                    {kind: Pipeline, metadata: {name: nap}, spec: {input: naps, stages: [{name: sleep, await: {timeout: 8s}}]}}
                    """);
            long offset =
                    Streams.publish(client, "brief", 1, _ -> Event.record("k", "v"))
                            .getFirst()
                            .offset();
            Streams.publish(client, "naps", 1, _ -> Event.record("k", "v"));
            awaitDormant(client, List.of("brief", "naps"));
            node.kill();
            node.start();

            patiently()
                    .until(() ->
                            client.admin().describe(ref("brief")).partitions().getFirst().lowMark()
                                    > offset);
            patiently()
                    .until(() ->
                            client.admin().pipelines().describe("nap").instances().done() == 1);
        }
    }

    private static RealNode soonDormant(RealNode node) {
        return node.set("HADRON_CLUSTER_DORMANT_AFTER", "2s")
                .set("HADRON_STORAGE_RETENTION_INTERVAL", "200ms");
    }

    private static HadronClient connect(String url) {
        return HadronClient.builder(url)
                .connectTimeout(PATIENCE)
                .requestTimeout(PATIENCE)
                .connect();
    }

    private static ConditionFactory patiently() {
        // Most conditions here take a dozen calls.
        return await().atMost(PATIENCE).pollInterval(Duration.ofMillis(300));
    }

    private static ObjectRef ref(String stream) {
        return new ObjectRef("Stream", "default", stream);
    }

    private static Event event(String type, int partition) {
        return Event.ofType(type, "{}").key("k" + partition).partition(partition);
    }

    /** Leaves records, a group with a lag, and waiting instances. Returns the figures at rest. */
    private static List<String> fill(HadronClient client, int replicas) {
        for (String stream : STREAMS) {
            Streams.apply(
                    client,
                    "{kind: Stream, metadata: {name: %s}, spec: {partitions: 3, replicas: %d}}"
                            .formatted(stream, replicas));
        }
        Streams.apply(client, READERS);
        STREAMS.forEach(stream -> Streams.publish(client, stream, 3, i -> event("created", i)));
        patiently()
                .until(() ->
                        client.admin().pipelines().describe("approve").instances().waiting() == 3);
        awaitDormant(client, STREAMS);
        return figures(client);
    }

    private static void awaitDormant(HadronClient client, List<String> streams) {
        patiently()
                .until(() ->
                        streams.stream()
                                .allMatch(stream ->
                                        client.admin().dormantPartitions(ref(stream)).size()
                                                == client.admin()
                                                        .describe(ref(stream))
                                                        .partitions()
                                                        .size()));
    }

    /** All that a monitor sees, except for the names of leaders. */
    private static List<String> figures(HadronClient client) {
        List<String> all = new ArrayList<>();
        for (String stream : STREAMS) {
            all.add(stream + " has dormant " + client.admin().dormantPartitions(ref(stream)));
            client.admin()
                    .describe(ref(stream))
                    .partitions()
                    .forEach(each ->
                            all.add(
                                    "term %d, end %d, %d bytes, serving %b"
                                            .formatted(
                                                    each.term(),
                                                    each.committedEnd(),
                                                    each.sizeBytes(),
                                                    each.serving())));
        }
        all.add("lag " + client.admin().group("workers").lag());
        all.add(client.admin().pipelines().describe("approve").instances().toString());
        return all;
    }

    private static void assertUntouched(
            HadronClient client, List<String> before, RealNode restarted) throws IOException {
        patiently()
                .untilAsserted(
                        () -> assertThat(figures(client)).isEqualTo(before).contains("lag 3"));
        // The periodic work of a node begins after a second.
        patiently()
                .during(Duration.ofMillis(1_500))
                .until(() -> restarted.metric("hadron_partitions_dormant") == 3 * STREAMS.size());
        assertThat(restarted.metric("hadron_store_commit_writes_count")).isZero();
    }

    private static void useEach(HadronClient client) {
        assertThat(Streams.publish(client, "written", 3, i -> event("more", i))).hasSize(3);
        assertThat(Streams.everything(client, "read")).hasSize(3);
        client.inTransaction(
                tx -> IntStream.range(0, 3).forEach(i -> tx.publish("moved", event("more", i))));
        assertThat(Streams.everything(client, "moved")).hasSize(6);
        try (var _ =
                client.subscription("consumed")
                        .group("workers")
                        .handle(_ -> Outcome.reject("unwanted"))) {
            Streams.awaitDrained(client, "workers");
        }
        assertThat(Streams.everything(client, "letters")).hasSize(6);
        // Two of these events must be offered to other partitions.
        Streams.publish(client, "flows", 3, i -> event("approved", i).partition(0));
        patiently()
                .until(() ->
                        client.admin().pipelines().describe("approve").instances().done() == 3);
    }
}
