package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cloudevents.CloudEvent;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.kafka.CloudEventDeserializer;
import io.cloudevents.kafka.CloudEventSerializer;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageWorker;
import io.hadron.client.admin.ObjectRef;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.RecordHeader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks events against the CloudEvents SDK for Java and its Kafka binding. */
@Tag("slow")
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
        CloudEvent output = toSdk(hadron.outputs("out").getFirst());
        assertThat(output.getId()).startsWith(id + "/charge.paid@");
        assertThat(output)
                .isEqualTo(
                        CloudEventBuilder.v1()
                                .withType("order.paid")
                                .withId(output.getId())
                                .withSource(URI.create("/default/p/charge"))
                                .withExtension("traceparent", TRACE)
                                .withExtension("hadroninstance", "default/p/" + id)
                                .withData("application/json", "{}".getBytes(StandardCharsets.UTF_8))
                                .build());
    }

    @Test
    void anySourceBecomesAUriReference() {
        Map<String, String> sources = new LinkedHashMap<>();
        sources.put("https://[::1]/a%20b?c=d#e", "https://[::1]/a%20b?c=d#e");
        sources.put("urn:shop:order", "urn:shop:order");
        sources.put("https://shop.example/my orders", "https://shop.example/my%20orders");
        sources.put("Köln", "K%C3%B6ln");
        sources.put("100% [new]", "100%25%20%5Bnew%5D");
        sources.put("my app:v2", "my%20app%3Av2");
        sources.put("//", "%2F%2F");
        sources.put("", "Order%20Service");
        try (HadronClient client =
                HadronClient.builder(hadron.url()).name("Order Service").connect()) {
            client.inTransaction(tx ->
                    sources.keySet()
                            .forEach(source ->
                                    tx.publish("in", Event.ofType("t", "{}").source(source))));
            client.topics().respond("ask", _ -> Event.ofType("t", "{}"));
            assertThat(toSdk(hadron.topics().request("ask", Event.record(null, ""))).getSource())
                    .hasToString("Order%20Service");
        }
        assertThat(hadron.outputs("in"))
                .extracting(message -> toSdk(message).getSource().toString())
                .containsExactlyElementsOf(sources.values());
    }

    @Test
    void emptyAttributesAreLeftOutOrRefused() {
        Event event = Event.ofType("t", "{}");
        hadron.publish(
                "in",
                event.subject("")
                        .contentType("")
                        .extension("dataschema", "")
                        .header("ce_tenant", (String) null));
        assertThat(hadron.outputs("in").getFirst().headers())
                .extracting(RecordHeader::key)
                .containsExactly("ce_specversion", "ce_type", "ce_id", "ce_source");
        assertFails(ErrorCode.INVALID_REQUEST, () -> hadron.publish("in", event.id("")));
        assertFails(
                ErrorCode.INVALID_REQUEST, () -> hadron.publish("in", event.header("ce_id", "")));
        assertFails(ErrorCode.INVALID_REQUEST, () -> hadron.publish("in", Event.ofType("", "{}")));
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> event.time(Instant.ofEpochSecond(TIME.toInstant().toEpochMilli())))
                .withMessageContaining("four digits");
    }

    @Test
    void aHeaderThatIsNoAttributeGetsANotice() {
        List<String> told = new CopyOnWriteArrayList<>();
        try (HadronClient client =
                HadronClient.builder(hadron.url()).onNotice(told::add).connect()) {
            client.publisher("in").publish(Event.ofType("t", "{}").header("ce_Tenant-Id", "7"));
        }
        assertThat(told).anyMatch(notice -> notice.contains("ce_Tenant-Id"));
    }

    private static Event withHeadersOf(Message message, Event event) {
        Event copy = event;
        for (RecordHeader header : message.headers()) {
            copy = copy.header(header.key(), header.value());
        }
        return copy;
    }

    @Test
    void aForwardedEventHasEachAttributeOnce() {
        hadron.publish("in", fromSdk(ORDER).header("traceparent", TRACE).header("tag", "a"));
        Message order = hadron.outputs("in").getFirst();
        for (Event event :
                List.of(
                        Event.record(null, "{}"),
                        Event.ofType("order.created", "{}"),
                        Event.ofType("order.paid", "{}"))) {
            hadron.publish(
                    "letters",
                    withHeadersOf(order, event).header("traceparent", "newer").header("tag", "b"));
        }
        List<Message> all = hadron.outputs("letters");
        for (Message message : all) {
            assertThat(message.header("traceparent")).isEqualTo("newer");
            List<String> names = message.headers().stream().map(RecordHeader::key).toList();
            assertThat(names).filteredOn("tag"::equals).hasSize(2);
            assertThat(names).filteredOn(name -> !name.equals("tag")).doesNotHaveDuplicates();
        }
        assertThat(all.subList(0, 2)).extracting(CloudEventsTest::toSdk).containsOnly(ORDER);
        assertThat(all.get(2).type()).isEqualTo("order.paid");
        assertThat(all.get(2).id()).isNotEqualTo("17");
        assertThat(all.get(2).source()).isEqualTo("test");
    }

    @Test
    void idsDifferWhenStreamAndPipelineAreCreatedAgain() {
        Event reused = Event.ofType("t", "{}");
        for (int life = 0; life < 2; life++) {
            hadron.applyYaml("{kind: Stream, metadata: {name: in}}");
            pipeline("stages: [{name: a, outputs: [{name: o, stream: out}]}]");
            try (StageWorker _ = work("a", _ -> StageOutcome.done().output("o", reused))) {
                publish("k", "v");
            }
            hadron.publish("out", reused);
            hadron.inTransaction(tx -> tx.publish("out", reused));
            hadron.admin()
                    .delete(
                            List.of(
                                    new ObjectRef("Pipeline", "default", "p"),
                                    new ObjectRef("Stream", "default", "in")),
                            true);
        }
        assertThat(hadron.outputs("out"))
                .extracting(message -> message.source() + " " + message.id())
                .hasSize(6)
                .doesNotHaveDuplicates();
    }
}
