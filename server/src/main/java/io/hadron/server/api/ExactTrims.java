package io.hadron.server.api;

import io.hadron.control.session.Reply;
import io.hadron.control.stream.ExactStart;
import io.hadron.control.stream.StreamController;
import io.hadron.proto.wire.TrimRequest;

/** The door for a trim whose offset may lie inside a batch. */
public record ExactTrims(ApiConnection connection) {
    /** Trims, with the usual right and audit record, and answers with Kafka's first offset. */
    public void before(long group, long offset, Reply<Long> reply) {
        TrimRequest trim = TrimRequest.newBuilder().setGroup(group).setBefore(offset).build();
        connection.call(
                AdminOperations.TRIM,
                Input.of(trim),
                Reply.of(_ -> hideRest(group, offset, reply), reply::fail));
    }

    private void hideRest(long group, long offset, Reply<Long> reply) {
        try {
            StreamController partition = connection.api.handlers.read.lookup().partition(group);
            partition.shard().execute(() -> ExactStart.raise(partition, offset, reply));
        } catch (RequestFailure e) {
            reply.fail(e.failure());
        }
    }
}
