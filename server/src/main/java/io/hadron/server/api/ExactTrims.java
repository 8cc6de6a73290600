package io.hadron.server.api;

import io.hadron.control.session.Reply;
import io.hadron.control.stream.ExactStart;
import io.hadron.control.stream.MirrorWrites;
import io.hadron.control.stream.StreamController;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.TrimRequest;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.RequestFailure;
import java.util.function.Consumer;

/** The door for a trim that no crash undoes, and whose offset may lie inside a batch. */
public record ExactTrims(ApiConnection connection) {
    /** Trims, with the usual right and audit record, and answers with Kafka's first offset. */
    public void before(long group, long offset, Reply<Long> reply) {
        // The first offset may need a batch in the log, so a mirror must not be trimmed first.
        StreamController local =
                connection.api.handlers.read.lookup().partitions().partition(group);
        Failure readOnly =
                local == null ? null : MirrorWrites.refusal(local.place().name(), local.spec());
        if (readOnly != null) {
            Failure forbidden =
                    connection.checkpoint.refusal(
                            AdminOperations.TRIM.name(), Needs.partition(Right.MANAGE, group));
            reply.fail(forbidden == null ? readOnly : forbidden);
            return;
        }
        TrimRequest trim = TrimRequest.newBuilder().setGroup(group).setBefore(offset).build();
        connection.call(
                AdminOperations.TRIM,
                Input.of(trim),
                Reply.of(
                        _ -> onShard(group, reply, it -> ExactStart.raise(it, offset, reply)),
                        reply::fail));
    }

    /** Answers once an earlier trim to this offset is final. Deletes nothing more. */
    public void confirm(long group, long offset, Reply<Long> reply) {
        onShard(group, reply, it -> ExactStart.confirm(it, offset, reply));
    }

    private void onShard(long group, Reply<Long> reply, Consumer<StreamController> action) {
        try {
            StreamController partition = connection.api.handlers.read.lookup().partition(group);
            partition.shard().execute(() -> action.accept(partition));
        } catch (RequestFailure e) {
            reply.fail(e.failure());
        }
    }
}
