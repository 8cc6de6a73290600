package io.hadron.control.consumer;

import io.hadron.control.log.LogServices;
import io.hadron.control.session.BufferPool;
import io.hadron.control.session.LeaderHints;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.ReadMemory;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;

/**
 * Services that all consumer controllers of a node share.
 *
 * @param memory for batches that are kept between deliveries
 */
public record ConsumerServices(
        LogServices logs,
        LeaderHints leaders,
        BufferPool buffers,
        ReadMemory memory,
        TrafficObserver traffic,
        StreamClock clock) {
    /** Workers poll without end, so virtual time could neither stop for their tasks nor skip. */
    public ConsumerServices forStream(QualifiedName name) {
        return Owned.part(name.name().value()) == null ? this : with(clock.real());
    }

    ConsumerServices with(StreamClock other) {
        return new ConsumerServices(logs, leaders, buffers, memory, traffic, other);
    }
}
