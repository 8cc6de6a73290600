package io.hadron.bench.sustain;

import io.hadron.bench.load.Arrival;
import io.hadron.bench.load.LoadDriver;
import io.hadron.bench.load.Receiver;
import io.hadron.bench.load.RecordSink;
import io.hadron.bench.load.SequenceCheck;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;

/**
 * Checks a stream whose oldest records may be gone. The end offsets must add up to the acknowledged
 * records. The retained records must be there once, in order, and without a gap.
 */
final class RetainedCheck implements RecordSink {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final int EMPTY_POLLS = 20;
    private static final int ATTEMPTS = 5;

    private final long acknowledged;
    private final SequenceCheck sequences;
    private final long[] ends;
    private long gaps;

    RetainedCheck(int partitions, long acknowledged) {
        this.acknowledged = acknowledged;
        sequences = new SequenceCheck(acknowledged);
        ends = new long[partitions];
    }

    /**
     * Reads the stream, and throws if it is wrong. Reads again if retention may have overtaken the
     * reader.
     */
    static void run(LoadDriver driver, int partitions, long acknowledged, boolean bounded) {
        for (int attempt = 1; ; attempt++) {
            try (Receiver reader = driver.reader()) {
                RetainedCheck check = new RetainedCheck(partitions, acknowledged);
                check.read(reader);
                check.verify(bounded);
                return;
            } catch (RuntimeException e) {
                if (!bounded || attempt == ATTEMPTS) {
                    throw e;
                }
                System.err.println("reading the stream again after: " + e.getMessage());
            }
        }
    }

    private void read(Receiver reader) {
        for (int empty = 0; empty < (stored() < acknowledged ? EMPTY_POLLS : 1); ) {
            empty = reader.poll(this, POLL) == 0 ? empty + 1 : 0;
        }
    }

    @Override
    public void accept(int partition, long offset, ByteBuffer value) {
        if (ends[partition] != 0 && ends[partition] != offset) {
            gaps++;
        }
        ends[partition] = offset + 1;
        sequences.accept(partition, offset, value);
    }

    void verify(boolean bounded) {
        Arrival read = sequences.arrival();
        if (stored() != acknowledged
                || gaps + read.duplicates() + read.outOfOrder() + read.foreign() > 0
                || (!bounded && !read.exact())) {
            throw new IllegalStateException(
                    "%d records acknowledged, %d stored, %d gaps; read back: %s"
                            .formatted(acknowledged, stored(), gaps, read));
        }
    }

    private long stored() {
        return Arrays.stream(ends).sum();
    }
}
