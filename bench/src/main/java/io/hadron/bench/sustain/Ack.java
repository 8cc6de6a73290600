package io.hadron.bench.sustain;

import io.hadron.bench.load.Completion;
import org.jspecify.annotations.Nullable;

/**
 * Notes the ack of a record.
 *
 * @param sentNanos as {@link System#nanoTime}; 0 = the record is not timed
 */
record Ack(Meter meter, Offsets offsets, long sentNanos) implements Completion {
    @Override
    public void stored(int partition, long offset) {
        if (sentNanos == 0) {
            meter.add(1);
        } else {
            meter.addTimed(System.nanoTime() - sentNanos);
        }
        offsets.add(partition, offset);
    }

    @Override
    public void done(@Nullable Throwable failure) {
        meter.fail(failure == null ? new IllegalStateException("an ack names no offset") : failure);
    }
}
