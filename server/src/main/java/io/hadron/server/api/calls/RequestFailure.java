package io.hadron.server.api.calls;

import io.hadron.control.session.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;

/** Ends a request with a failure. The connection passes it to the reply or the feed. */
public final class RequestFailure extends Exception {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // messages of protobuf are serializable
    private final Failure failure;

    public RequestFailure(Failure failure) {
        super(failure.getMessage());
        this.failure = failure;
    }

    public RequestFailure(ErrorCode code, String message) {
        this(Failures.of(code, message));
    }

    public Failure failure() {
        return failure;
    }
}
