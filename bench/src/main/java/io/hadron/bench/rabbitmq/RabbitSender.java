package io.hadron.bench.rabbitmq;

import com.rabbitmq.stream.Environment;
import com.rabbitmq.stream.Producer;
import io.hadron.bench.load.Completion;
import io.hadron.bench.load.LoadSpec;
import io.hadron.bench.load.Sender;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Sends one batch after the other to the streams in turns, as a sticky partitioner does. */
final class RabbitSender implements Sender {
    private final List<Producer> producers;
    private final int batch;
    private final int window;
    private final Semaphore room;
    private long sent;

    RabbitSender(Environment environment, List<String> streams, LoadSpec spec) {
        batch = Math.max(1, spec.batching().batchBytes() / spec.work().recordSize());
        window = Math.max(1, spec.batching().bufferBytes() / spec.work().recordSize());
        room = new Semaphore(window);
        producers =
                streams.stream()
                        .map(name ->
                                environment.producerBuilder().stream(name).batchSize(batch).build())
                        .toList();
    }

    @Override
    public void send(byte[] value, Completion completion) {
        room.acquireUninterruptibly();
        Producer producer = producers.get((int) (sent++ / batch % producers.size()));
        // The client encodes a message later, and the caller reuses the array.
        producer.send(
                producer.messageBuilder().addData(value.clone()).build(),
                status -> {
                    completion.done(
                            status.isConfirmed()
                                    ? null
                                    : new IllegalStateException(
                                            "RabbitMQ answered " + status.getCode()));
                    room.release();
                });
    }

    @Override
    public void flush() {
        room.acquireUninterruptibly(window);
        room.release(window);
    }

    @Override
    public void close() {
        producers.forEach(Producer::close);
    }
}
