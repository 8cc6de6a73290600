package io.hadron.cli.data;

import io.hadron.cli.output.RowPrinter;
import io.hadron.cli.session.Session;
import io.hadron.cli.session.StandardOutput;
import io.hadron.cli.session.StopSignal;
import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.DeliveryBatch;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.operations.data.RecordPreview;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Prints records as they arrive. Acks a delivery when its line has left this process, or, if the
 * output is a pipe, when the other program has read the line.
 */
final class Printing {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration NO_WAIT = Duration.ZERO;

    private final Session session;
    private final StopSignal stop;
    private final RecordForm form;
    private final RowPrinter<RecordPreview> rows;
    private final long count;
    private boolean timedOut;

    /**
     * Creates a printer.
     *
     * @param count number of records after which to end
     */
    Printing(
            Session session,
            StopSignal stop,
            RecordForm form,
            RowPrinter<RecordPreview> rows,
            long count) {
        this.session = session;
        this.stop = stop;
        this.form = form;
        this.count = count;
        this.rows = rows;
    }

    /** Tells whether the printing has ended because no record came for --timeout. */
    boolean timedOut() {
        return timedOut;
    }

    long written() {
        return rows.written();
    }

    /**
     * Prints records without a consumer group. Returns how many records are missing to {@code
     * count}.
     */
    long read(Reader reader, boolean toEnd, String greeting) {
        try (reader;
                rows) {
            session.say(greeting);
            Quiet quiet = new Quiet();
            while (rows.written() < count && !stop.stopped() && !quiet.isOver()) {
                Message message = reader.poll(POLL);
                if (message == null && toEnd && reader.caughtUp()) {
                    break;
                }
                while (message != null) {
                    quiet.heard();
                    form.write(rows, message);
                    message = rows.written() < count ? reader.poll(NO_WAIT) : null;
                }
                rows.flush();
            }
        }
        return count - rows.written();
    }

    /**
     * Prints records as a member of a consumer group. Returns how many records are missing to
     * {@code count}.
     */
    long consume(Consumer consumer, int batch, BooleanSupplier finished, String greeting) {
        CompletableFuture<Void> acks = CompletableFuture.completedFuture(null);
        try (consumer;
                rows) {
            session.say(greeting);
            Quiet quiet = new Quiet();
            if (session.env().out() instanceof StandardOutput out && out.isWatchedPipe()) {
                consumeOneByOne(consumer, out, quiet, finished);
                // If the reading program has ended, it needs no more records.
                return out.isAbandoned() ? 0 : count - rows.written();
            }
            while (rows.written() < count && !stop.stopped() && !quiet.isOver()) {
                int most = (int) Math.min(batch, count - rows.written());
                DeliveryBatch deliveries = consumer.pollBatch(most, POLL);
                if (!deliveries.isEmpty()) {
                    quiet.heard();
                    for (Delivery delivery : deliveries) {
                        form.write(rows, delivery);
                    }
                    rows.flush();
                    acks = deliveries.ackAllAsync();
                } else if (finished.getAsBoolean()) {
                    break;
                }
            }
            // The acks of a channel are confirmed in order, so waiting for the last one is enough.
            acks.join();
        }
        return count - rows.written();
    }

    /**
     * Prints one record at a time, for pipes like {@code | head -n 1}: the other program may end
     * after any line, and the records that it has not read must stay with the group.
     */
    private void consumeOneByOne(
            Consumer consumer, StandardOutput out, Quiet quiet, BooleanSupplier finished) {
        CompletableFuture<Void> acks = CompletableFuture.completedFuture(null);
        while (rows.written() < count && !stop.stopped() && !quiet.isOver() && !out.isAbandoned()) {
            Delivery delivery = consumer.poll(POLL);
            if (delivery != null) {
                quiet.heard();
                // In a JSON array the last line ends only now, and its reader may end with it.
                rows.separate();
                rows.flush();
                if (!out.awaitRead() && out.isAbandoned()) {
                    break;
                }
                form.write(rows, delivery);
                rows.flush();
                if (!out.awaitRead()) {
                    break;
                }
                acks = delivery.ackAsync();
            } else if (finished.getAsBoolean()) {
                break;
            }
        }
        acks.join();
    }

    /** Ends the command when no record has come for the duration of --timeout. */
    private final class Quiet {
        private long heardNanos = System.nanoTime();

        void heard() {
            heardNanos = System.nanoTime();
        }

        boolean isOver() {
            timedOut =
                    session.options().timeout() != null
                            && System.nanoTime() - heardNanos > session.timeout().toNanos();
            return timedOut;
        }
    }
}
