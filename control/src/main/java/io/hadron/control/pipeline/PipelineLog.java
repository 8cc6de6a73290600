package io.hadron.control.pipeline;

import io.hadron.control.log.ReplicaLog;
import io.hadron.core.pipeline.PipelineMachine;

/** The log that pipelines share with the consumer groups of their partition. Shard thread only. */
public interface PipelineLog {
    ReplicaLog log();

    PipelineMachine pipelines();

    void appendRecord(byte[] record, long timestampMs);

    void takeSnapshotIfDue();
}
