package io.hadron.client.internal.consume;

import io.hadron.client.BatchHandler;
import io.hadron.client.Consumer;
import io.hadron.client.ErrorListener;
import io.hadron.client.GroupOptions;
import io.hadron.client.Handler;
import io.hadron.client.Interceptor;
import io.hadron.client.Message;
import io.hadron.client.ReadMemory;
import io.hadron.client.StartAt;
import io.hadron.client.Subscription;
import io.hadron.client.SubscriptionBuilder;
import io.hadron.client.admin.Admin;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Reports;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.cluster.Workers;
import io.hadron.client.internal.pull.PullBuffer;
import io.hadron.client.internal.pull.Puller;
import io.hadron.client.internal.transaction.Transactions;
import io.hadron.proto.HealthCheck;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the settings of a subscription, then opens it. */
public final class SubscriptionRequest implements SubscriptionBuilder {
    private static final int DEFAULT_IN_FLIGHT = 64;

    private final Lane lane;
    private final Transactions transactions;
    private final StreamName stream;
    private final Function<Lane, Admin> admin;
    private final BiConsumer<AutoCloseable, Boolean> register;
    private @Nullable String group;
    private String member;
    private int maxInFlight = DEFAULT_IN_FLIGHT;
    private int parallelism;
    private boolean takesRuns;
    private @Nullable StartAt start;
    private @Nullable GroupOptions create;
    private @Nullable ErrorListener listener;
    private @Nullable HealthCheck health;

    /**
     * Creates a request without settings.
     *
     * @param register called with each consumer or subscription that is opened (true) or closed
     *     (false)
     */
    public SubscriptionRequest(
            Transactions transactions,
            StreamName stream,
            Function<Lane, Admin> admin,
            BiConsumer<AutoCloseable, Boolean> register) {
        this.lane = transactions.lane();
        this.transactions = transactions;
        this.stream = stream;
        this.admin = admin;
        this.register = register;
        this.member = lane.options().name();
    }

    @Override
    public SubscriptionBuilder group(String name) {
        group = name;
        return this;
    }

    @Override
    public SubscriptionBuilder member(String name) {
        member = name;
        return this;
    }

    @Override
    public SubscriptionBuilder maxInFlight(int messages) {
        if (messages < 1 || messages > 1_000_000) {
            throw new IllegalArgumentException("maxInFlight must be 1-1000000, is " + messages);
        }
        maxInFlight = messages;
        return this;
    }

    @Override
    public SubscriptionBuilder parallelism(int workers) {
        if (workers < 1 || workers > 100_000) {
            throw new IllegalArgumentException("parallelism must be 1-100000, is " + workers);
        }
        parallelism = workers;
        return this;
    }

    @Override
    public SubscriptionBuilder from(StartAt at) {
        start = at;
        return this;
    }

    @Override
    public SubscriptionBuilder createGroup(GroupOptions options) {
        create = options;
        return this;
    }

    @Override
    public SubscriptionBuilder healthCheck(Duration interval, int missedBeats) {
        health = HealthCheck.chosen(interval, missedBeats);
        return this;
    }

    @Override
    public SubscriptionBuilder onError(ErrorListener errorListener) {
        listener = errorListener;
        return this;
    }

    @Override
    public Subscription handle(Handler handler) {
        Supplier<GroupConsumer> joining = joining(null, true);
        int workers = parallelism == 0 ? Workers.defaultParallelism(maxInFlight) : parallelism;
        Handler whole = intercepted(handler);
        return start(joining, consumer -> new SingleTurn(consumer, whole), workers);
    }

    @Override
    public Subscription handleBatches(int max, Duration fillWait, BatchHandler handler) {
        Filling.check(max, fillWait);
        Objects.requireNonNull(handler, "handler");
        if (max > maxInFlight) {
            throw new IllegalArgumentException(
                    "a batch of "
                            + max
                            + " never fills with a maxInFlight of "
                            + maxInFlight
                            + "; raise maxInFlight");
        }
        return start(
                joining(null, true),
                consumer -> new BatchTurn(consumer, max, fillWait, handler),
                Math.max(1, parallelism));
    }

    private Subscription start(
            Supplier<GroupConsumer> joining, Function<GroupConsumer, Turn> turn, int workers) {
        if (!lane.options().lazy()) {
            return run(joining.get(), turn, workers);
        }
        LazySubscription lazy = new LazySubscription(lane);
        register.accept(lazy, true);
        lazy.start(joining, consumer -> run(consumer, turn, workers), new Reports(listener))
                .whenComplete((done, failure) -> register.accept(lazy, false));
        return lazy;
    }

    private Handler intercepted(Handler handler) {
        List<Interceptor> interceptors = lane.options().interceptors();
        Handler whole = handler;
        for (int i = interceptors.size() - 1; i >= 0; i--) {
            whole =
                    interceptors
                            .get(i)
                            .handling(stream.toString(), Objects.requireNonNull(group), whole);
        }
        return whole;
    }

    private Subscription run(
            GroupConsumer consumer, Function<GroupConsumer, Turn> turn, int workers) {
        HandlerSubscription running =
                new HandlerSubscription(consumer, turn.apply(consumer), workers);
        register.accept(consumer, false);
        register.accept(running, true);
        CompletableFuture<Void> unused =
                consumer.ended().whenComplete((v, e) -> register.accept(running, false));
        return running;
    }

    @Override
    public Consumer open() {
        return joining(null, false).get();
    }

    public Consumer openMixed() {
        GroupConsumer consumer = joining(null, false).get();
        consumer.mixRetries();
        return consumer;
    }

    public static void endBatchesAfter(Consumer member, Predicate<Message> last) {
        ((GroupConsumer) member).inbox().endBatchesAfter(last);
    }

    public void takeRuns() {
        takesRuns = true;
    }

    public Puller<Message> puller(ReadMemory memory) {
        PullBuffer<Message> buffer =
                new PullBuffer<>(lane, "the group " + group, memory, PullBuffer.KEEP);
        GroupConsumer consumer;
        try {
            consumer = joining(buffer, false).get();
        } catch (RuntimeException e) {
            buffer.end(e);
            throw e;
        }
        consumer.ended().whenComplete((done, failure) -> buffer.end(failure));
        buffer.explainBy(consumer.waits()::cause);
        return buffer.started(consumer::close);
    }

    /** Checks and captures the settings, since the builder may change before the consumer joins. */
    private Supplier<GroupConsumer> joining(
            @Nullable PullBuffer<Message> pulls, boolean hasHandler) {
        lane.refuseOnClientThread("subscribing");
        String name = group;
        if (name == null) {
            throw new IllegalStateException(
                    "a subscription needs a group: call group(name), or use reader(stream)");
        }
        GroupOptions wanted = create;
        StartAt first = start;
        if (wanted == null && first != null) {
            throw new IllegalStateException(
                    "from(...) only says where a new group begins: call createGroup() too, or move"
                            + " the group with admin().seek");
        }
        ConsumerOptions options =
                new ConsumerOptions(
                        stream,
                        name,
                        member,
                        maxInFlight,
                        new Reports(listener),
                        transactions,
                        pulls,
                        takesRuns,
                        hasHandler);
        Lane own = lane.withHealthCheck(health);
        return () -> {
            if (wanted != null) {
                new GroupCreation(admin.apply(lane), stream, name).ensure(wanted, first);
            }
            return openConsumer(own, options);
        };
    }

    private GroupConsumer openConsumer(Lane own, ConsumerOptions options) {
        GroupConsumer consumer =
                new GroupConsumer(own, options, closed -> register.accept(closed, false));
        register.accept(consumer, true);
        try {
            Calls.await(
                    CompletableFuture.supplyAsync(() -> join(consumer), lane.loop())
                            .thenCompose(joined -> joined));
        } catch (RuntimeException e) {
            consumer.close();
            throw e;
        }
        return consumer;
    }

    private CompletableFuture<Void> join(GroupConsumer consumer) {
        return lane.retrying(
                        "subscribing to " + stream,
                        lane.options().requestTimeout(),
                        () -> lane.stream(stream))
                .thenCompose(info -> consumer.join(info.getPartitionsCount()));
    }
}
