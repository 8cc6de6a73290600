package io.hadron.client.internal.consume;

import io.hadron.client.ReadMemory;

/** One reader's part of a {@link ReadMemory}. Closing returns all of it. Any thread. */
final class ReadAccount {
    private final ReadMemory memory;
    private final int bufferBytes;
    private long heldBytes;
    private boolean closed;

    ReadAccount(ReadMemory memory, int bufferBytes) {
        this.memory = memory;
        this.bufferBytes = bufferBytes;
    }

    synchronized void close() {
        closed = true;
        memory.give(heldBytes);
        heldBytes = 0;
    }

    Loan loan() {
        return new Loan();
    }

    /** The memory of one push. */
    final class Loan {
        private long bytes;

        /**
         * Grows to this size. A new loan is refused while the reader holds twice its buffer, since
         * credits alone let each partition add a batch.
         */
        boolean covers(long total) {
            synchronized (ReadAccount.this) {
                if (total <= bytes) {
                    return true;
                }
                if (closed
                        || (bytes == 0 && heldBytes >= 2L * bufferBytes)
                        || !memory.tryTake(total - bytes)) {
                    return false;
                }
                heldBytes += total - bytes;
                bytes = total;
                return true;
            }
        }

        int largestBatch() {
            return memory.largestBatch();
        }

        int largestUnpacked(int packedBytes) {
            return memory.largestUnpacked(packedBytes);
        }

        void release() {
            synchronized (ReadAccount.this) {
                if (!closed) {
                    heldBytes -= bytes;
                    memory.give(bytes);
                }
                bytes = 0;
            }
        }
    }
}
