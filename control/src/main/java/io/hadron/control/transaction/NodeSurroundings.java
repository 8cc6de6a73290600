package io.hadron.control.transaction;

import io.hadron.control.shard.HeapAccount;
import io.hadron.control.stream.StreamClock;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.transaction.kafka.Surroundings;
import java.util.concurrent.TimeUnit;

/** Gives the machine of Kafka's transactions the clock, metadata and heap of its node. */
record NodeSurroundings(StreamController partition, StreamClock clock) implements Surroundings {
    @Override
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(partition.shard().nanoTime());
    }

    @Override
    public long wallMs() {
        return clock.wallMs();
    }

    @Override
    public long metadataVersion() {
        return partition.metadata().version();
    }

    @Override
    public boolean exists(long group) {
        return partition.metadata().controlGroup(new ControlGroupId(group)) != null;
    }

    @Override
    public boolean isHeapFull() {
        return partition.heap().isFullFor(HeapAccount.Use.PRODUCERS);
    }
}
