package io.hadron.worker.sink;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Unusable;
import io.hadron.worker.context.RecordSize;
import io.hadron.worker.context.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** The records of one write, which are committed with its acks. */
final class Outputs implements Emitter {
    private static final int MAX_RECORDS = 10_000;
    private static final long MAX_BYTES = 8 << 20;

    private final Scope scope;
    private final List<Event> records = new ArrayList<>();
    private long bytes;

    Outputs(Scope scope) {
        this.scope = scope;
    }

    @Override
    public void emit(Event record) {
        if (scope.output().isEmpty()) {
            throw new Unusable(
                    "The sink emits records, but the document has no output. Name a stream in spec.output.");
        }
        long size = RecordSize.checked(record, scope.output().orElseThrow(), maxRecordSize());
        if (full()) {
            throw new Fatal(
                    "One write emits more than 10,000 records or 8 MiB. Let the sink emit less for each message.");
        }
        records.add(record);
        bytes += size;
    }

    @Override
    public boolean full() {
        return records.size() >= MAX_RECORDS || bytes >= MAX_BYTES;
    }

    @Override
    public int maxRecordSize() {
        return scope.output().map(scope::maxRecordSize).orElse(0);
    }

    /** Acks the batch. A failure leaves it in hand, unless it is a {@link Lost}. */
    void commit(Batch batch) {
        if (records.isEmpty()) {
            batch.held().forEach(held -> held.receipt().ack());
            return;
        }
        AtomicBoolean acking = new AtomicBoolean();
        try {
            scope.client()
                    .inTransaction(transaction -> {
                        records.forEach(record ->
                                transaction.publish(scope.output().orElseThrow(), record));
                        acking.set(true);
                        batch.held().forEach(held -> held.receipt().ackIn(transaction));
                    });
        } catch (HadronException e) {
            if (e instanceof HadronException.Invalid && !acking.get()) {
                throw new Fatal("The output refuses a record of the sink.", e);
            }
            throw new Lost(e);
        }
    }

    /**
     * The commit has failed. The group knows if the messages are finished, and delivers them again
     * if not.
     */
    static final class Lost extends RuntimeException {
        Lost(HadronException cause) {
            super("The commit of the sink's outputs has failed.", cause);
        }
    }
}
