package io.hadron.cli.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Progress;
import io.hadron.cli.output.RowStream;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.LastStep;
import io.hadron.cli.session.Session;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the records of a source, many at once, and prints the receipts in input order. Stops at
 * the first failure, but waits for the records sent before and reports them.
 */
final class Publishing {
    private static final int ON_THE_WAY = 100_000;

    private final Session session;
    private final Publisher publisher;
    private final boolean quiet;
    private final Progress progress;
    private final ReceiptQueue queue;
    private final RowStream receipts;
    private long published;
    private long consumed;
    private @Nullable OperationFailure failure;
    private long failedAt = Long.MAX_VALUE;
    private long next = 1;
    private final Duplicates duplicates;
    private final EventSource source;
    private final Unpublished unpublished;

    Publishing(
            Session session,
            Publisher publisher,
            EventSource source,
            boolean quiet,
            long totalBytes,
            Duplicates duplicates) {
        this.duplicates = duplicates;
        this.session = session;
        this.publisher = publisher;
        this.source = source;
        this.unpublished = new Unpublished(source.unit());
        this.quiet = quiet;
        boolean bar =
                totalBytes > 0
                        && session.env().terminals().err()
                        && (quiet || !session.env().terminals().out());
        this.progress = new Progress(session.env().err(), bar, "publishing", totalBytes);
        this.queue = new ReceiptQueue(publisher.stream(), ON_THE_WAY);
        this.receipts = session.output().stream(Publishing::line);
    }

    int run() throws IOException, InterruptedException {
        long start = System.nanoTime();
        try (progress;
                LastStep last = new LastStep(this::stop, session::say)) {
            send(last);
            publisher.flush();
            while (!queue.isEmpty()) {
                report(queue.take());
            }
        }
        if (!quiet) {
            receipts.close();
        }
        if (failure != null) {
            throw withAdvice(failure);
        }
        if (quiet) {
            summary(session, publisher.stream(), published, (System.nanoTime() - start) / 1e9);
        }
        return ExitCode.OK;
    }

    private void stop() throws InterruptedException {
        drain(true);
        progress.close();
        if (!quiet) {
            receipts.close();
        }
        if (failure != null) {
            session.say(failure.text());
        }
        session.say("Stopped: " + unpublished.advice(next) + ".");
    }

    private void send(LastStep last) throws IOException, InterruptedException {
        try {
            for (Event event = last.outside(source::next);
                    event != null;
                    event = last.outside(source::next)) {
                consumed = source.consumed();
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
            publisher.flush();
            while (!queue.isEmpty()) {
                report(queue.take());
            }
            receipts.flush();
            return;
        }
        for (ReceiptQueue.Slot slot = queue.poll(); slot != null; slot = queue.poll()) {
            report(slot);
        }
    }

    private void report(ReceiptQueue.Slot slot) {
        Receipt receipt = slot.receipt();
        HadronException error = slot.failure();
        if (receipt != null) {
            published++;
            duplicates.count(receipt);
            progress.at(consumed, Figures.count(published) + " records");
            if (!quiet) {
                receipts.write(json(receipt));
            }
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

    static void summary(Session session, String stream, long published, double seconds) {
        session.output()
                .object(
                        Json.object()
                                .put("stream", stream)
                                .put("published", published)
                                .put("seconds", Math.round(seconds * 1000) / 1000.0),
                        node ->
                                String.format(
                                        Locale.ROOT,
                                        "%,d records published to %s in %.1f s (%,.0f/s)%n",
                                        published,
                                        stream,
                                        seconds,
                                        published / Math.max(seconds, 0.001)));
    }

    static ObjectNode json(Receipt receipt) {
        return Json.object()
                .put("stream", receipt.stream())
                .put("partition", receipt.partition())
                .put("offset", receipt.offset())
                .put("duplicate", receipt.duplicate());
    }

    static String line(ObjectNode receipt) {
        return receipt.path("stream").asText()
                + "/"
                + receipt.path("partition").asText()
                + "/"
                + receipt.path("offset").asText()
                + (receipt.path("duplicate").asBoolean() ? " (was there already)" : "");
    }
}
