package io.hadron.operations.deadletter;

import io.hadron.client.HadronClient;
import io.hadron.client.ReadMemory;
import io.hadron.client.ReaderBuilder;
import io.hadron.operations.Deadline;
import java.time.Duration;

/** The time and the memory for one part of an operation on dead letters. */
public record Allowance(Deadline deadline, ReadMemory memory) {
    static final int READ_AHEAD_BYTES = 256 << 10;

    /** Returns the allowance of a command, which runs to its end in a process of its own. */
    public static Allowance unlimited() {
        return new Allowance(Deadline.after(Duration.ofDays(3_650)), new OwnHeap());
    }

    ReaderBuilder reader(HadronClient client, String stream) {
        // Earlier redrives, and the originals of their letters, are for one addressee.
        ReaderBuilder reader = client.reader(stream).withAddressed(true);
        return memory instanceof OwnHeap
                ? reader
                : reader.bufferBytes(READ_AHEAD_BYTES).memory(memory);
    }

    private static final class OwnHeap implements ReadMemory {
        @Override
        public int largestBatch() {
            return 1 << 30;
        }

        @Override
        public boolean tryTake(long bytes) {
            return true;
        }

        @Override
        public void give(long bytes) {}
    }
}
