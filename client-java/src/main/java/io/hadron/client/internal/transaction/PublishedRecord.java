package io.hadron.client.internal.transaction;

import io.hadron.client.PendingRecord;
import io.hadron.proto.wire.TxRequest.Then;
import java.util.concurrent.CompletableFuture;

/** A record of a transaction. Asking for its offset sends its batch. */
final class PublishedRecord implements PendingRecord {
    private final OpenTransaction transaction;
    private final Draft.Slot slot;

    PublishedRecord(OpenTransaction transaction, Draft.Slot slot) {
        this.transaction = transaction;
        this.slot = slot;
    }

    @Override
    public String stream() {
        return slot.batch().stream();
    }

    @Override
    public int partition() {
        return slot.batch().partition();
    }

    @Override
    public long offset() {
        if (!slot.batch().baseOffset().isDone()) {
            transaction.lane().refuseOnClientThread("offset()");
        }
        return OpenTransaction.await(offsetAsync());
    }

    @Override
    public boolean duplicate() {
        offset();
        if (!slot.batch().isAnswered()) {
            throw new IllegalStateException("the commit's answer was lost; ask before the commit");
        }
        return slot.batch().isDuplicate();
    }

    @Override
    public CompletableFuture<Long> offsetAsync() {
        return transaction.offsetOf(slot.batch(), Then.TELL).thenApply(slot::offset);
    }
}
