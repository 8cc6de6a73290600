package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.until;
import static io.hadron.kafka.records.Batches.batchOf;
import static io.hadron.kafka.records.Batches.next;
import static io.hadron.kafka.records.Batches.offsets;
import static io.hadron.kafka.records.RawTopic.LATEST;
import static io.hadron.kafka.records.RawTopic.readFrom;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.StageOutcome;
import io.hadron.client.internal.ClientTools;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.RedriveAddress;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kafka's consumers skip the records that are for one group or pipeline, and reach the end. */
class AddressedFetchTest {
    private final TestCluster cluster = TestCluster.single();
    private final RawTopic topic = RawTopic.create(cluster, "offsets: dense");

    @AfterEach
    void close() {
        topic.close();
    }

    private Event redriven(String value) {
        String address =
                RedriveAddress.of("default/" + topic.name(), "Group/g", null, UTF_8.encode(value));
        return Event.record(null, value).header(RedriveAddress.HEADER, address);
    }

    /** Fetches as a consumer does, until its position is the end. */
    private List<Long> consumed() {
        List<Long> seen = new ArrayList<>();
        long end = topic.list(LATEST).offset();
        for (long position = 0; position < end; ) {
            long from = position;
            PartitionData answer = topic.fetch(from);
            offsets(answer).stream().filter(offset -> offset >= from).forEach(seen::add);
            position = next(answer);
            assertThat(position).isGreaterThan(from);
        }
        return seen;
    }

    @Test
    void aCallAndItsAnswerStayBetweenTheirPipelines() {
        String child = topic.name() + "-child";
        String input = "input: " + topic.name() + ", start: first, ";
        cluster.apply("Pipeline", child, input + "triggers: [never], stages: [{name: a}]");
        cluster.apply(
                "Pipeline",
                topic.name(),
                input + "triggers: [order], stages: [{name: pay, call: " + child + "}]");
        try (var _ = cluster.hadron().stage(child, "a").handle(_ -> StageOutcome.done());
                Publisher publisher = cluster.hadron().publisher(topic.name())) {
            publisher.publish(Event.ofType("order", "{}").key("k"));
            until(() -> topic.list(LATEST).offset() == 3);
        }

        FetchRequestData request = topic.fetching(readFrom(0, 0));
        request.topics().getFirst().setTopicId(topic.id());
        for (int version = 4; version <= 16; version++) {
            topic.client().send(request.setIsolationLevel((byte) (version % 2)), version);
            PartitionData answer = topic.fetched().getFirst();
            assertThat(offsets(answer)).containsExactly(0L);
        }
        assertThat(consumed()).containsExactly(0L);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "LZ4"})
    void aMixedBatchKeepsItsOtherRecords(Compression compression) {
        PublisherOptions options = PublisherOptions.defaults().withCompression(compression);
        List<Event> events =
                List.of(
                        redriven("a"),
                        Event.record(null, "b"),
                        redriven("c"),
                        Event.record(null, "d"),
                        redriven("e"));
        try (Publisher publisher = cluster.hadron().publisher(topic.name(), options)) {
            ClientTools.burst(
                    publisher,
                    () ->
                            events.forEach(event -> {
                                var _ = publisher.publishAsync(event);
                            }));
            publisher.flush();
        }
        assertThat(consumed()).containsExactly(1L, 3L);
    }

    @Test
    void aLongRunIsPassedInSeveralFetches() {
        Event large = redriven("x".repeat(400_000));
        PublisherOptions plain = PublisherOptions.defaults().withCompression(Compression.NONE);
        try (Publisher publisher = cluster.hadron().publisher(topic.name(), plain)) {
            for (int i = 0; i < 8; i++) {
                publisher.publish(large);
            }
        }
        long last = topic.append(0, batchOf("for all"));

        assertThat(next(topic.fetch(0))).isBetween(1L, last);
        assertThat(consumed()).containsExactly(last);
    }
}
