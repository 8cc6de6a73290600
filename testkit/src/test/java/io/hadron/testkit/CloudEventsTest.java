package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.cloudevents.CloudEvent;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.kafka.CloudEventDeserializer;
import io.cloudevents.kafka.CloudEventSerializer;
import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Test;

/** Checks events against the CloudEvents SDK for Java and its Kafka binding. */
class CloudEventsTest extends LocalTest {
    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final OffsetDateTime TIME =
            OffsetDateTime.parse("2026-01-31T08:00:00.123456789Z");
    private static final CloudEvent ORDER =
            CloudEventBuilder.v1()
                    .withId("17")
                    .withSource(URI.create("/shop"))
                    .withType("order.created")
                    .withSubject("Köln")
                    .withTime(TIME)
                    .withDataSchema(URI.create("urn:shop:order"))
                    .withExtension("traceparent", TRACE)
                    .withData("application/json", "{}".getBytes(StandardCharsets.UTF_8))
                    .build();

    private static Event fromSdk(CloudEvent event) {
        Headers headers = new RecordHeaders();
        try (CloudEventSerializer serializer = new CloudEventSerializer()) {
            Event record = Event.record(null, serializer.serialize("in", headers, event));
            for (Header header : headers) {
                record = record.header(header.key(), header.value());
            }
            return record;
        }
    }

    private static CloudEvent toSdk(Message message) {
        Headers headers = new RecordHeaders();
        message.headers().forEach(header -> headers.add(header.key(), header.value()));
        try (CloudEventDeserializer deserializer = new CloudEventDeserializer()) {
            return deserializer.deserialize(message.stream(), headers, message.value());
        }
    }

    @Test
    void theSdkReadsAnEventOfTheClient() {
        hadron.publish(
                "in",
                Event.ofType("order.created", "{}")
                        .id(17)
                        .source("/shop")
                        .subject("Köln")
                        .time(TIME.toInstant())
                        .extension("dataschema", "urn:shop:order")
                        .extension("traceparent", TRACE));
        assertThat(toSdk(hadron.outputs("in").getFirst())).isEqualTo(ORDER);
    }

    @Test
    void theClientReadsAnEventOfTheSdk() {
        hadron.publish("in", fromSdk(ORDER));
        Message message = hadron.outputs("in").getFirst();
        assertThat(message)
                .extracting(
                        Message::type,
                        Message::id,
                        Message::source,
                        Message::subject,
                        Message::contentType,
                        Message::time)
                .containsExactly(
                        "order.created",
                        "17",
                        "/shop",
                        "Köln",
                        "application/json",
                        TIME.toInstant());
        assertThat(message.extensions())
                .isEqualTo(Map.of("traceparent", TRACE, "dataschema", "urn:shop:order"));
    }

    @Test
    void anEventPassesATopicUnchanged() {
        hadron.topics().respond("echo", request -> fromSdk(toSdk(request)));
        assertThat(toSdk(hadron.topics().request("echo", fromSdk(ORDER)))).isEqualTo(ORDER);
    }

    @Test
    void anOutputNamesItsOriginAndCarriesTheTrace() {
        pipeline(
                "triggers: ['order.>'], stages: [{name: charge, outputs: [{name: paid, stream: out}]}]");
        List<CloudEvent> roots = new CopyOnWriteArrayList<>();
        work(
                "charge",
                task -> {
                    roots.add(toSdk(task.root()));
                    return StageOutcome.done().output("paid", Event.ofType("order.paid", "{}"));
                });
        String id = "0/" + hadron.publish("in", fromSdk(ORDER)).offset();
        assertThat(roots).containsExactly(ORDER);
        assertThat(toSdk(hadron.outputs("out").getFirst()))
                .isEqualTo(
                        CloudEventBuilder.v1()
                                .withType("order.paid")
                                .withId(id + "/charge.paid")
                                .withSource(URI.create("/default/p/charge"))
                                .withExtension("traceparent", TRACE)
                                .withExtension("hadroninstance", "default/p/" + id)
                                .withData("application/json", "{}".getBytes(StandardCharsets.UTF_8))
                                .build());
    }
}
