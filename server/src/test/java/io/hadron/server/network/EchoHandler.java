package io.hadron.server.network;

import com.google.protobuf.Descriptors.Descriptor;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Payload;
import io.hadron.control.share.Team;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Closed;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Hello;
import io.hadron.proto.wire.ProduceResponse;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.server.session.HelloAnswer;
import io.hadron.server.session.Request;
import io.hadron.server.session.RequestHandler;
import io.hadron.server.session.Session;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Answers every request with its own payload. While {@link #hold} is set, requests are kept
 * unanswered in {@link #held}.
 */
final class EchoHandler implements RequestHandler {
    volatile CompletableFuture<HelloAnswer> answer =
            CompletableFuture.completedFuture(
                    new HelloAnswer.Accepted("anonymous", 0, Team.UNLIMITED));

    /** Takes batches of any size. */
    static final long LARGE_GROUP = 99;

    final AtomicInteger opened = new AtomicInteger();
    final AtomicInteger closed = new AtomicInteger();
    final AtomicLong credits = new AtomicLong();
    final ConcurrentLinkedQueue<Request> held = new ConcurrentLinkedQueue<>();
    final ConcurrentLinkedQueue<Session> sessions = new ConcurrentLinkedQueue<>();
    volatile boolean hold;
    volatile @Nullable Failure trouble;

    @Override
    public @Nullable Failure trouble() {
        return trouble;
    }

    @Override
    public CompletableFuture<HelloAnswer> admit(Session session, Hello hello) {
        opened.incrementAndGet();
        sessions.add(session);
        return answer;
    }

    @Override
    public Failure judgeLarge(Session session, long group, int batchBytes) {
        return group == LARGE_GROUP
                ? null
                : Failures.of(ErrorCode.BATCH_TOO_LARGE, "batch of " + batchBytes + " bytes");
    }

    @Override
    public void handle(Request request) {
        if (hold) {
            held.add(request);
        } else {
            answer(request);
        }
    }

    void answer(Request request) {
        Payload payload = request.payload().retain();
        request.session()
                .respond(
                        request.method(),
                        request.correlation(),
                        ProduceResponse.newBuilder().setBaseOffset(payload.size()).build(),
                        List.of(payload));
        request.release();
    }

    @Override
    public void credit(Session session, long channel, Credit credit) {
        credits.addAndGet(credit.getAdd());
    }

    @Override
    public Descriptor headerType(Method method) {
        return SettleRequest.getDescriptor();
    }

    @Override
    public boolean opensChannel(Method method) {
        return method == Method.READ_OPEN
                || method == Method.SUBSCRIBE
                || method == Method.STAGE_OPEN;
    }

    @Override
    public boolean hasChannel(Session session, long channel) {
        return false;
    }

    @Override
    public void closeChannel(Session session, long channel) {
        session.respond(Method.CLOSE, channel, Closed.getDefaultInstance(), List.of());
    }

    @Override
    public void closed(Session session) {
        closed.incrementAndGet();
        sessions.remove(session);
    }
}
