package io.hadron.server.session;

import com.google.protobuf.MessageLite;
import io.hadron.control.session.Payload;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Failure;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A connection that records its first failure. */
public final class RecordingSession implements Session {
    public final CompletableFuture<Failure> failed = new CompletableFuture<>();

    @Override
    public long id() {
        return 1;
    }

    @Override
    public String clientName() {
        return "fake";
    }

    @Override
    public String remoteAddress() {
        return "nowhere";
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
    public void fail(Method method, long correlation, Failure failure) {
        failed.complete(failure);
    }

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
