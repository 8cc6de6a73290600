package io.hadron.client.internal.topic;

import io.hadron.client.TopicMessage;
import io.hadron.client.internal.net.LoneMessage;
import io.hadron.proto.batch.RecordView;

/** A message of a topic, a request or a reply. */
final class ArrivedMessage extends LoneMessage implements TopicMessage {
    private final long dropped;

    ArrivedMessage(String topic, RecordView record, long dropped) {
        super(topic, -1, -1, record);
        this.dropped = dropped;
    }

    @Override
    public long dropped() {
        return dropped;
    }
}
