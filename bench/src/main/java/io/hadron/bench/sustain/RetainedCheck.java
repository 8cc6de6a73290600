package io.hadron.bench.sustain;

import io.hadron.bench.load.Arrival;
import io.hadron.bench.load.Receiver;
import io.hadron.bench.load.RecordSink;
import io.hadron.bench.load.SequenceCheck;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Checks a stream whose oldest records may be gone. Each record must have been acknowledged with an
 * offset of its own. The retained records must be at exactly those offsets, once and in order.
 *
 * @param retained the least number of records that retention leaves in a partition
 */
record RetainedCheck(long sent, Offsets acknowledged, long retained) {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final int EMPTY_POLLS = 20;
    private static final int ATTEMPTS = 5;

    /**
     * Reads the stream, and throws if it is wrong. Reads again if retention may have overtaken the
     * reader.
     */
    void run(Supplier<Receiver> readers) {
        if (acknowledged.count() != sent) {
            throw new IllegalStateException(
                    sent
                            + " records were sent, but their acks name "
                            + acknowledged.count()
                            + " offsets");
        }
        for (int attempt = 1; ; attempt++) {
            try (Receiver reader = readers.get()) {
                read(reader);
                return;
            } catch (RuntimeException e) {
                if (retained >= sent || attempt == ATTEMPTS) {
                    throw e;
                }
                System.err.println("reading the stream again after: " + e.getMessage());
            }
        }
    }

    private void read(Receiver reader) {
        List<Integer> ends = acknowledged.ends();
        Offsets read = new Offsets(ends.size());
        SequenceCheck sequences = new SequenceCheck(sent);
        RecordSink sink =
                (partition, offset, value) -> {
                    read.add(partition, offset);
                    sequences.accept(partition, offset, value);
                };
        for (int empty = 0; empty < (read.ends().equals(ends) ? 1 : EMPTY_POLLS); ) {
            empty = reader.poll(sink, POLL) == 0 ? empty + 1 : 0;
        }
        read.requireTailOf(acknowledged, retained);
        Arrival arrival = sequences.arrival();
        if (arrival.duplicates() + arrival.outOfOrder() + arrival.foreign() > 0) {
            throw new IllegalStateException("read back: " + arrival);
        }
    }
}
