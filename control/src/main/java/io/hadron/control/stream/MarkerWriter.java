package io.hadron.control.stream;

import io.hadron.core.model.KafkaMarker;

/** The only writer of a partition, which must therefore append the markers of transactions too. */
public interface MarkerWriter {
    /**
     * Asks for a call of {@link KafkaParticipant#appendMarker}. Runs on the shard, and must not
     * block.
     *
     * @param finished must run once, on any thread, when that call was made or will never be made.
     *     Until then the writer gets no other marker of the producer. A marker that was not
     *     appended comes again
     */
    void write(KafkaMarker marker, Runnable finished);
}
