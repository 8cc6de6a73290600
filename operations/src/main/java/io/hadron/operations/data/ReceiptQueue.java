package io.hadron.operations.data;

import io.hadron.client.HadronException;
import io.hadron.client.Receipt;
import io.hadron.client.ReceiptCallback;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Returns the results of published records in input order. One thread adds and takes; the client's
 * threads deliver the results.
 */
final class ReceiptQueue {
    private final String stream;
    private final int capacity;
    private final Deque<Slot> slots = new ArrayDeque<>();

    /**
     * Creates a queue.
     *
     * @param capacity largest number of records without a result
     */
    ReceiptQueue(String stream, int capacity) {
        this.stream = stream;
        this.capacity = capacity;
    }

    /** The result of one record. */
    final class Slot implements ReceiptCallback {
        private final long number;
        private @Nullable Receipt receipt;
        private @Nullable HadronException failure;

        private Slot(long number) {
            this.number = number;
        }

        @Override
        public void published(int partition, long offset, boolean duplicate) {
            settle(new Receipt(stream, partition, offset, duplicate), null);
        }

        @Override
        public void failed(HadronException error) {
            settle(null, error);
        }

        private void settle(@Nullable Receipt received, @Nullable HadronException error) {
            synchronized (slots) {
                receipt = received;
                failure = error;
                slots.notifyAll();
            }
        }

        private boolean isSettled() {
            return receipt != null || failure != null;
        }

        /** Returns the position of the record in the input, from 1. */
        long number() {
            return number;
        }

        @Nullable Receipt receipt() {
            return receipt;
        }

        @Nullable HadronException failure() {
            return failure;
        }
    }

    Slot add(long number) {
        synchronized (slots) {
            Slot slot = new Slot(number);
            slots.add(slot);
            return slot;
        }
    }

    boolean isFull() {
        synchronized (slots) {
            return slots.size() >= capacity;
        }
    }

    boolean isEmpty() {
        synchronized (slots) {
            return slots.isEmpty();
        }
    }

    /** Returns the oldest record if it has a result, else null. */
    @Nullable Slot poll() {
        synchronized (slots) {
            Slot head = slots.peek();
            return head == null || !head.isSettled() ? null : slots.remove();
        }
    }

    /** Waits until the oldest record has a result, and returns it. The queue must not be empty. */
    Slot take() throws InterruptedException {
        synchronized (slots) {
            while (!slots.element().isSettled()) {
                slots.wait();
            }
            return slots.remove();
        }
    }
}
