package io.hadron.operations.data;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the records of a source, many at once, and reports the receipts in input order. Stops
 * at the first failure, but waits for the records sent before and reports them. One thread at a
 * time.
 */
public final class Publishing {
    private static final int ON_THE_WAY = 100_000;

    /** Receives the results, on the thread that publishes. */
    public interface Listener {
        /** Receives the receipt of the record at this position of the source. */
        void published(long position, Receipt receipt);

        /** The source has no more data for now, and all receipts are reported. */
        default void paused() {}
    }

    /** A read of the source; null at its end. */
    public interface Read {
        @Nullable Event next() throws IOException;
    }

    private final Listener listener;
    private final Publisher publisher;
    private final ReceiptQueue queue;
    private @Nullable OperationFailure failure;
    private long failedAt = Long.MAX_VALUE;
    private long next = 1;
    private final EventSource source;
    private final Unpublished unpublished;

    public Publishing(Publisher publisher, EventSource source, Listener listener) {
        this.publisher = publisher;
        this.source = source;
        this.listener = listener;
        this.unpublished = new Unpublished(source.unit());
        this.queue = new ReceiptQueue(publisher.stream(), ON_THE_WAY);
    }

    /**
     * Publishes until the source ends or a record fails. {@link #checkComplete} tells which.
     *
     * @param read takes the next record of the source; meanwhile another thread may call {@link
     *     #stop}
     */
    public void run(Read read) throws IOException, InterruptedException {
        send(read);
        reportAll();
    }

    /** Throws the first failure of the run, if it had one. */
    public void checkComplete() {
        if (failure != null) {
            throw withAdvice(failure);
        }
    }

    /**
     * Ends early, after the records that are sent. Returns messages that tell where to continue.
     */
    public List<String> stop() throws InterruptedException {
        drain(true);
        String rest = "Stopped: " + unpublished.advice(next) + ".";
        return failure == null ? List.of(rest) : List.of(failure.text(), rest);
    }

    private void send(Read read) throws IOException, InterruptedException {
        try {
            for (Event event = read.next(); event != null; event = read.next()) {
                next = source.position() + 1;
                if (!publish(event, source.position())) {
                    return;
                }
                drain(!source.hasBuffered());
                if (failure != null) {
                    return;
                }
            }
        } catch (OperationFailure badInput) {
            // A record before the bad line may still fail, and would then be reported instead.
            next = source.position();
            failure = badInput;
            failedAt = next;
        }
    }

    private boolean publish(Event event, long position) throws InterruptedException {
        while (queue.isFull()) {
            report(queue.take());
        }
        ReceiptQueue.Slot slot = queue.add(position);
        try {
            publisher.publish(event, slot);
            return true;
        } catch (HadronException refused) {
            slot.failed(refused);
            return false;
        }
    }

    /**
     * Reports finished records.
     *
     * @param isPause whether the source has no more data right now. Then send and report
     *     everything, since a person may be typing and waiting for the receipt.
     */
    private void drain(boolean isPause) throws InterruptedException {
        if (isPause) {
            reportAll();
            listener.paused();
            return;
        }
        for (ReceiptQueue.Slot slot = queue.poll(); slot != null; slot = queue.poll()) {
            report(slot);
        }
    }

    private void reportAll() throws InterruptedException {
        publisher.flush();
        while (!queue.isEmpty()) {
            report(queue.take());
        }
    }

    private void report(ReceiptQueue.Slot slot) {
        Receipt receipt = slot.receipt();
        HadronException error = slot.failure();
        if (receipt != null) {
            listener.published(slot.number(), receipt);
        } else if (error != null) {
            fail(slot.number(), error);
        }
    }

    private void fail(long position, HadronException error) {
        unpublished.add(position);
        if (position < failedAt) {
            boolean unknown = error.outcome() == HadronException.Outcome.UNKNOWN;
            failedAt = position;
            failure =
                    new OperationFailure(
                            FailureKind.of(error),
                            source.record(position)
                                    + (unknown
                                            ? " may or may not be published: "
                                            : " was not published: ")
                                    + error.fault().message()
                                    + " ["
                                    + error.code()
                                    + "]",
                            error.advice(),
                            error);
        }
    }

    /** Adds where to continue, so that users neither publish records twice nor skip any. */
    private OperationFailure withAdvice(OperationFailure first) {
        return new OperationFailure(
                first.kind(),
                first.text(),
                (first.advice() + " (" + unpublished.advice(next) + ")").strip(),
                first);
    }
}
