package io.hadron.client.internal.topic;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.ReadMemory;
import io.hadron.client.TopicMessage;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.ChannelHandler;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.client.internal.net.SingleRecords;
import io.hadron.client.internal.pull.Arrival;
import io.hadron.client.internal.pull.Claim;
import io.hadron.client.internal.pull.PullBuffer;
import io.hadron.client.internal.pull.PullChannel;
import io.hadron.client.internal.pull.Puller;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.TopicDone;
import io.hadron.proto.wire.TopicOpenRequest;
import io.hadron.proto.wire.TopicPublishRequest;
import io.hadron.proto.wire.TopicPush;
import io.hadron.proto.wire.TopicReplyRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A responder that turns requests into offers. Topics have no demand, so a request that no pull
 * takes goes back, and its sender asks again. The puller ends with its connection.
 */
final class PulledRequests extends PullChannel implements ChannelHandler, ReplyHandler {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Shorter than for messages: the sender waits, and another responder may be free. */
    private static final Duration KEEP = Duration.ofMillis(50);

    private static final int MAX_REASON = 1_000;

    private final Lane lane;
    private final Connection connection;
    private final TopicChannel channel;
    private final PullBuffer<TopicMessage> buffer;
    private final CompletableFuture<Puller<TopicMessage>> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> gone = new CompletableFuture<>();

    private PulledRequests(Lane lane, Connection connection, String pattern, ReadMemory memory) {
        this.lane = lane;
        this.connection = connection;
        this.channel = new TopicChannel(lane, connection);
        this.buffer = new PullBuffer<>(lane, pattern, memory, KEEP);
    }

    /** Subscribes, with retries. Runs on the event loop. */
    static CompletableFuture<Puller<TopicMessage>> open(
            Lane lane, TopicLink link, String pattern, ReadMemory memory) {
        return lane.retrying(
                "subscribing to " + pattern,
                lane.options().requestTimeout(),
                () ->
                        link.get()
                                .thenCompose(to ->
                                        new PulledRequests(lane, to, pattern, memory)
                                                .subscribe(link, pattern)));
    }

    private CompletableFuture<Puller<TopicMessage>> subscribe(TopicLink link, String pattern) {
        TopicOpenRequest request =
                TopicOpenRequest.newBuilder().setPattern(pattern).setResponds(true).build();
        channel.id(connection.open(Method.TOPIC_OPEN, request, TIMEOUT, this, this));
        return opened.whenComplete((puller, failure) -> {
            if (failure != null) {
                link.failed(connection, Calls.errorOf(failure));
            }
        });
    }

    @Override
    public void replied(Frame frame) {
        buffer.opened(this);
        opened.complete(buffer.started(this::close));
    }

    @Override
    public void failed(HadronException error) {
        ended(error);
    }

    @Override
    public void ended(HadronException why) {
        gone.complete(null);
        buffer.end(why);
        opened.completeExceptionally(why);
    }

    @Override
    protected boolean isOpen() {
        return !gone.isDone();
    }

    @Override
    public void pushed(Frame frame) throws FrameException {
        TopicPush push = frame.header(TopicPush.parser());
        if (push.getTopicsCount() == 0) {
            return;
        }
        ByteBuffer batch = SingleRecords.next(SingleRecords.payload(frame));
        BatchReader reader = SingleRecords.open(batch);
        reader.next();
        buffer.add(new Offered(push, new ArrivedMessage(push.getTopics(0), reader.record(), 0)));
        buffer.pushed(this);
        channel.handled(batch.remaining());
        channel.returnCredit();
    }

    private void close() {
        if (isOpen()) {
            lane.loop().execute(this::leave);
        }
        if (!lane.onClientThread()) {
            Calls.await(gone);
        }
    }

    private void leave() {
        connection.credit(channel.id(), -1);
        // The answer to an empty publish follows the requests that are under way. They go back.
        Calls.send(
                        connection,
                        Method.TOPIC_PUBLISH,
                        TopicPublishRequest.getDefaultInstance(),
                        TopicDone.parser(),
                        TIMEOUT)
                .whenCompleteAsync(
                        (done, failure) ->
                                connection.closeChannel(
                                        channel.id(), TIMEOUT, () -> gone.complete(null)),
                        lane.loop());
    }

    private final class Offered extends Arrival<TopicMessage> {
        private final TopicPush push;
        private final long arrivedNanos = System.nanoTime();

        Offered(TopicPush push, TopicMessage request) {
            super(PulledRequests.this, request, sizeOf(request));
            this.push = push;
        }

        @Override
        public int attempt() {
            return 1;
        }

        @Override
        protected CompletableFuture<Claim> begin(Duration lease) {
            Duration left =
                    push.getTimeoutMs() == 0
                            ? lease
                            : Duration.ofMillis(push.getTimeoutMs())
                                    .minusNanos(System.nanoTime() - arrivedNanos);
            return left.isNegative()
                    ? stale()
                    : CompletableFuture.completedFuture(
                            new Held(push.getToken(), left.compareTo(lease) < 0 ? left : lease));
        }

        @Override
        protected void giveBack() {
            new Held(push.getToken(), Duration.ZERO).release();
        }

        @Override
        protected String name() {
            return "a request on " + push.getTopics(0);
        }
    }

    private final class Held implements Claim {
        private final long token;
        private final Duration time;
        private final long sinceNanos = System.nanoTime();

        Held(long token, Duration time) {
            this.token = token;
            this.time = time;
        }

        @Override
        public Duration time() {
            return time;
        }

        @Override
        public CompletableFuture<Void> reply(Event reply) {
            return answer(header(), List.of(TopicRules.single(lane, reply)));
        }

        @Override
        public CompletableFuture<Void> reject(String reason) {
            // An empty error would stand for a reply.
            String error =
                    reason.isEmpty()
                            ? "rejected"
                            : reason.substring(0, Math.min(reason.length(), MAX_REASON));
            return answer(header().setError(error), List.of());
        }

        @Override
        public void expire() {
            channel.reply(header().setError("no reply within the lease"), List.of());
        }

        @Override
        public void release() {
            channel.reply(header().setReturned(true).setError("it is busy"), List.of());
        }

        private TopicReplyRequest.Builder header() {
            return TopicReplyRequest.newBuilder().setToken(token);
        }

        private CompletableFuture<Void> answer(
                TopicReplyRequest.Builder header, List<ByteBuffer> payload) {
            if (!isOpen()) {
                return stale();
            }
            if (System.nanoTime() - sinceNanos > TimeUnit.NANOSECONDS.convert(time)) {
                expire();
                return stale();
            }
            channel.reply(header, payload);
            return CompletableFuture.completedFuture(null);
        }
    }

    private static <T> CompletableFuture<T> stale() {
        return CompletableFuture.failedFuture(
                Failures.of(
                        ErrorCode.STALE_DELIVERY,
                        HadronException.Outcome.DEFINITE,
                        "the sender of the request no longer waits"));
    }
}
