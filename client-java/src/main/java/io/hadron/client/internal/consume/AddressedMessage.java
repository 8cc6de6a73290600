package io.hadron.client.internal.consume;

import io.hadron.proto.batch.RecordView;

/** A record for one group or pipeline. As a class of its own, it keeps other messages small. */
final class AddressedMessage extends ReceivedMessage {
    private final String addressee;

    AddressedMessage(
            Source source, int leaderEpoch, long originId, RecordView record, String addressee) {
        super(source, leaderEpoch, originId, record);
        this.addressee = addressee;
    }

    @Override
    public String addressee() {
        return addressee;
    }
}
