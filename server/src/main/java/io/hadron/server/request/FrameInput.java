package io.hadron.server.request;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.control.session.Payload;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameException;
import io.hadron.server.api.Input;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.session.Request;

/** A request frame as the input of an operation. */
record FrameInput<Q extends MessageLite>(Request request, Parser<Q> parser) implements Input<Q> {

    @Override
    public Q message() throws RequestFailure {
        try {
            return request.header(parser);
        } catch (FrameException e) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST, request.method() + ": " + e.getMessage());
        }
    }

    @Override
    public int encodedBytes() {
        return request.headerBytes();
    }

    @Override
    public Payload payload() {
        return request.payload();
    }

    @Override
    public void release() {
        request.release();
    }
}
