package io.hadron.client.internal.topic;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.ReadMemory;
import io.hadron.client.Responder;
import io.hadron.client.Subscription;
import io.hadron.client.TopicHandler;
import io.hadron.client.TopicMessage;
import io.hadron.client.Topics;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.pull.Puller;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.TopicOpenRequest;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The topics of one client. Thread-safe. */
public final class TopicCalls implements Topics {
    private static final Duration LONGEST_REQUEST = Duration.ofHours(1);

    private final Lane lane;
    private final TopicLink link;
    private final TopicSender sender;
    private final BiConsumer<AutoCloseable, Boolean> register;
    private final Set<TopicQuestion> questions = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /**
     * @param register hears that a subscription has opened (true) or closed (false)
     */
    public TopicCalls(Lane lane, BiConsumer<AutoCloseable, Boolean> register) {
        this.lane = lane;
        this.link = new TopicLink(lane);
        this.sender = new TopicSender(lane, link);
        this.register = register;
    }

    @Override
    public void publish(String topic, Event event) {
        requireOpen();
        sender.publish(topic, event);
    }

    @Override
    public void flush() {
        lane.refuseOnClientThread("flush()");
        sender.flush();
    }

    @Override
    public void send(String topic, Event event) {
        lane.refuseOnClientThread("send(topic, event)");
        requireOpen();
        Calls.await(
                new TopicSending(
                                lane, link, TopicRules.topic(topic), TopicRules.single(lane, event))
                        .start());
    }

    @Override
    public Subscription subscribe(String pattern, TopicHandler handler) {
        return subscribe(TopicOpenRequest.newBuilder().setPattern(pattern), null, handler);
    }

    @Override
    public Subscription subscribe(String pattern, String queue, TopicHandler handler) {
        return subscribe(
                TopicOpenRequest.newBuilder().setPattern(pattern).setQueue(TopicRules.topic(queue)),
                null,
                handler);
    }

    @Override
    public Subscription subscribe(
            String pattern, @Nullable String queue, ReadMemory memory, TopicHandler handler) {
        return subscribe(
                TopicOpenRequest.newBuilder()
                        .setPattern(pattern)
                        .setQueue(queue == null ? "" : TopicRules.topic(queue)),
                memory,
                handler);
    }

    private Subscription subscribe(
            TopicOpenRequest.Builder request, @Nullable ReadMemory memory, TopicHandler handler) {
        return open(
                request.build(),
                memory,
                message -> {
                    handler.handle(message);
                    return null;
                });
    }

    @Override
    public Subscription respond(String pattern, Responder responder) {
        return open(
                TopicOpenRequest.newBuilder().setPattern(pattern).setResponds(true).build(),
                null,
                responder::reply);
    }

    public Puller<TopicMessage> puller(String pattern, ReadMemory memory) {
        TopicRules.pattern(pattern);
        lane.refuseOnClientThread("subscribing");
        requireOpen();
        return Calls.await(
                CompletableFuture.supplyAsync(
                                () -> PulledRequests.open(lane, link, pattern, memory), lane.loop())
                        .thenCompose(opened -> opened));
    }

    private Subscription open(
            TopicOpenRequest request,
            @Nullable ReadMemory memory,
            TopicDispatcher.Receiver receiver) {
        TopicRules.pattern(request.getPattern());
        lane.refuseOnClientThread("subscribing");
        requireOpen();
        TopicSubscription subscription =
                new TopicSubscription(
                        lane,
                        link,
                        request,
                        memory,
                        receiver,
                        ended -> register.accept(ended, false));
        register.accept(subscription, true);
        boolean lazy = lane.options().lazy();
        CompletableFuture<Void> opened =
                CompletableFuture.supplyAsync(() -> subscription.open(lazy), lane.loop())
                        .thenCompose(done -> done);
        try {
            if (!lazy) {
                Calls.await(opened);
            }
        } catch (HadronException e) {
            subscription.close();
            throw e;
        }
        return subscription;
    }

    @Override
    public TopicMessage request(String topic, Event event) {
        Duration timeout = lane.options().requestTimeout();
        return request(
                topic, event, timeout.compareTo(LONGEST_REQUEST) < 0 ? timeout : LONGEST_REQUEST);
    }

    @Override
    public TopicMessage request(String topic, Event event, Duration timeout) {
        lane.refuseOnClientThread("request(topic, event)");
        return Calls.await(requestAsync(topic, event, timeout));
    }

    @Override
    public CompletableFuture<TopicMessage> requestAsync(
            String topic, Event event, Duration timeout) {
        if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(LONGEST_REQUEST) > 0) {
            throw new IllegalArgumentException(
                    "the timeout must be above 0 and at most one hour, is " + timeout);
        }
        requireOpen();
        TopicQuestion question =
                new TopicQuestion(
                        lane,
                        link,
                        TopicRules.topic(topic),
                        TopicRules.single(lane, event),
                        timeout);
        questions.add(question);
        question.reply.whenComplete((reply, failure) -> questions.remove(question));
        lane.loop().execute(question::start);
        return question.reply;
    }

    private void requireOpen() {
        if (closed) {
            throw Failures.of(
                    ErrorCode.CANCELLED, HadronException.Outcome.DEFINITE, "the client is closed");
        }
    }

    /** Sends the published messages, and fails the open requests. */
    public void close() {
        closed = true;
        try {
            sender.flush();
        } finally {
            HadronException why =
                    Failures.of(
                            ErrorCode.CANCELLED,
                            HadronException.Outcome.UNKNOWN,
                            "the client was closed");
            lane.loop().execute(() -> questions.forEach(question -> question.fail(why)));
        }
    }
}
