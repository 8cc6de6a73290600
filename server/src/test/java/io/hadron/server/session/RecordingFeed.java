package io.hadron.server.session;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Payload;
import io.hadron.proto.wire.Failure;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** A channel that records its pushes and its end. */
public final class RecordingFeed<A, P> implements Feed<A, P> {
    public static final Caller CALLER = new Caller(1, "fake", "nowhere");

    public final List<P> pushes = new CopyOnWriteArrayList<>();
    public final CompletableFuture<A> opened = new CompletableFuture<>();
    public final CompletableFuture<Failure> ended = new CompletableFuture<>();

    @Override
    public Caller caller() {
        return CALLER;
    }

    @Override
    public void opened(A answer) {
        opened.complete(answer);
    }

    @Override
    public void push(P header, List<Payload> batches) {
        batches.forEach(Payload::release);
        pushes.add(header);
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
    public void end(Failure failure) {
        ended.complete(failure);
    }
}
