package io.hadron.simulation.broker;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.history.History;
import io.hadron.history.Observation;
import io.hadron.proto.batch.BatchReader;
import java.nio.ByteBuffer;

/**
 * Records the rare paths that a replica of the pipeline's log takes.
 *
 * @param watched false for all other logs
 */
record PipelinePaths(boolean watched, History history) {
    void serving(ReplicaLog log) {
        if (watched && log.lowMark() > 0) {
            reached("leader with a trimmed log");
        }
    }

    void replaced() {
        if (watched) {
            reached("state copied");
        }
    }

    void replicated(StoredBatch batch) {
        if (!watched || batch.control()) {
            return;
        }
        BatchReader reader = BatchRecords.open(BatchRecords.view(batch));
        ByteBuffer record = reader.next() ? reader.record().value() : null;
        if (record == null || !PipelineLogCodec.isOne(record)) {
            return;
        }
        for (PipelineEntry entry : PipelineLogCodec.entries(record)) {
            if (entry instanceof PipelineEntry.Moved) {
                reached("payloads moved");
            } else if (entry instanceof PipelineEntry.Removed) {
                reached("pipeline deleted");
            } else if (entry instanceof PipelineEntry.Woken) {
                reached("delay ended");
            } else if (entry instanceof PipelineEntry.Started started
                    && started.reading() == PipelineEntry.Reading.UNDECIDED) {
                reached("open transaction passed");
            }
        }
    }

    private void reached(String path) {
        history.add(new Observation.Reached(path));
    }
}
