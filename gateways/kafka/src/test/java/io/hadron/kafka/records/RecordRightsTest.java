package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.until;
import static io.hadron.kafka.records.Batches.batchOf;
import static io.hadron.kafka.records.Batches.batches;
import static io.hadron.kafka.records.Batches.offsets;
import static io.hadron.kafka.records.RawTopic.FETCH;
import static io.hadron.kafka.records.RawTopic.LATEST;
import static io.hadron.kafka.records.RawTopic.PRODUCE;
import static io.hadron.kafka.records.RawTopic.assertError;
import static io.hadron.kafka.records.RawTopic.readFrom;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.TestCluster;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RecordRightsTest {
    private final TestCluster cluster = TestCluster.secured();
    private final RawTopic topic = RawTopic.create(cluster, "");

    @AfterEach
    void close() {
        topic.close();
    }

    private static final short FORBIDDEN = Errors.TOPIC_AUTHORIZATION_FAILED.code();

    private String role(String right, String more) {
        cluster.apply(
                "{kind: Role, metadata: {name: %s}, spec: {allow: [{namespace: default, %s: [%s]}]%s}}"
                        .formatted(topic.name(), right, topic.name(), more));
        return topic.name();
    }

    private RawTopic as(String role) {
        return new RawTopic(cluster.raw(1, cluster.token(role, role)), topic.name());
    }

    @Test
    void eachRequestNeedsItsRightAndARefusalHidesWhetherTheTopicExists() {
        try (RawTopic writer = as(role("publish", ""))) {
            writer.append(0, batchOf("a"));
            assertThat(writer.list(LATEST).offset()).isEqualTo(2);
            assertThat(List.of(writer.fetch(0).errorCode(), writer.deleteBefore(-1).errorCode()))
                    .containsOnly(FORBIDDEN);
            assertError(
                    writer.produce(
                                    writer.producing(0, batchOf("b")).setTransactionalId("other"),
                                    PRODUCE)
                            .errorCode(),
                    Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
            for (String name : List.of(cluster.newTopic(1), "never-created")) {
                RawTopic other = new RawTopic(writer.client(), name);
                assertThat(
                                List.of(
                                        other.produce(batchOf("a")).errorCode(),
                                        other.fetch(0).errorCode(),
                                        other.list(LATEST).errorCode(),
                                        other.endOf(1).errorCode(),
                                        other.deleteBefore(0).errorCode()))
                        .containsOnly(FORBIDDEN);
            }
            role("manage", "");
            assertThat(writer.deleteBefore(-1).lowWatermark()).isEqualTo(2);
        }
    }

    @Test
    void aWaitingFetchGetsNothingAfterItHasLostItsRight() {
        try (RawTopic reader = as(role("consume", ""))) {
            assertThat(batches(reader.fetch(0))).isEmpty();
            assertThat(reader.produce(batchOf("a")).errorCode()).isEqualTo(FORBIDDEN);
            reader.client().send(reader.fetching(readFrom(0, 0)).setMaxWaitMs(60_000), FETCH);
            role("view", "");
            topic.append(0, batchOf("secret"));

            PartitionData answer = reader.fetched().getFirst();
            assertThat(answer.errorCode()).isEqualTo(FORBIDDEN);
            assertThat(answer.records().sizeInBytes()).isZero();
        }
    }

    @Test
    void aQuotaDelaysAProduceAndShortensAFetch() {
        try (RawTopic limited = as(role("publish", ", quota: {publish: 100KB}"))) {
            List<String> before = delays();
            limited.append(0, batchOf("a".repeat(120_000)));
            until(() -> !delays().equals(before));

            topic.append(0, batchOf("b"));
            role("consume", ", quota: {consume: 100KB}");
            until(() -> offsets(limited.fetch(0)).equals(List.of(1L)));
        }
    }

    private List<String> delays() {
        return cluster.metrics(1)
                .lines()
                .filter(line -> line.startsWith("hadron_quota") && line.contains("publish"))
                .toList();
    }
}
