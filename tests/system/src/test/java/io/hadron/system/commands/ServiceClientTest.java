package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.hadron.cli.CliRun;
import io.hadron.client.Codec;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Interceptor;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.StageOutcome;
import io.hadron.client.Subscription;
import io.hadron.client.Transaction;
import io.hadron.client.TypedPublisher;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.StreamOptions;
import io.hadron.client.observe.MicrometerMetrics;
import io.hadron.client.observe.OpenTelemetryTraces;
import io.hadron.server.fixture.InProcessNode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client as a service uses it. This module has a real node, Jackson and Micrometer. */
@Tag("e2e")
@Timeout(120)
class ServiceClientTest {
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";

    private static final TestNode NODE = TestNode.shared();

    record Order(String customer, long cents) {}

    private final String stream = NODE.namespace() + "/orders";
    private final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();

    private Outcome note(Object found) {
        seen.add(found);
        return Outcome.ack();
    }

    @Test
    void typedValuesArriveAndOthersAreReported() throws InterruptedException {
        try (HadronClient hadron = NODE.client()) {
            assertThat(
                            hadron.admin()
                                    .createStream(
                                            stream,
                                            StreamOptions.defaults()
                                                    .withPartitions(3)
                                                    .withRetentionBytes(1L << 30)
                                                    .withMaxRecordBytes(5_000)))
                    .isTrue();
            assertThat(
                            hadron.admin()
                                    .createStream(
                                            stream, StreamOptions.defaults().withPartitions(4)))
                    .isFalse();
            TypedPublisher<Order> orders = hadron.publisher(stream, Codec.json(Order.class));
            assertThat(orders.untyped().partitions()).isEqualTo(3);
            hadron.subscription(stream, Codec.json(Order.class))
                    .group("billing")
                    .createGroup()
                    .onError((_, error) -> seen.add(error))
                    .handle((order, _) -> note(order));

            orders.publish("c7", new Order("c7", 1200));
            assertThat(seen.take()).isEqualTo(new Order("c7", 1200));
            orders.untyped()
                    .publish(
                            Event.record("c8", "{\"customer\":\"c8\",\"cents\":1,\"newer\":true}"));
            assertThat(seen.take()).isEqualTo(new Order("c8", 1));
            orders.untyped().publish(Event.record("c9", "no JSON"));
            assertThat(seen.take()).isInstanceOf(IllegalArgumentException.class);
        }
    }

    private static OpenTelemetrySdk telemetry(InMemorySpanExporter spans) {
        return OpenTelemetrySdk.builder()
                .setTracerProvider(
                        SdkTracerProvider.builder()
                                .addSpanProcessor(SimpleSpanProcessor.create(spans))
                                .build())
                .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
                .build();
    }

    @Test
    void aStageContinuesTheTraceOfItsEvent() throws InterruptedException {
        var spans = InMemorySpanExporter.create();
        try (HadronClient hadron =
                HadronClient.builder(NODE.url())
                        .intercept(new OpenTelemetryTraces(telemetry(spans)))
                        .connect()) {
            hadron.admin().createStream(stream);
            String namespace = stream.substring(0, stream.indexOf('/'));
            String pipeline =
                    "{kind: Pipeline, metadata: {namespace: %s, name: traced}, spec: {input: orders, stages: [{name: a}]}}"
                            .formatted(namespace);
            hadron.admin().apply(ChangeSet.of("traced", pipeline));
            hadron.publisher(stream)
                    .publish(
                            Event.record("k", "v")
                                    .header("traceparent", "00-" + TRACE + "-b7ad6b7169203331-01"));
            hadron.stage(namespace + "/traced", "a")
                    .handle(_ -> {
                        seen.add(Span.current().getSpanContext().getTraceId());
                        return StageOutcome.done();
                    });
            assertThat(seen.take()).isEqualTo(TRACE);
        }
        assertThat(spans.getFinishedSpanItems())
                .extracting(SpanData::getName)
                .anyMatch(name -> name.matches("process .+/traced/a"));
    }

    @Test
    void interceptorsAddHeadersMetricsAndTraces() throws InterruptedException {
        var meters = new SimpleMeterRegistry();
        var spans = InMemorySpanExporter.create();
        try (HadronClient hadron =
                HadronClient.builder(NODE.url())
                        .intercept(Interceptor.onPublish(event -> event.header("tenant", "north")))
                        .intercept(new MicrometerMetrics(meters))
                        .intercept(new OpenTelemetryTraces(telemetry(spans)))
                        .connect()) {
            hadron.admin().createStream(stream);
            hadron.publisher(stream)
                    .publish(
                            Event.record("k", "forwarded")
                                    .header("traceparent", "00-" + TRACE + "-b7ad6b7169203331-01"));
            hadron.inTransaction(tx -> tx.publish(stream, Event.record("k", "committed")));
            try (Transaction tx = hadron.begin()) {
                tx.publish(stream, Event.record("k", "dropped"));
            }
            assertThat(hadron.publisher(stream).publishAsync(Event.record(null, new byte[2 << 20])))
                    .isCompletedExceptionally();
            hadron.subscription(stream)
                    .group("billing")
                    .createGroup()
                    .handle(message ->
                            note(
                                    message.headers().stream().map(header -> header.key()).toList()
                                            + message.header("tenant")));
            assertThat(List.of(seen.take(), seen.take()))
                    .containsOnly("[tenant, traceparent]north");
        }
        assertThat(meters.get("hadron.client.publish").timers())
                .extracting(timer -> timer.getId().getTag("result") + " " + timer.count())
                .containsOnly("ok 2", "ROLLED_BACK 1", "RECORD_TOO_LARGE 1");
        assertThat(meters.get("hadron.client.handle").tag("result", "ack").timer().count())
                .isEqualTo(2);
        assertThat(meters.get("hadron.client.received").counter().count()).isEqualTo(2);
        List<SpanData> all = spans.getFinishedSpanItems();
        assertThat(all).filteredOn(span -> span.getTraceId().equals(TRACE)).hasSize(2);
        assertThat(all)
                .hasSize(6)
                .filteredOn(span -> span.getName().startsWith("process"))
                .extracting(SpanData::getParentSpanId)
                .hasSize(2)
                .isSubsetOf(all.stream().map(SpanData::getSpanId).toList());
    }

    @Test
    @SuppressWarnings("deprecation")
    void aKeyInThePlaceOfTheTypeGetsOneNotice() {
        try (HadronClient hadron = HadronClient.builder(NODE.url()).onNotice(seen::add).connect()) {
            hadron.admin().createStream(stream);
            Publisher orders = hadron.publisher(stream);
            orders.publish(Event.of("order.created", "{}"));
            orders.publish(Event.of("customer-7", "hello"));
            orders.publish(Event.of("customer-8", "hello"));
        }
        assertThat(seen)
                .map(Object::toString)
                .filteredOn(notice -> notice.contains("Event.record"))
                .singleElement()
                .asString()
                .contains("customer-7");
    }

    @Test
    @Tag("slow")
    void aLazyServiceStartsWhileTheBrokerIsAway() throws Exception {
        try (InProcessNode node = new InProcessNode()) {
            assertThat(CliRun.at(node.url()).run("stream", "create", "orders").code()).isZero();
            node.stop();
            try (HadronClient hadron =
                    HadronClient.builder(node.url())
                            .lazy(true)
                            .requestTimeout(Duration.ofSeconds(1))
                            .connect()) {
                Publisher orders = hadron.publisher("orders");
                hadron.subscription("orders")
                        .group("billing")
                        .createGroup()
                        .handle(message -> note(message.valueText()));
                Subscription wrong =
                        hadron.subscription("missing").group("other").handle(this::note);
                assertThat(
                                catchThrowableOfType(HadronException.class, orders::partitions)
                                        .outcome())
                        .isEqualTo(HadronException.Outcome.DEFINITE);

                node.restart();
                await().atMost(Duration.ofMinutes(1))
                        .ignoreExceptions()
                        .until(() -> orders.partitions() == 1);
                orders.publish(Event.record("k", "late"));
                assertThat(seen.take()).isEqualTo("late");
                assertThatThrownBy(wrong::await).isInstanceOf(HadronException.NotFound.class);
            }
        }
    }
}
