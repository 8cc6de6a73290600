package io.hadron.control.pipeline;

import io.hadron.control.log.LogReader;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.ReadMemory;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.model.TargetPartition;
import java.util.function.BiConsumer;

/**
 * Services that the pipelines of all partitions of a node share.
 *
 * @param route produces a batch to a partition on any node; makes one attempt and answers on any
 *     thread
 * @param memory for log records that are kept between reads
 */
public record PipelineServices(
        BiConsumer<TargetPartition, ProduceCall> route,
        LogReader reader,
        ReadMemory memory,
        TrafficObserver traffic,
        StreamClock clock) {}
