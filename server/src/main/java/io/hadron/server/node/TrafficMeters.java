package io.hadron.server.node;

import io.hadron.control.session.TrafficObserver;
import io.hadron.server.metrics.StreamMeters;

/** Feeds the meters of records. */
final class TrafficMeters implements TrafficObserver {
    private final StreamMeters meters;
    private final TransactionMeters transactions;

    TrafficMeters(StreamMeters meters, TransactionMeters transactions) {
        this.meters = meters;
        this.transactions = transactions;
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
    public void delivered(long records, long bytes) {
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
    public void deadLettered() {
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
}
