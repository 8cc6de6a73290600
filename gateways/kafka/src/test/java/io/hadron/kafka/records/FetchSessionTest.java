package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.until;
import static io.hadron.kafka.records.Batches.batchOf;
import static io.hadron.kafka.records.Batches.offsets;
import static io.hadron.kafka.records.RawTopic.assertError;
import static io.hadron.kafka.records.RawTopic.readFrom;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.NodeMode;
import io.hadron.client.admin.ObjectRef;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FetchSessionTest {

    private static final int NAMES = 12;
    private static final int IDS = 16;
    private static final int LONG_MS = 60_000;

    private final TestCluster cluster = TestCluster.secured();
    private final RawTopic topic = RawTopic.create(cluster, "partitions: 4");
    private final List<RawClient> clients = new ArrayList<>(List.of(topic.client()));

    /** The client's side of a session, on a connection of its own. */
    private final class Session {
        final RawClient client;
        final RawTopic of;
        final Uuid topicId;
        int version;
        int id;
        int epoch;

        Session(RawClient client, RawTopic of, int version) {
            this.client = client;
            this.of = of;
            this.topicId = of.id();
            this.version = version;
            clients.add(client);
        }

        FetchRequestData request(FetchPartition... moved) {
            FetchRequestData request = of.fetching(moved).setSessionId(id).setSessionEpoch(epoch++);
            request.topics().getFirst().setTopicId(topicId);
            return request;
        }

        FetchResponseData call(FetchRequestData request) {
            return client.call(request, version);
        }

        List<PartitionData> fetch(FetchPartition... moved) {
            return fetch(request(moved));
        }

        List<PartitionData> fetch(FetchRequestData request) {
            client.send(request, version);
            return news();
        }

        void await() {
            client.send(request().setMaxWaitMs(LONG_MS), version);
        }

        List<PartitionData> news() {
            FetchResponseData answer = client.<FetchResponse>receive().data();
            assertError(answer.errorCode(), Errors.NONE);
            id = answer.sessionId();
            assertThat(id).isPositive();
            return answer.responses().stream().flatMap(it -> it.partitions().stream()).toList();
        }
    }

    private Session open(RawClient client, int version) {
        Session session = new Session(client, topic, version);
        assertThat(session.fetch(readFrom(0, 0), readFrom(1, 0), readFrom(2, 0), readFrom(3, 0)))
                .hasSize(4);
        return session;
    }

    private Session open(int version) {
        return open(cluster.raw(1), version);
    }

    private static List<Integer> indexes(List<PartitionData> answers) {
        return answers.stream().map(PartitionData::partitionIndex).toList();
    }

    private static List<Errors> errors(List<PartitionData> answers) {
        return answers.stream().map(it -> Errors.forCode(it.errorCode())).toList();
    }

    @AfterEach
    void close() {
        clients.forEach(RawClient::close);
    }

    @Test
    void anAnswerHasOnlyThePartitionsWithNews() {
        for (int version : List.of(7, IDS)) {
            int partition = version == IDS ? 1 : 2;
            Session session = new Session(cluster.raw(1), topic, version);
            assertThat(session.fetch(readFrom(0, 0), readFrom(partition, 0))).hasSize(2);
            assertThat(session.fetch()).isEmpty();

            topic.append(partition, batchOf("between two fetches"));
            assertThat(offsets(session.fetch().getFirst())).containsExactly(1L);
            assertThat(offsets(session.fetch().getFirst())).as("not moved on").containsExactly(1L);
            assertThat(session.fetch(readFrom(partition, 2))).isEmpty();

            session.await();
            topic.append(partition, batchOf("during a fetch"));
            List<PartitionData> news = session.news();
            assertThat(indexes(news)).containsExactly(partition);
            assertThat(offsets(news.getFirst())).containsExactly(2L);
            assertThat(session.fetch(readFrom(partition, 3))).isEmpty();
            assertThat(offsets(session.fetch(readFrom(partition, 0)).getFirst()))
                    .as("after a seek")
                    .containsExactly(1L, 2L);
        }
    }

    @Test
    void aNewStartIsNewsOnceAndAForgottenPartitionIsNone() {
        Session session = open(NAMES);
        topic.append(0, batchOf("a", "b"));
        assertThat(session.fetch(readFrom(0, 3))).hasSize(1);
        topic.deleteBefore(3);
        assertThat(session.fetch().getFirst().logStartOffset()).isEqualTo(3);
        assertThat(session.fetch()).isEmpty();

        var forgotten = new ForgottenTopic().setTopic(topic.name()).setPartitions(List.of(1, 9));
        session.fetch(session.request().setForgottenTopicsData(List.of(forgotten)));
        topic.append(1, batchOf("c"));
        assertThat(session.fetch()).isEmpty();
        assertThat(offsets(session.fetch(readFrom(1, 0)).getFirst())).containsExactly(1L);
    }

    @Test
    void aLimitOfBytesServesThePartitionsInTurns() {
        Session session = open(NAMES);
        for (int i = 0; i < 8; i++) {
            topic.append(i % 4, batchOf("a".repeat(1_000)));
        }
        List<Integer> served = new ArrayList<>();
        FetchPartition[] moved = {};
        for (int i = 0; i < 4; i++) {
            List<PartitionData> news = session.fetch(session.request(moved).setMaxBytes(1));
            served.addAll(indexes(news.stream().filter(it -> !offsets(it).isEmpty()).toList()));
            moved = new FetchPartition[] {readFrom(served.getLast(), 2)};
        }
        assertThat(served).containsExactlyInAnyOrder(0, 1, 2, 3);
    }

    @Test
    void aRequestThatDoesNotFitItsSessionIsRefused() {
        Session session = open(NAMES);
        FetchRequestData next = session.request();
        assertError(
                topic.client().<FetchResponseData>call(next, NAMES).errorCode(),
                Errors.FETCH_SESSION_ID_NOT_FOUND);
        assertError(
                session.call(next.setSessionEpoch(2)).errorCode(),
                Errors.INVALID_FETCH_SESSION_EPOCH);
        assertError(
                session.client.<FetchResponseData>call(next.setSessionEpoch(1), IDS).errorCode(),
                Errors.FETCH_SESSION_TOPIC_ID_ERROR);
        assertThat(session.fetch(next)).isEmpty();

        assertThat(session.call(next.setSessionEpoch(-1)).sessionId()).isZero();
        assertError(session.call(session.request()).errorCode(), Errors.FETCH_SESSION_ID_NOT_FOUND);
    }

    @Test
    void aLostRightShowsInTheNextAnswerAndStopsAWaitingOne() {
        grant("consume");
        Session session = open(cluster.raw(1, cluster.token(topic.name(), topic.name())), IDS);
        grant("view");
        assertThat(errors(session.fetch()))
                .hasSize(4)
                .containsOnly(Errors.TOPIC_AUTHORIZATION_FAILED);
        grant("consume");
        assertThat(errors(session.fetch())).hasSize(4).containsOnly(Errors.NONE);

        session.await();
        grant("view");
        topic.append(2, batchOf("secret"));
        assertThat(errors(session.news())).containsOnly(Errors.TOPIC_AUTHORIZATION_FAILED);
        grant("consume");
        assertThat(session.fetch().stream().flatMap(it -> offsets(it).stream()))
                .containsExactly(1L);
    }

    private void grant(String right) {
        cluster.apply(
                "Role",
                topic.name(),
                "allow: [{namespace: default, %s: [%s]}]".formatted(right, topic.name()));
    }

    @Test
    void aTopicThatIsMadeAnewKeepsItsNameAndLosesItsId() {
        Session byName = open(NAMES);
        Session byId = open(IDS);
        byId.await();
        cluster.hadron()
                .admin()
                .delete(List.of(new ObjectRef("Stream", "default", topic.name())), true);
        assertThat(errors(byId.news())).isNotEmpty().doesNotContain(Errors.NONE);
        assertThat(errors(byName.fetch()))
                .hasSize(4)
                .containsOnly(Errors.UNKNOWN_TOPIC_OR_PARTITION);

        cluster.apply("Stream", topic.name(), "partitions: 4");
        until(() -> topic.produce(batchOf("new")).errorCode() == 0);
        assertThat(byName.fetch().stream().flatMap(it -> offsets(it).stream())).containsExactly(1L);
        assertThat(errors(byId.fetch())).hasSize(4).containsOnly(Errors.UNKNOWN_TOPIC_ID);
    }

    @Test
    void kafkasConsumerKeepsOneSessionWhichEndsWithItsConnection() {
        try (TestCluster own = TestCluster.start(1);
                RawTopic wide = RawTopic.create(own, "partitions: 4")) {
            try (var consumer =
                    new KafkaConsumer<>(
                            own.clientConfig(),
                            new StringDeserializer(),
                            new StringDeserializer())) {
                consumer.assign(
                        IntStream.range(0, 4)
                                .mapToObj(i -> new TopicPartition(wide.name(), i))
                                .toList());
                consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
                List<String> sent = new ArrayList<>();
                List<String> received = new ArrayList<>();
                for (int i = 0; i < 12; i++) {
                    sent.add("record " + i);
                    wide.append(i * i % 7 % 4, batchOf(sent.getLast()));
                    until(() -> {
                        consumer.poll(Duration.ofMillis(20))
                                .forEach(it -> received.add(it.value()));
                        return received.size() >= sent.size();
                    });
                }
                assertThat(received).isEqualTo(sent);
                assertThat(own.metrics(1)).doesNotContain("FETCH_SESSION");
                Session raw = new Session(own.raw(1), wide, IDS);
                raw.fetch(readFrom(0, 0));
                assertThat(sessions(own)).isEqualTo(2);
                raw.client.close();
            }
            until(() -> sessions(own) == 0);
        }
    }

    private static double sessions(TestCluster of) {
        return of.metrics(1)
                .lines()
                .filter(line -> line.startsWith("hadron_kafka_fetch_sessions"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Test
    @Tag("slow")
    void aLeaderThatLosesAnIdlePartitionEndsTheWaitAndNamesTheNextOne() {
        try (TestCluster pair = TestCluster.start(2)) {
            pair.apply("Stream", "moving", "replicas: 1");
            AtomicInteger tries = new AtomicInteger();
            List<Session> found = new ArrayList<>();
            until(() -> {
                RawClient client = pair.raw(tries.incrementAndGet() % 2 + 1);
                found.add(new Session(client, new RawTopic(client, "moving"), IDS));
                return found.getLast().fetch(readFrom(0, 0)).getFirst().errorCode() == 0;
            });
            Session session = found.getLast();
            int leader = tries.get() % 2 + 1;

            session.await();
            pair.hadron().admin().nodeMode(Integer.toString(leader), NodeMode.DRAINING);

            assertError(session.news().getFirst().errorCode(), Errors.NOT_LEADER_OR_FOLLOWER);
            until(() ->
                    session.fetch().stream()
                            .anyMatch(it -> it.currentLeader().leaderId() == 3 - leader));
        }
    }
}
