package io.hadron.kafka.records;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.kafka.topic.Brokers;
import io.hadron.server.api.leaders.LeaderListing;
import io.hadron.server.config.HostPort;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three nodes whose further listeners advertise localhost, and whose main ports 127.0.0.1. */
@Tag("slow")
class FurtherListenersTest {
    private static final String LISTENERS =
            "listeners=[{name: out, advertisedHost: localhost}, {name: out-kafka, protocol: kafka, advertisedHost: localhost}]";
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = TestCluster.start(3, LISTENERS);
        awaitListeners(3);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static void awaitListeners(int nodes) {
        until(() ->
                NODES.stream()
                        .allMatch(node ->
                                Brokers.all(cluster.host(node).metadata(), "out-kafka").size()
                                        == nodes));
    }

    private static String address(int node, String listener) {
        return cluster.client().admin().status().nodes().get(node - 1).listeners().stream()
                .filter(one -> one.name().equals(listener))
                .findFirst()
                .orElseThrow()
                .address();
    }

    private static RawClient kafka(int node) {
        return new RawClient(HostPort.parse("", address(node, "out-kafka")).port());
    }

    private static HadronClient hadron() {
        return HadronClient.builder("hadron://" + address(1, "out"))
                .connectTimeout(PATIENCE)
                .requestTimeout(PATIENCE)
                .connect();
    }

    private static MetadataResponse metadata(RawClient client, String topic) {
        return client.call(new MetadataRequest.Builder(List.of(topic), false).build((short) 12));
    }

    private static List<String> brokers(RawClient client, String topic) {
        return metadata(client, topic).brokers().stream()
                .map(node -> node.host() + ":" + node.port())
                .toList();
    }

    @Test
    void kafkasAnswersHoldOnlyAddressesOfTheListener() {
        String topic = cluster.newTopic(1);
        List<String> outside = NODES.stream().map(node -> address(node, "out-kafka")).toList();
        try (RawClient client = kafka(1);
                RawClient main = cluster.raw(1)) {
            assertThat(brokers(client, topic)).containsExactlyInAnyOrderElementsOf(outside);
            assertThat(brokers(main, topic))
                    .containsExactlyInAnyOrder(cluster.bootstrap().split(","));
            assertThat(
                            client.<DescribeClusterResponseData>call(
                                            new DescribeClusterRequestData(), 1)
                                    .brokers())
                    .map(node -> node.host() + ":" + node.port())
                    .containsExactlyInAnyOrderElementsOf(outside);
            patiently()
                    .untilAsserted(() -> {
                        FindCoordinatorResponseData found =
                                client.call(new FindCoordinatorRequestData().setKey("group"), 3);
                        assertThat(found.host() + ":" + found.port()).isIn(outside);
                    });
            var self =
                    new DescribeConfigsRequestData.DescribeConfigsResource()
                            .setResourceType(ConfigResource.Type.BROKER.id())
                            .setResourceName("1")
                            .setConfigurationKeys(List.of("advertised.listeners"));
            DescribeConfigsResponseData configs =
                    client.call(new DescribeConfigsRequestData().setResources(List.of(self)), 4);
            assertThat(configs.results().getFirst().configs().getFirst().value())
                    .isEqualTo("PLAINTEXT://" + outside.getFirst());
        }
    }

    @Test
    void aRefusalNamesTheLeaderAtTheListener() {
        String name = cluster.newTopic(1);
        cluster.apply("Group", "shared", "stream: " + name);
        patiently()
                .untilAsserted(() -> {
                    int leader;
                    try (RawClient client = kafka(1)) {
                        leader =
                                metadata(client, name)
                                        .data()
                                        .topics()
                                        .find(name)
                                        .partitions()
                                        .getFirst()
                                        .leaderId();
                    }
                    assertThat(leader).isPositive();
                    try (RawTopic topic = new RawTopic(kafka(leader % 3 + 1), name)) {
                        var batch =
                                MemoryRecords.withRecords(
                                        Compression.NONE, new SimpleRecord(new byte[1]));
                        ProduceResponseData produced =
                                topic.client().call(topic.producing(0, batch), RawTopic.PRODUCE);
                        assertThat(produced.nodeEndpoints())
                                .map(node -> node.host() + ":" + node.port())
                                .containsExactly(address(leader, "out-kafka"));
                        FetchRequestData fetch = topic.fetching(RawTopic.readFrom(0, 0));
                        fetch.topics().getFirst().setTopicId(topic.id());
                        assertThat(
                                        topic.client()
                                                .<FetchResponseData>call(fetch, 16)
                                                .nodeEndpoints())
                                .map(node -> node.host() + ":" + node.port())
                                .containsExactly(address(leader, "out-kafka"));
                        assertThat(
                                        topic.client()
                                                .<ShareFetchResponseData>call(
                                                        shareFetch(topic.id()), 2)
                                                .nodeEndpoints())
                                .map(node -> node.host() + ":" + node.port())
                                .containsExactly(address(leader, "out-kafka"));
                    }
                });
    }

    private static ShareFetchRequestData shareFetch(Uuid topic) {
        var request =
                new ShareFetchRequestData()
                        .setGroupId("shared")
                        .setMemberId(TestCluster.unique("member"))
                        .setMaxRecords(1)
                        .setMaxBytes(1);
        var wanted = new ShareFetchRequestData.FetchTopic().setTopicId(topic);
        wanted.partitions().add(new ShareFetchRequestData.FetchPartition());
        request.topics().add(wanted);
        return request;
    }

    @Test
    void aClientFollowsTheListenerThroughRestarts() {
        String topic = cluster.newTopic(6);
        try (HadronClient client = hadron();
                Publisher publisher = client.publisher(topic)) {
            publishToAll(publisher);
            assertThat(client.admin().metadata(List.of(topic)).getFirst().partitions())
                    .allSatisfy(partition ->
                            assertThat(partition.address())
                                    .isEqualTo(
                                            address(Integer.parseInt(partition.leader()), "out")));

            cluster.restart(3, "listeners=");
            awaitListeners(2);
            try (RawClient kafka = kafka(1)) {
                assertThat(brokers(kafka, topic))
                        .containsExactlyInAnyOrder(
                                address(1, "out-kafka"), address(2, "out-kafka"));
            }
            assertThat(new LeaderListing(cluster.host(1).metadata(), 0, "out").nodes())
                    .map(node -> node.getId())
                    .containsExactly("1", "2");

            // The listener returns on another port, which the client's watch must tell it.
            cluster.restart(3, LISTENERS);
            awaitListeners(3);
            patiently()
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> {
                        publishToAll(publisher);
                        assertThat(cluster.metrics(3))
                                .containsPattern(
                                        "hadron_listener_connections\\{listener=\"out\"} [1-9]");
                    });
        }
    }

    private static void publishToAll(Publisher publisher) {
        for (int index = 0; index < publisher.partitions(); index++) {
            publisher.publish(Event.ofType("t", new byte[1]).partition(index));
        }
    }
}
