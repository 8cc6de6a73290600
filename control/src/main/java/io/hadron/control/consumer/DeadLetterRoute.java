package io.hadron.control.consumer;

import io.hadron.control.stream.ProduceCall;
import io.hadron.core.model.TargetPartition;

/** Sends dead letters to their partition, whichever node leads it. Any thread. */
public interface DeadLetterRoute {
    /**
     * Produces a copy to its partition. Takes over the call, and answers it once, on any thread.
     * Makes one attempt: the caller retries after a failure or an unknown outcome.
     */
    void publish(TargetPartition target, ProduceCall call);

    /** Whether the target stream was deleted, so that no copy can be made. */
    boolean isGone(TargetPartition target);

    /** Whether the target stream deletes records by their timestamps. */
    boolean deletesByAge(TargetPartition target);
}
