package io.hadron.client.observe;

import io.hadron.client.Event;
import io.hadron.client.Handler;
import io.hadron.client.Interceptor;
import io.hadron.client.Message;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.StageHandler;
import io.hadron.proto.batch.RecordHeader;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Makes a span for each published event and each call of a handler. The context travels in the
 * headers.
 */
public final class OpenTelemetryTraces implements Interceptor {
    private static final TextMapGetter<Message> HEADERS =
            new TextMapGetter<>() {
                @Override
                @SuppressWarnings("deprecation") // older versions of the API call it
                public Iterable<String> keys(Message message) {
                    return message.headers().stream().map(RecordHeader::key).toList();
                }

                @Override
                public @Nullable String get(@Nullable Message message, String name) {
                    return message == null ? null : message.header(name);
                }
            };

    private static final TextMapGetter<Event> FORWARDED =
            new TextMapGetter<>() {
                @Override
                @SuppressWarnings("deprecation") // older versions of the API call it
                public Iterable<String> keys(Event event) {
                    return event.headers().stream().map(RecordHeader::key).toList();
                }

                @Override
                public @Nullable String get(@Nullable Event event, String name) {
                    String last = null;
                    for (RecordHeader header :
                            event == null ? List.<RecordHeader>of() : event.headers()) {
                        byte[] value = header.value();
                        if (value != null && header.key().equals(name)) {
                            last = new String(value, StandardCharsets.UTF_8);
                        }
                    }
                    return last;
                }
            };

    private final Tracer tracer;
    private final TextMapPropagator propagator;

    public OpenTelemetryTraces(OpenTelemetry telemetry) {
        tracer = telemetry.getTracer("io.hadron.client");
        propagator = telemetry.getPropagators().getTextMapPropagator();
    }

    /**
     * Returns the context in which a message was published, for consumers that poll and for
     * readers.
     */
    public Context contextOf(Message message) {
        return propagator.extract(Context.root(), message, HEADERS);
    }

    @Override
    public Publication publishing(String stream, Event event) {
        // Outside of any span, a forwarded event continues the trace that it carries.
        Context parent =
                Span.current().getSpanContext().isValid()
                        ? Context.current()
                        : propagator.extract(Context.current(), event, FORWARDED);
        Span span =
                span("send", stream).setSpanKind(SpanKind.PRODUCER).setParent(parent).startSpan();
        Map<String, String> fields = new LinkedHashMap<>();
        propagator.inject(
                parent.with(span), event, (unused, name, value) -> fields.put(name, value));
        // A state that was copied along belongs to the parent that is replaced.
        Event traced =
                fields.containsKey("traceparent") ? event.withoutHeader("tracestate") : event;
        for (Map.Entry<String, String> field : fields.entrySet()) {
            traced = traced.withoutHeader(field.getKey()).header(field.getKey(), field.getValue());
        }
        return new Publication(
                traced,
                ReceiptCallback.of(
                        stream,
                        receipt -> at(span, receipt.partition(), receipt.offset()).end(),
                        error -> failed(span, error).end()));
    }

    @Override
    public Handler handling(String stream, String group, Handler handler) {
        return delivery ->
                process(
                        span("process", stream)
                                .setAttribute("messaging.consumer.group.name", group),
                        delivery,
                        () -> handler.handle(delivery));
    }

    @Override
    public StageHandler working(String pipeline, String stage, StageHandler handler) {
        return task -> {
            SpanBuilder span =
                    span("process", pipeline + "/" + stage)
                            .setAttribute("messaging.hadron.instance", task.instance())
                            .setAttribute("messaging.hadron.attempt", task.attempt());
            if (task.hasItem()) {
                span.setAttribute("messaging.hadron.index", task.index());
            }
            return process(span, task.root(), () -> handler.handle(task));
        };
    }

    private <T> T process(SpanBuilder builder, Message message, Callable<T> call) throws Exception {
        Context parent = contextOf(message);
        Span span = builder.setSpanKind(SpanKind.CONSUMER).setParent(parent).startSpan();
        try (Scope scope = parent.with(span).makeCurrent()) {
            return call.call();
        } catch (Exception | Error e) {
            failed(span, e);
            throw e;
        } finally {
            at(span, message.partition(), message.offset()).end();
        }
    }

    private SpanBuilder span(String operation, String stream) {
        return tracer.spanBuilder(operation + " " + stream)
                .setAttribute("messaging.system", "hadron")
                .setAttribute("messaging.operation.name", operation)
                .setAttribute("messaging.operation.type", operation)
                .setAttribute("messaging.destination.name", stream);
    }

    private static Span at(Span span, int partition, long offset) {
        return span.setAttribute("messaging.destination.partition.id", Integer.toString(partition))
                .setAttribute("messaging.hadron.offset", offset);
    }

    private static Span failed(Span span, Throwable error) {
        return span.recordException(error).setStatus(StatusCode.ERROR);
    }
}
