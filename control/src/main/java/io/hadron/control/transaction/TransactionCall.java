package io.hadron.control.transaction;

import io.hadron.control.session.Payload;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.wire.TxRequest;
import java.util.List;

/**
 * A request of a transaction whose batches have been validated.
 *
 * @param batches one for each batch that the header lists
 * @param release must run once for each batch, when its payload is no longer needed; on any thread
 */
public record TransactionCall(
        long correlation, TxRequest header, List<CheckedBatch> batches, Runnable release) {
    /** A batch with the id of the transaction as its producer id. */
    public record CheckedBatch(BatchInfo info, Payload payload) {}

    void discard() {
        batches.forEach(_ -> release.run());
    }
}
