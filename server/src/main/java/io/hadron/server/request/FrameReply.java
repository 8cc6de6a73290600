package io.hadron.server.request;

import com.google.protobuf.MessageLite;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Failure;
import io.hadron.server.session.Request;
import io.hadron.server.session.Session;
import java.util.List;

/** Answers a request with a RESPONSE or an ERROR frame. */
record FrameReply<T extends MessageLite>(Session session, Method method, long correlation)
        implements Reply<T> {

    FrameReply(Request request) {
        this(request.session(), request.method(), request.correlation());
    }

    @Override
    public void answer(T value, List<Payload> batches) {
        session.respond(method, correlation, value, batches);
    }

    @Override
    public void fail(Failure failure) {
        session.fail(method, correlation, failure);
    }
}
