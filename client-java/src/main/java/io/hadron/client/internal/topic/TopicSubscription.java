package io.hadron.client.internal.topic;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Subscription;
import io.hadron.client.TopicMessage;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.HandlerOwner;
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
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.TopicDone;
import io.hadron.proto.wire.TopicOpenRequest;
import io.hadron.proto.wire.TopicPublishRequest;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A subscription or a responder. It subscribes again when its connection ends, and runs its handler
 * on a thread of its own.
 */
final class TopicSubscription implements Subscription, HandlerOwner {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration FOREVER = Duration.ofDays(10_000);
    private static final long HANDLER_SECONDS = 60;

    /** The time for the buffer of a closing subscriber without a queue. It may be far behind. */
    private static final long SUBSCRIBER_SECONDS = 2;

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
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private final AtomicLong skipped = new AtomicLong();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final HandlerWatch watch;
    private volatile @Nullable Thread handling;
    private volatile @Nullable Thread closer;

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
            Buffered buffered = new Buffered(this, push, batches, System.nanoTime());
            try {
                handler.execute(buffered);
            } catch (RejectedExecutionException e) {
                buffered.skip(); // an older node sends until the channel closes
            }
        }

        /** Gives a request back, or counts lost messages. Any thread. */
        void skip(long token, int messages) {
            if (token == 0) {
                skipped.addAndGet(messages);
            } else {
                reply(
                        TopicReplyRequest.newBuilder()
                                .setToken(token)
                                .setReturned(true)
                                .setError("it was closed before it began the request"),
                        List.of());
            }
        }

        private void reply(TopicReplyRequest.Builder header, List<ByteBuffer> payload) {
            lane.loop()
                    .execute(() ->
                            connection.request(
                                    Method.TOPIC_REPLY, header.build(), payload, TIMEOUT, IGNORED));
        }

        private void handle(TopicPush push, List<ByteBuffer> batches, long arrivedNanos) {
            boolean expired =
                    push.getTimeoutMs() > 0
                            && System.nanoTime() - arrivedNanos
                                    > TimeUnit.MILLISECONDS.toNanos(push.getTimeoutMs());
            handling = Thread.currentThread();
            lost(push.getDropped());
            for (int i = 0; i < batches.size(); i++) {
                // The handler may use this thread's reader, so all records are read first.
                List<TopicMessage> messages = new ArrayList<>();
                for (BatchReader reader = SingleRecords.open(batches.get(i));
                        reader.next();
                        dropped = 0) {
                    messages.add(new ArrivedMessage(push.getTopics(i), reader.record(), dropped));
                }
                for (int j = 0; j < messages.size() && !expired; j++) {
                    if (dropping) {
                        skip(push.getToken(), 1);
                    } else {
                        handle(messages.get(j), push.getToken());
                    }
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
                reply(header, payload);
            }
        }
    }

    private record Buffered(
            Listening from, TopicPush push, List<ByteBuffer> batches, long arrivedNanos)
            implements Runnable {
        @Override
        public void run() {
            from.handle(push, batches, arrivedNanos);
        }

        void skip() {
            batches.forEach(batch ->
                    from.skip(push.getToken(), BatchView.of(batch.slice(), 0).recordCount()));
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
    public boolean isInHandler() {
        return Thread.currentThread().equals(handling);
    }

    @Override
    public void close() {
        boolean mayWait = !lane.onClientThread() && !isInHandler();
        if (isInHandler()) {
            dropping = true; // the handler wants no further call
        }
        if (closed.getAndSet(true)) {
            if (mayWait && !Thread.currentThread().equals(closer)) {
                Calls.await(gone);
            }
            return;
        }
        CompletableFuture<?> drained =
                CompletableFuture.supplyAsync(this::drain, lane.loop()).thenCompose(done -> done);
        if (mayWait) {
            Calls.despiteInterrupt(() -> shutDown(drained));
        } else {
            new Thread(() -> shutDown(drained), "hadron-topic-close").start();
        }
    }

    /** Asks the node to send nothing new. The future completes after its last message. */
    private CompletableFuture<Boolean> drain() {
        Listening listening = current;
        if (listening == null) {
            return CompletableFuture.completedFuture(true);
        }
        listening.connection.credit(listening.channel, -1);
        // An empty publish has no effect, and its answer follows the messages that are under way.
        return Calls.send(
                        listening.connection,
                        Method.TOPIC_PUBLISH,
                        TopicPublishRequest.getDefaultInstance(),
                        TopicDone.parser(),
                        TIMEOUT)
                .handle((done, failure) -> true);
    }

    private void shutDown(CompletableFuture<?> drained) {
        closer = Thread.currentThread();
        boolean shares = request.getResponds() || !request.getQueue().isEmpty();
        boolean unwanted = dropping && !shares;
        try {
            Calls.await(drained);
            handler.shutdown();
            if (!shares && !handler.awaitTermination(SUBSCRIBER_SECONDS, TimeUnit.SECONDS)) {
                dropping = true;
            }
            if (!handler.awaitTermination(HANDLER_SECONDS, TimeUnit.SECONDS)) {
                dropping = true;
                handler.shutdownNow().forEach(buffered -> ((Buffered) buffered).skip());
                lane.notices()
                        .tell(
                                "the handler of "
                                        + request.getPattern()
                                        + " is still busy at the close, and is interrupted");
            }
            Calls.await(
                    CompletableFuture.supplyAsync(this::leave, lane.loop())
                            .thenCompose(left -> left));
            if (skipped.get() > 0 && !unwanted) {
                lane.notices()
                        .tell(
                                "the subscription to "
                                        + request.getPattern()
                                        + " was closed with "
                                        + skipped
                                        + " unhandled messages, which are lost");
            }
        } catch (InterruptedException e) {
            dropping = true;
            Thread.currentThread().interrupt();
            lane.loop().execute(this::leave);
        } finally {
            ended.complete(null);
            onClose.accept(this);
            gone.complete(null);
        }
    }
}
