package io.hadron.client.internal.topic;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Subscription;
import io.hadron.client.TopicMessage;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.HandlerWatch;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Reports;
import io.hadron.client.internal.cluster.Workers;
import io.hadron.client.internal.net.ChannelHandler;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.client.internal.net.SingleRecords;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.TopicOpenRequest;
import io.hadron.proto.wire.TopicPush;
import io.hadron.proto.wire.TopicReplyRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A subscription or a responder. It subscribes again when its connection ends, and runs its handler
 * on a thread of its own.
 */
final class TopicSubscription implements Subscription {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration FOREVER = Duration.ofDays(10_000);
    private static final long HANDLER_SECONDS = 60;

    /** Handled bytes are returned to the node in portions of this size. */
    private static final int CREDIT_BYTES = 256 << 10;

    private final Lane lane;
    private final TopicLink link;
    private final TopicOpenRequest request;
    private final Receiver receiver;
    private final Consumer<TopicSubscription> onClose;
    private final Reports reports = new Reports(null);
    private final ExecutorService handler;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final HandlerWatch watch;
    private volatile @Nullable Thread handling;

    /** Whether buffered messages are skipped. */
    private volatile boolean dropping;

    /** Event loop only. */
    private @Nullable Listening current;

    /** Handler's thread only. */
    private long dropped;

    private long warnedNanos = System.nanoTime() - TIMEOUT.toNanos();

    /** Returns the reply to a request; null for a published message. */
    interface Receiver {
        @Nullable Event receive(TopicMessage message) throws Exception;
    }

    TopicSubscription(
            Lane lane,
            TopicLink link,
            TopicOpenRequest request,
            Receiver receiver,
            Consumer<TopicSubscription> onClose) {
        this.lane = lane;
        this.link = link;
        this.request = request;
        this.receiver = receiver;
        this.onClose = onClose;
        this.handler = Executors.newSingleThreadExecutor(Workers.threads("hadron-topic"));
        this.watch = new HandlerWatch(lane, request.getPattern(), 1, ended);
        watch.start();
    }

    /** Subscribes, with retries. Runs on the event loop. */
    CompletableFuture<Void> open(boolean patient) {
        return lane.retrying(
                        "subscribing to " + request.getPattern(),
                        patient ? FOREVER : lane.options().requestTimeout(),
                        () ->
                                closed.get()
                                        ? CompletableFuture.completedFuture(null)
                                        : link.get().thenCompose(this::open))
                .whenComplete((done, failure) -> {
                    if (failure != null && !closed.get()) {
                        ended.completeExceptionally(Calls.errorOf(failure));
                        if (patient) {
                            reports.report(
                                    "the subscription to " + request.getPattern() + " has ended",
                                    Calls.errorOf(failure));
                        }
                    }
                });
    }

    private CompletableFuture<Void> open(Connection connection) {
        CompletableFuture<Void> opened = new CompletableFuture<>();
        Listening listening = new Listening(connection, opened);
        listening.channel =
                connection.open(Method.TOPIC_OPEN, request, TIMEOUT, listening, listening);
        return opened;
    }

    /** One channel. */
    private final class Listening implements ChannelHandler, ReplyHandler {
        final Connection connection;
        final CompletableFuture<Void> opened;
        long channel;

        /** Handler's thread only. */
        int handledBytes;

        Listening(Connection connection, CompletableFuture<Void> opened) {
            this.connection = connection;
            this.opened = opened;
        }

        @Override
        public void replied(Frame frame) {
            current = this;
            opened.complete(null);
            if (closed.get()) {
                leave();
            }
        }

        @Override
        public void failed(HadronException error) {
            link.failed(connection, error);
            opened.completeExceptionally(error);
        }

        @Override
        public void ended(HadronException why) {
            if (current == this && !closed.get()) {
                current = null;
                lane.notices()
                        .tell(
                                "messages of "
                                        + request.getPattern()
                                        + " are lost until the subscription is renewed: "
                                        + why.fault().message());
                open(true);
            }
        }

        @Override
        public void pushed(Frame frame) throws FrameException {
            TopicPush push = frame.header(TopicPush.parser());
            ByteBuffer payload = SingleRecords.payload(frame);
            List<ByteBuffer> batches = new ArrayList<>(push.getTopicsCount());
            for (int i = 0; i < push.getTopicsCount(); i++) {
                batches.add(SingleRecords.next(payload));
            }
            try {
                long arrivedNanos = System.nanoTime();
                handler.execute(() -> handle(push, batches, arrivedNanos));
            } catch (RejectedExecutionException e) {
                // The subscription is closing. Its end fails the requests that it has not answered.
                return;
            }
        }

        private void handle(TopicPush push, List<ByteBuffer> batches, long arrivedNanos) {
            boolean expired =
                    push.getTimeoutMs() > 0
                            && System.nanoTime() - arrivedNanos
                                    > TimeUnit.MILLISECONDS.toNanos(push.getTimeoutMs());
            handling = Thread.currentThread();
            lost(push.getDropped());
            for (int i = 0; i < batches.size() && !dropping; i++) {
                // The handler may use this thread's reader, so all records are read first.
                List<TopicMessage> messages = new ArrayList<>();
                for (BatchReader reader = SingleRecords.open(batches.get(i));
                        reader.next();
                        dropped = 0) {
                    messages.add(new ArrivedMessage(push.getTopics(i), reader.record(), dropped));
                }
                for (int j = 0; j < messages.size() && !expired && !dropping; j++) {
                    handle(messages.get(j), push.getToken());
                }
                handledBytes += batches.get(i).remaining();
            }
            if (handledBytes >= CREDIT_BYTES) {
                int bytes = handledBytes;
                handledBytes = 0;
                lane.loop().execute(() -> connection.credit(channel, bytes));
            }
        }

        private void handle(TopicMessage message, long token) {
            TopicReplyRequest.Builder header = TopicReplyRequest.newBuilder().setToken(token);
            List<ByteBuffer> payload = new ArrayList<>(token == 0 ? 0 : 1);
            watch.handles(0, new Handled(message));
            try {
                Event reply = receiver.receive(message);
                if (token != 0) {
                    payload.add(
                            TopicRules.single(
                                    lane,
                                    Objects.requireNonNull(reply, "the responder returned null")));
                }
            } catch (Throwable e) { // whatever a handler throws, the subscription goes on
                reports.report("handling a message of " + message.topic(), e);
                String text =
                        e.getMessage() == null || e.getMessage().isEmpty()
                                ? e.getClass().getName()
                                : e.getMessage();
                header.setError(text.substring(0, Math.min(text.length(), 1_000)));
            }
            watch.handles(0, null);
            if (token != 0) {
                lane.loop()
                        .execute(() ->
                                connection.request(
                                        Method.TOPIC_REPLY,
                                        header.build(),
                                        payload,
                                        TIMEOUT,
                                        IGNORED));
            }
        }
    }

    private record Handled(TopicMessage message) {
        @Override
        public String toString() {
            return "a message of " + message.topic();
        }
    }

    /** The requester hears of a reply that fails. */
    private static final ReplyHandler IGNORED =
            new ReplyHandler() {
                @Override
                public void replied(Frame frame) {}

                @Override
                public void failed(HadronException error) {}
            };

    private void lost(long messages) {
        dropped += messages;
        if (messages > 0 && System.nanoTime() - warnedNanos >= TIMEOUT.toNanos()) {
            warnedNanos = System.nanoTime();
            lane.notices()
                    .tell(
                            "the subscription to "
                                    + request.getPattern()
                                    + " is too slow, and has lost "
                                    + dropped
                                    + " messages");
        }
    }

    private CompletableFuture<Void> leave() {
        CompletableFuture<Void> left = new CompletableFuture<>();
        Listening listening = current;
        current = null;
        if (listening == null) {
            left.complete(null);
        } else {
            listening.connection.closeChannel(
                    listening.channel, TIMEOUT, () -> left.complete(null));
        }
        return left;
    }

    @Override
    public void await() throws InterruptedException {
        await(FOREVER);
    }

    @Override
    public boolean await(Duration timeout) throws InterruptedException {
        lane.refuseOnClientThread("await()");
        return Calls.awaitEnd(ended, timeout);
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        // A queue member's buffer would be lost in silence. Requesters hear of dropped requests.
        boolean inHandler = Thread.currentThread().equals(handling);
        dropping = inHandler || request.getQueue().isEmpty() || request.getResponds();
        if (lane.onClientThread() || inHandler) {
            new Thread(this::shutDown, "hadron-topic-close").start();
        } else {
            shutDown();
        }
    }

    /** Asks the node to send nothing new. Older nodes go on until the channel closes. */
    private void drain() {
        if (current != null) {
            current.connection.credit(current.channel, -1);
        }
    }

    private void shutDown() {
        lane.loop().execute(this::drain);
        handler.shutdown();
        try {
            if (!handler.awaitTermination(HANDLER_SECONDS, TimeUnit.SECONDS)) {
                dropping = true;
                handler.shutdownNow();
                lane.notices()
                        .tell(
                                "the handler of "
                                        + request.getPattern()
                                        + " is still busy at the close; its buffered messages are lost");
            }
            Calls.await(
                    CompletableFuture.supplyAsync(this::leave, lane.loop())
                            .thenCompose(left -> left));
        } catch (InterruptedException e) {
            dropping = true;
            Thread.currentThread().interrupt();
            lane.loop().execute(this::leave);
        } finally {
            ended.complete(null);
            onClose.accept(this);
        }
    }
}
