package io.hadron.server.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Identity;
import io.hadron.control.session.Reply;
import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.peer.NodeAnswer;
import io.hadron.proto.wire.peer.NodeCall;
import io.hadron.server.api.Api;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.Input;
import io.hadron.server.api.Operation;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.tables.AllOperations;
import io.hadron.server.cluster.ClusterSight;
import io.hadron.server.cluster.NodeCalls;
import io.hadron.server.config.HostPort;
import java.util.function.Consumer;

/** Passes the requests of other members to the door. The peer handshake has authenticated them. */
record MemberRequests(Api api, HostPort bound) implements NodeCalls.Receiver {

    @Override
    public void run(NodeId from, NodeCall call, Consumer<NodeAnswer.Builder> reply) {
        if (call.getOperation().equals(ClusterSight.BOUND_ADDRESS)) {
            reply.accept(
                    NodeAnswer.newBuilder().setResponse(ByteString.copyFromUtf8(bound.toString())));
            return;
        }
        for (Operation<?> row : AllOperations.ROWS) {
            if (row instanceof Unary<?, ?> operation
                    && row.has(Operation.Trait.FROM_MEMBERS)
                    && row.name().equals(call.getOperation())) {
                start(operation, from, call, reply);
                return;
            }
        }
        reply.accept(NodeCalls.failure("it runs an older version"));
    }

    private <Q extends MessageLite, A extends MessageLite> void start(
            Unary<Q, A> operation, NodeId from, NodeCall call, Consumer<NodeAnswer.Builder> reply) {
        Q request;
        try {
            request = operation.parser().parseFrom(call.getRequest());
        } catch (InvalidProtocolBufferException e) {
            reply.accept(NodeCalls.failure("the request is malformed"));
            return;
        }
        ApiConnection connection =
                api.connect(new Caller(0, "node " + from, "peer port", Identity.NODE));
        Consumer<NodeAnswer.Builder> finish = reply.andThen(_ -> connection.close());
        connection.call(
                operation,
                Input.of(request),
                Reply.of(
                        answer ->
                                finish.accept(
                                        NodeAnswer.newBuilder().setResponse(answer.toByteString())),
                        failure -> finish.accept(NodeCalls.failure(failure.getMessage()))));
    }
}
