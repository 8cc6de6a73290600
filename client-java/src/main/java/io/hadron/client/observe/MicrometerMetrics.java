package io.hadron.client.observe;

import io.hadron.client.Event;
import io.hadron.client.Handler;
import io.hadron.client.Interceptor;
import io.hadron.client.Outcome;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Records the publishing and consuming of a client in meters named {@code hadron.client.*}. */
public final class MicrometerMetrics implements Interceptor {
    private record PublishMeters(Timer published, Counter bytes) {}

    private final MeterRegistry registry;
    private final Map<String, PublishMeters> streams = new ConcurrentHashMap<>();

    public MicrometerMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    @Override
    public Publication publishing(String stream, Event event) {
        PublishMeters meters =
                streams.computeIfAbsent(
                        stream,
                        name ->
                                new PublishMeters(
                                        publishTimer(name, "ok"),
                                        registry.counter(
                                                "hadron.client.published.bytes", "stream", name)));
        byte[] value = event.value();
        int bytes = value == null ? 0 : value.length;
        Timer.Sample sample = Timer.start(registry);
        return new Publication(
                event,
                ReceiptCallback.of(
                        stream,
                        receipt -> {
                            sample.stop(meters.published());
                            meters.bytes().increment(bytes);
                        },
                        error -> sample.stop(publishTimer(stream, error.code().name()))));
    }

    private Timer publishTimer(String stream, String result) {
        return registry.timer("hadron.client.publish", "stream", stream, "result", result);
    }

    @Override
    public Handler handling(String stream, String group, Handler handler) {
        Function<String, Timer> timer =
                result ->
                        registry.timer(
                                "hadron.client.handle",
                                "stream",
                                stream,
                                "group",
                                group,
                                "result",
                                result);
        Map<Class<?>, Timer> timers =
                Map.of(
                        Outcome.Ack.class,
                        timer.apply("ack"),
                        Outcome.RetryLater.class,
                        timer.apply("retry"),
                        Outcome.Reject.class,
                        timer.apply("reject"));
        Timer later = timer.apply("later");
        Timer failed = timer.apply("exception");
        return delivery ->
                timed(
                        () -> handler.handle(delivery),
                        outcome ->
                                outcome instanceof Outcome.RetryLater retry && retry.isLater()
                                        ? later
                                        : timers.get(outcome.getClass()),
                        failed);
    }

    @Override
    public StageHandler working(String pipeline, String stage, StageHandler handler) {
        Function<String, Timer> timer =
                result ->
                        registry.timer(
                                "hadron.client.stage",
                                "pipeline",
                                pipeline,
                                "stage",
                                stage,
                                "result",
                                result);
        Map<Class<?>, Timer> timers =
                Map.of(
                        StageOutcome.Done.class,
                        timer.apply("done"),
                        StageOutcome.RetryLater.class,
                        timer.apply("retry"),
                        StageOutcome.Reject.class,
                        timer.apply("reject"));
        Timer later = timer.apply("later");
        Timer failed = timer.apply("exception");
        return task ->
                timed(
                        () -> handler.handle(task),
                        outcome ->
                                outcome instanceof StageOutcome.RetryLater retry && retry.isLater()
                                        ? later
                                        : timers.get(outcome.getClass()),
                        failed);
    }

    private <T> T timed(Callable<T> call, Function<T, @Nullable Timer> byOutcome, Timer failed)
            throws Exception {
        Timer.Sample sample = Timer.start(registry);
        T outcome = null;
        try {
            outcome = call.call();
            return outcome;
        } finally {
            sample.stop(
                    outcome == null
                            ? failed
                            : Objects.requireNonNullElse(byOutcome.apply(outcome), failed));
        }
    }

    @Override
    public void received(String stream, int messages) {
        registry.counter("hadron.client.received", "stream", stream).increment(messages);
    }

    @Override
    public void throttled(String quota, Duration time) {
        registry.timer("hadron.client.throttled", "quota", quota).record(time);
    }
}
