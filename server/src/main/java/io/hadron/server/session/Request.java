package io.hadron.server.session;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.control.session.Payload;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;

/**
 * A request of a client. The handler owns it: it must answer once and call {@link #release} once.
 */
public interface Request {
    Session session();

    Method method();

    long correlation();

    /**
     * Parses the header; only valid before {@link #release}.
     *
     * @throws FrameException if the header is malformed
     */
    <M extends MessageLite> M header(Parser<M> parser) throws FrameException;

    /** The size of the encoded header. */
    int headerBytes();

    /** The payload. Retain it to keep it after {@link #release}. */
    Payload payload();

    /** Releases the frame's memory. */
    void release();
}
