package io.hadron.control.consumer;

import io.hadron.control.log.LogServices;
import io.hadron.control.session.BufferPool;
import io.hadron.control.session.LeaderHints;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.ReadMemory;
import io.hadron.control.stream.StreamClock;

/**
 * Services that all consumer controllers of a node share.
 *
 * @param memory for batches that are kept between deliveries
 * @param clock wall time at start plus monotonic time since: it never jumps
 */
public record ConsumerServices(
        LogServices logs,
        LeaderHints leaders,
        BufferPool buffers,
        ReadMemory memory,
        TrafficObserver traffic,
        StreamClock clock) {}
