package io.hadron.gateway.records;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.internal.ClientTools;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.operations.LazyJson;
import io.hadron.operations.data.ReceiptRow;
import io.hadron.proto.ErrorCode;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the records of a request, and keeps their results in arrays: a body may have 700,000 of
 * them.
 */
final class Receipts {
    /** Each unconfirmed record has a callback, which is larger than the smallest records. */
    private static final int MOST_UNCONFIRMED = 16_384;

    private static final int CALLBACK_BYTES = 32;

    private final String stream;
    private final int[] partitions;
    private final long[] offsets;
    private final BitSet confirmed = new BitSet();
    private final BitSet duplicates = new BitSet();
    private final Semaphore window = new Semaphore(MOST_UNCONFIRMED);
    private final AtomicInteger unfinished = new AtomicInteger(1);
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile @Nullable HadronException failure;
    private int failedNumber = Integer.MAX_VALUE;
    private boolean inDoubt;
    private int sent;

    Receipts(String stream, int count) {
        this.stream = stream;
        this.partitions = new int[count];
        this.offsets = new long[count];
    }

    static long heapBytes(int count) {
        return (long) (Integer.BYTES + Long.BYTES + 1) * count
                + (long) CALLBACK_BYTES * Math.min(count, MOST_UNCONFIRMED);
    }

    /** Sends records until one fails, and waits for the results of all that were sent. */
    void publish(Publisher publisher, Upload upload) throws InterruptedException {
        if (upload.count() == 1) {
            send(publisher, upload);
        } else {
            ClientTools.burst(publisher, () -> send(publisher, upload));
        }
        if (unfinished.decrementAndGet() > 0) {
            finished.await();
        }
    }

    private void send(Publisher publisher, Upload upload) {
        upload.forEach((number, event) -> {
            window.acquireUninterruptibly();
            unfinished.incrementAndGet();
            Result result = new Result(sent++, number);
            try {
                if (upload.count() == 1) {
                    // Unlike a flush, this lets concurrent requests share a batch.
                    Receipt receipt = publisher.publish(event);
                    result.published(receipt.partition(), receipt.offset(), receipt.duplicate());
                } else {
                    publisher.publish(event, result);
                }
            } catch (HadronException e) {
                result.failed(e);
            }
            return failure == null;
        });
    }

    private final class Result implements ReceiptCallback {
        private final int index;
        private final int number;

        Result(int index, int number) {
            this.index = index;
            this.number = number;
        }

        @Override
        public void published(int partition, long offset, boolean duplicate) {
            synchronized (Receipts.this) {
                partitions[index] = partition;
                offsets[index] = offset;
                confirmed.set(index);
                duplicates.set(index, duplicate);
            }
            finish();
        }

        @Override
        public void failed(HadronException error) {
            synchronized (Receipts.this) {
                inDoubt |= error.outcome() == HadronException.Outcome.UNKNOWN;
                if (number < failedNumber) {
                    failedNumber = number;
                    failure = error;
                }
            }
            finish();
        }

        private void finish() {
            window.release();
            if (unfinished.decrementAndGet() == 0) {
                finished.countDown();
            }
        }
    }

    /** Returns the failure of the earliest record; null = all are confirmed. */
    @Nullable HadronException failure() {
        return failure;
    }

    boolean mayHaveStored() {
        return inDoubt || !confirmed.isEmpty();
    }

    /** Returns one item for each record: its receipt, or null. */
    List<@Nullable ReceiptRow> rows() {
        return LazyJson.list(offsets.length, this::row);
    }

    private @Nullable ReceiptRow row(int i) {
        return confirmed.get(i)
                ? new ReceiptRow(stream, partitions[i], offsets[i], duplicates.get(i), null)
                : null;
    }

    /**
     * Answers with the failure and all receipts. DEFINITE would tell the caller that repeating the
     * whole request is safe.
     */
    HttpAnswer<List<ReceiptRow>> failedAnswer(Upload upload) {
        Fault fault = Objects.requireNonNull(failure).fault();
        String rest =
                inDoubt
                        ? " Records with a null receipt may be stored or not."
                        : " Records with a null receipt are not stored; send only those again.";
        // The gateway closes a publisher under a request, which the client takes for intended.
        String advice =
                fault.code() == ErrorCode.CANCELLED
                        ? "The node is stopping, or the token has ended."
                        : fault.advice();
        Fault told =
                fault.during(upload.place(failedNumber))
                        .withOutcome(
                                mayHaveStored()
                                        ? HadronException.Outcome.UNKNOWN
                                        : HadronException.Outcome.DEFINITE)
                        .withAdvice((advice + rest).strip());
        return HttpAnswer.<List<ReceiptRow>>failure(HadronException.of(told, failure), rows())
                .unbuffered();
    }
}
