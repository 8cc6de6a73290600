package io.hadron.server.system;

import io.hadron.core.model.JsonText;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.metrics.NodeFigures;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a sample to {@code _hadron/metrics} every ten seconds. While the stream takes none, no
 * samples pile up: the next one covers a longer interval.
 */
final class MetricsWriter implements WriterLoop.Round {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsWriter.class);
    private static final long PERIOD_MS = 10_000;
    private static final long HURRIED_PERIOD_MS = 2_000;
    private static final long HURRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final MetricsSampler sampler = new MetricsSampler();
    private final Supplier<NodeFigures> figures;
    private final NodeProducer producer;
    private final RecordSource source;
    private final InstantSource time;
    private final LongSupplier nanoTime;
    private long sampledNanos;
    private long samples;
    private volatile long hurriedUntilNanos;
    private @Nullable SystemRecord unwritten;

    MetricsWriter(
            Supplier<NodeFigures> figures,
            NodeProducer producer,
            RecordSource source,
            InstantSource time,
            LongSupplier nanoTime) {
        this.figures = figures;
        this.producer = producer;
        this.source = source;
        this.time = time;
        this.nanoTime = nanoTime;
        this.sampledNanos = nanoTime.getAsLong();
        this.hurriedUntilNanos = sampledNanos;
    }

    /** Shortens the period for the next seconds. Any thread. */
    void hurry() {
        hurriedUntilNanos = nanoTime.getAsLong() + HURRY_NANOS;
    }

    private long periodMs() {
        return hurriedUntilNanos - nanoTime.getAsLong() > 0 ? HURRIED_PERIOD_MS : PERIOD_MS;
    }

    @Override
    public long run() throws RequestFailure, InterruptedException {
        long intervalMs = sinceSampleMs();
        if (unwritten == null && (samples == 0 || intervalMs >= periodMs())) {
            long timeMs = time.millis();
            JsonText data = sampler.sample(figures.get(), timeMs, Math.max(1, intervalMs));
            sampledNanos += TimeUnit.MILLISECONDS.toNanos(intervalMs);
            unwritten =
                    source.record(
                            "metrics",
                            source.process() + "-m" + ++samples,
                            timeMs,
                            data.toString());
        }
        if (unwritten != null && !producer.send(List.of(unwritten))) {
            LOG.warn("a sample does not fit into _hadron/metrics; raise limits.maxBatch");
        }
        unwritten = null;
        return periodMs() - sinceSampleMs();
    }

    private long sinceSampleMs() {
        return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - sampledNanos);
    }
}
