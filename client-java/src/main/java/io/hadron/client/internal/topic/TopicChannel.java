package io.hadron.client.internal.topic;

import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.TopicReplyRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;

/** The way back to the node that has pushed a topic message: it carries replies and credit. */
final class TopicChannel {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Handled bytes are returned to the node in portions of this size. */
    private static final int CREDIT_BYTES = 256 << 10;

    /** The requester hears of a reply that fails. */
    private static final ReplyHandler IGNORED =
            new ReplyHandler() {
                @Override
                public void replied(Frame frame) {}

                @Override
                public void failed(HadronException error) {}
            };

    private final Lane lane;
    private final Connection connection;

    /** Event loop only. */
    private long id;

    /** Handler's thread only. */
    private int handledBytes;

    TopicChannel(Lane lane, Connection connection) {
        this.lane = lane;
        this.connection = connection;
    }

    long id() {
        return id;
    }

    void id(long value) {
        id = value;
    }

    void reply(TopicReplyRequest.Builder header, List<ByteBuffer> payload) {
        lane.loop()
                .execute(() ->
                        connection.request(
                                Method.TOPIC_REPLY, header.build(), payload, TIMEOUT, IGNORED));
    }

    /** Returns the credit of messages that no handler gets. Event loop only. */
    void dropped(int bytes) {
        connection.credit(id, bytes);
    }

    void handled(int bytes) {
        handledBytes += bytes;
    }

    void returnCredit() {
        if (handledBytes >= CREDIT_BYTES) {
            int bytes = handledBytes;
            handledBytes = 0;
            lane.loop().execute(() -> connection.credit(id, bytes));
        }
    }
}
