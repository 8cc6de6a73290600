package io.hadron.simulation.broker;

import com.google.protobuf.MessageLite;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Session;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Failure;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A session without a network. Subclasses override the methods for the answers that they expect.
 */
abstract class SimSession implements Session {

    /** Copies the bytes of payloads, as a network does, and releases the payloads. */
    static List<ByteBuffer> copies(List<Payload> payloads) {
        List<ByteBuffer> copies =
                payloads.stream()
                        .map(payload ->
                                ByteBuffer.allocate(payload.size()).put(payload.bytes()).flip())
                        .toList();
        payloads.forEach(Payload::release);
        return copies;
    }

    @Override
    public long id() {
        return 1;
    }

    @Override
    public String clientName() {
        return "simulated";
    }

    @Override
    public String remoteAddress() {
        return "simulated";
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void respond(
            Method method, long correlation, MessageLite header, List<Payload> payload) {
        payload.forEach(Payload::release);
    }

    @Override
    public void fail(Method method, long correlation, Failure failure) {}

    @Override
    public void push(long channel, MessageLite header, List<Payload> payload) {
        payload.forEach(Payload::release);
    }

    @Override
    public long pendingBytes() {
        return 0;
    }

    @Override
    public void onWritable(Runnable action) {
        action.run();
    }

    @Override
    public void onClose(Runnable action) {}

    @Override
    public void abort(Failure failure) {}
}
