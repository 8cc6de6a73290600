package io.hadron.control.transaction;

import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.wire.TxRequest;
import io.hadron.proto.wire.TxResponse;
import java.util.List;

/**
 * A request of a transaction whose batches have been validated.
 *
 * @param batches one for each batch that the header lists
 * @param release must run once for each batch, when its payload is no longer needed; on any thread
 */
public record TransactionCall(
        TxRequest header, List<CheckedBatch> batches, Reply<TxResponse> reply, Runnable release) {
    /** A batch with the id of the transaction as its producer id. */
    public record CheckedBatch(BatchInfo info, Payload payload) {}

    void discard() {
        batches.forEach(_ -> release.run());
    }
}
