package io.hadron.server.node;

import io.hadron.control.session.TrafficObserver;
import io.hadron.core.model.ObjectId;
import io.hadron.server.metrics.BrokerMetrics;
import io.hadron.server.metrics.PerStreamCollector;
import io.hadron.server.metrics.PipelineCollector;
import io.hadron.server.metrics.StreamMeters;

/** Feeds the meters of records. */
final class TrafficMeters implements TrafficObserver {
    private final StreamMeters meters;
    private final PerStreamCollector byStream;
    private final TransactionMeters transactions;
    private final PipelineCollector pipelines;

    TrafficMeters(BrokerMetrics metrics, TransactionMeters transactions) {
        this.meters = metrics.streams();
        this.byStream = metrics.byStream();
        this.transactions = transactions;
        this.pipelines = metrics.pipelines();
    }

    @Override
    public void produced(int records, int bytes, long nanos) {
        meters.produced(records, bytes, nanos);
    }

    @Override
    public void duplicate() {
        meters.duplicate();
    }

    @Override
    public void delivered(ObjectId stream, long records, long bytes) {
        byStream.delivered(stream.value(), records, bytes);
        meters.delivered(records, bytes);
    }

    @Override
    public void redelivered(long messages) {
        meters.redelivered(messages);
    }

    @Override
    public void settled(long messages, long nanos) {
        meters.settled(messages, nanos);
    }

    @Override
    public void appended(ObjectId stream, int records, int bytes) {
        byStream.appended(stream.value(), records, bytes);
    }

    @Override
    public void deadLettered(ObjectId stream) {
        byStream.deadLettered(stream.value());
        meters.deadLettered();
    }

    @Override
    public void looked(boolean inMemory) {
        if (inMemory) {
            meters.tailHit();
        } else {
            meters.tailMiss();
        }
    }

    @Override
    public void transactionCommitted(long records, long bytes, long acks, long nanos) {
        transactions.committed();
        if (records > 0) {
            meters.produced(records, bytes, nanos);
        }
        if (acks > 0) {
            meters.settled(acks, nanos);
        }
    }

    @Override
    public void transactionRolledBack() {
        transactions.rolledBack();
    }

    @Override
    public void stageEnded(String pipeline, String stage, boolean done, long millis) {
        pipelines.ended(pipeline, stage, done, millis);
    }

    @Override
    public void instancesDecoded(long count) {
        pipelines.decoded(count);
    }
}
