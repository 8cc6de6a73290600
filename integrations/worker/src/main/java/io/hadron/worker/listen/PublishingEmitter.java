package io.hadron.worker.listen;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.ReceiptCallback;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Fatal;
import io.hadron.worker.context.RecordSize;
import io.hadron.worker.context.Scope;
import java.time.Duration;

/**
 * Publishes to the output. It blocks while the buffer is full, memory is low, or the rate is used
 * up, and counts each record that it loses. Thread-safe.
 */
final class PublishingEmitter implements Emitter, ReceiptCallback, AutoCloseable {
    static final String DROPPED = "dropped";
    private static final int BUFFER_BYTES = 8 << 20;

    /** The sender cannot repeat a record, so it waits for the cluster however long that takes. */
    private static final Duration PATIENCE = Duration.ofDays(3_650);

    private final Scope scope;
    private final Context context;
    private final String output;
    private final Publisher publisher;
    private final Thread limits =
            Thread.ofVirtual().name("worker-listener-limit").unstarted(this::followLimit);
    private volatile int maxRecordSize;

    PublishingEmitter(Scope scope) {
        this.scope = scope;
        this.context = scope.context();
        this.output =
                scope.output()
                        .orElseThrow(() ->
                                new Fatal(
                                        "The document has no output. Name a stream in spec.output."));
        this.maxRecordSize = scope.maxRecordSize(output);
        this.publisher =
                scope.client()
                        .publisher(
                                output,
                                PublisherOptions.defaults()
                                        .withBufferBytes(BUFFER_BYTES)
                                        .withDeliveryTimeout(PATIENCE));
        limits.start();
    }

    @Override
    public void emit(Event record) {
        try {
            var _ = RecordSize.checked(record, output, maxRecordSize);
            scope.awaitMemory();
            context.permit();
            publisher.publish(record, this);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            context.count(DROPPED, 1);
        } catch (HadronException e) {
            failed(e);
        }
    }

    @Override
    public void published(int partition, long offset, boolean duplicate) {
        scope.activity().progressed(1);
    }

    @Override
    public void failed(HadronException error) {
        context.count(DROPPED, 1);
        scope.activity().mishap(error);
    }

    @Override
    public boolean full() {
        return false;
    }

    @Override
    public int maxRecordSize() {
        return maxRecordSize;
    }

    /** Has its own thread, so that the buffer still takes records while the cluster is away. */
    private void followLimit() {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                Thread.sleep(scope.timing().poll());
                maxRecordSize = scope.maxRecordSize(output);
            } catch (InterruptedException e) {
                return;
            } catch (HadronException e) {
                // The last limit stays. The publisher reports the same failure.
            }
        }
    }

    @Override
    public void close() {
        limits.interrupt();
        publisher.close();
    }
}
