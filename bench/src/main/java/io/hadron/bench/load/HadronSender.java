package io.hadron.bench.load;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.ReceiptCallback;
import org.jspecify.annotations.Nullable;

/** Sends records with a publisher. */
final class HadronSender implements Sender {
    private final Publisher publisher;
    private final boolean keyed;
    private @Nullable Callback last;

    HadronSender(Publisher publisher, boolean keyed) {
        this.keyed = keyed;
        this.publisher = publisher;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // must be the same object, not an equal one
    public void send(byte[] value, Completion completion) {
        Callback callback = last;
        if (callback == null || callback.completion != completion) {
            callback = new Callback(completion);
            last = callback;
        }
        publisher.publish(Event.record(keyed ? Payload.key(value) : null, value), callback);
    }

    @Override
    public void flush() {
        publisher.flush();
    }

    @Override
    public void close() {
        publisher.close();
    }

    private record Callback(Completion completion) implements ReceiptCallback {
        @Override
        public void published(int partition, long offset, boolean duplicate) {
            completion.stored(partition, offset);
        }

        @Override
        public void failed(HadronException error) {
            completion.done(error);
        }
    }
}
