package io.hadron.server.api;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.server.api.calls.RequestFailure;
import java.nio.ByteBuffer;

/** A request as a protocol hands it in: a message, and perhaps record batches. */
public interface Input<Q> {
    /**
     * Returns the message. Called at most once, on the thread of the operation, so that a large
     * document is not decoded on an event loop.
     *
     * @throws RequestFailure if the message is malformed
     */
    Q message() throws RequestFailure;

    /** The size of the message before it is decoded; 0 if it is in the heap already. */
    default int encodedBytes() {
        return 0;
    }

    /** The batches, valid until {@link #release}. */
    Payload payload();

    /** Frees the request's memory. Called once, on any thread. */
    void release();

    static <Q> Input<Q> of(Q message) {
        return of(message, new HeapPayload(ByteBuffer.allocate(0)));
    }

    /** Takes over one reference of the payload. */
    static <Q> Input<Q> of(Q message, Payload payload) {
        return new Input<>() {
            @Override
            public Q message() {
                return message;
            }

            @Override
            public Payload payload() {
                return payload;
            }

            @Override
            public void release() {
                payload.release();
            }
        };
    }
}
