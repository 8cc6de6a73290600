package io.hadron.server.request;

import com.google.protobuf.MessageLite;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Payload;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Failure;
import io.hadron.server.session.Session;
import java.util.List;

/** Sends the frames of a channel. They carry the correlation id of the request that opened it. */
record FrameFeed<A extends MessageLite, P extends MessageLite>(
        Caller caller, Session session, Method method, long correlation) implements Feed<A, P> {

    @Override
    public void opened(A answer) {
        session.respond(method, correlation, answer, List.of());
    }

    @Override
    public void push(P header, List<Payload> batches) {
        session.push(correlation, header, batches);
    }

    @Override
    public long pendingBytes() {
        return session.pendingBytes();
    }

    @Override
    public void onWritable(Runnable action) {
        session.onWritable(action);
    }

    @Override
    public void end(Failure failure) {
        session.fail(method, correlation, failure);
    }
}
