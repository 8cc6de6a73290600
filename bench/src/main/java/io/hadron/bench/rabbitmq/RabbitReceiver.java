package io.hadron.bench.rabbitmq;

import com.rabbitmq.stream.Consumer;
import com.rabbitmq.stream.ConsumerBuilder;
import com.rabbitmq.stream.Environment;
import com.rabbitmq.stream.OffsetSpecification;
import io.hadron.bench.load.Receiver;
import io.hadron.bench.load.RecordSink;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Receives the records of all streams. The client pushes them, so its threads call the sink while
 * the caller waits in {@link #poll}: a queue between them would cost RabbitMQ processor time.
 */
final class RabbitReceiver implements Receiver {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Environment environment;
    private final List<String> streams;
    private final @Nullable String group;
    private final List<Consumer> consumers = new ArrayList<>();
    private @Nullable RecordSink sink;
    private int received;
    private boolean closed;

    /**
     * A consumer with a group stores its offset every 10,000 records, which is the client's
     * default.
     */
    RabbitReceiver(Environment environment, List<String> streams, @Nullable String group) {
        this.environment = environment;
        this.streams = streams;
        this.group = group;
    }

    @Override
    public int poll(RecordSink into, Duration timeout) {
        // Subscriptions begin here, since the server sends at once and the measurement must include
        // that.
        synchronized (this) {
            sink = into;
            received = 0;
            notifyAll();
        }
        while (consumers.size() < streams.size()) {
            consumers.add(subscribe(consumers.size()));
        }
        return awaitRecords(System.nanoTime() + timeout.toNanos());
    }

    private synchronized int awaitRecords(long deadline) {
        do {
            pause();
        } while (received == 0 && System.nanoTime() - deadline < 0);
        sink = null;
        return received;
    }

    private Consumer subscribe(int partition) {
        ConsumerBuilder builder =
                environment.consumerBuilder().stream(streams.get(partition))
                        .offset(OffsetSpecification.first())
                        .messageHandler((context, message) ->
                                deliver(partition, context.offset(), message.getBodyAsBinary()));
        return (group == null ? builder : builder.name(group)).build();
    }

    private synchronized void deliver(int partition, long offset, byte[] value) {
        while (sink == null && !closed) {
            pause();
        }
        if (sink != null) {
            received++;
            sink.accept(partition, offset, ByteBuffer.wrap(value));
        }
    }

    private void pause() {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, PAUSE_NANOS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Does nothing, since RabbitMQ does not confirm a stored offset. */
    @Override
    public void settle() {}

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        consumers.forEach(Consumer::close);
    }
}
