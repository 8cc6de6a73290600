package io.hadron.client.internal.consume;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.DeliveryBatch;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.Message;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Reports;
import io.hadron.client.internal.cluster.Wait;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.pull.PullBuffer;
import io.hadron.client.internal.transaction.Transactions;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A member of a consumer group that is subscribed to all partitions of a stream. Any thread. */
final class GroupConsumer implements Consumer, PartitionChannel.Owner {
    private static final long CLOSE_SECONDS = 10;
    private static final long REFRESH_MS = 30_000;

    private final Lane lane;
    private final ConsumerOptions options;
    private final Inbox inbox;
    private final Taking taking;
    private final java.util.function.Consumer<GroupConsumer> onClose;
    private final CompletableFuture<Void> joined = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final List<DeliveryChannel> channels = new ArrayList<>();
    private volatile @Nullable HadronException lastError;
    private final Wait wait;
    private final PartitionWaits waits;
    private volatile boolean closing;
    private volatile boolean stopping;
    private final Runnable learn = this::learn;

    GroupConsumer(
            Lane lane,
            ConsumerOptions options,
            java.util.function.Consumer<GroupConsumer> onClose) {
        this.lane = lane;
        this.options = options;
        this.onClose = onClose;
        String what = "consuming " + options.stream() + " as " + options.group();
        this.wait = new Wait(lane.notices(), what);
        this.waits = new PartitionWaits(new Wait(lane.notices(), what));
        this.inbox = new Inbox(options.maxInFlight());
        this.taking = new Taking(inbox, new Filling(inbox, lane.notices()));
    }

    @Override
    public Lane lane() {
        return lane;
    }

    @Override
    public PartitionWaits waits() {
        return waits;
    }

    String group() {
        return options.group();
    }

    String member() {
        return options.member();
    }

    Inbox inbox() {
        return inbox;
    }

    @Nullable PullBuffer<Message> pulls() {
        return options.pulls();
    }

    Reports reports() {
        return options.reports();
    }

    Transactions transactions() {
        return options.transactions();
    }

    /**
     * Subscribes to all partitions. Runs on the event loop; the future completes when the first
     * partition is subscribed.
     */
    CompletableFuture<Void> join(int partitions) {
        grow(partitions);
        lane.listen(options.stream(), -1, learn);
        lane.later(REFRESH_MS, this::refresh);
        lane.later(
                lane.options().requestTimeout().toMillis(),
                () -> {
                    HadronException last = lastError;
                    if (!joined.isDone()) {
                        joined.completeExceptionally(last == null ? closed() : last);
                    }
                });
        return joined;
    }

    /** Subscribes to new partitions. Existing subscriptions keep their credit. */
    private void grow(int partitions) {
        for (int i = channels.size(); i < partitions && !closing; i++) {
            DeliveryChannel channel =
                    new DeliveryChannel(this, options.stream(), i, options.creditOf(i, partitions));
            channels.add(channel);
            channel.start();
        }
    }

    private void refresh() {
        if (!closing && !ended.isDone()) {
            lane.doubt(options.stream());
            learn();
            lane.later(REFRESH_MS, this::refresh);
        }
    }

    private void learn() {
        lane.stream(options.stream()).thenAccept(info -> grow(info.getPartitionsCount()));
    }

    /** Called after each new subscription. The stream may have more partitions by now. */
    void subscribed() {
        wait.over(true);
        joined.complete(null);
        learn();
    }

    @Override
    public void notNow(HadronException error) {
        lastError = error;
        if (!closing && !ended.isDone()) {
            wait.meets(error, Wait.NO_LIMIT);
        }
    }

    /** Ends the consumer after an error that is not retryable. */
    @Override
    public void end(HadronException why) {
        lane.unlisten(options.stream(), learn);
        inbox.end(why);
        joined.completeExceptionally(why);
        if (ended.completeExceptionally(why) && why instanceof HadronException.Unauthorized) {
            // One node alone may have refused. The others must not keep messages for this member.
            lane.loop().execute(this::leave);
        }
    }

    private void leave() {
        for (DeliveryChannel channel : channels) {
            channel.whenSettled(() -> channel.close(Duration.ofSeconds(5), () -> {}));
        }
    }

    /**
     * Ends the consumer after a failure of the application's thread, for instance out of memory.
     * Messages return to the group. Any thread.
     */
    void fail(Throwable cause) {
        HadronException why =
                HadronException.of(
                        Fault.of(
                                        ErrorCode.INTERNAL,
                                        "the subscription of "
                                                + options.stream()
                                                + " as "
                                                + group()
                                                + " ended: "
                                                + cause.getClass().getName())
                                .withAdvice("Restart the process and check its memory limit."),
                        cause);
        inbox.end(why); // stop handing out messages at once
        lane.loop()
                .execute(() -> {
                    end(why);
                    leave();
                });
    }

    /**
     * Returns a future that completes when the consumer is closed, or fails with the reason for its
     * end.
     */
    CompletableFuture<Void> ended() {
        return ended;
    }

    @Override
    public @Nullable GroupDelivery poll(Duration timeout) {
        lane.refuseOnClientThread("poll(timeout)");
        try {
            return taking.one(deadline(timeout));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    @Override
    public DeliveryBatch pollBatch(int max, Duration timeout) {
        return pollBatch(max, timeout, Duration.ZERO);
    }

    @Override
    public TakenBatch pollBatch(int max, Duration timeout, Duration fillWait) {
        Filling.check(max, fillWait);
        lane.refuseOnClientThread("pollBatch(max, timeout)");
        try {
            return new TakenBatch(transactions(), taking.some(max, deadline(timeout), fillWait));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new TakenBatch(transactions(), List.of());
        }
    }

    static long deadline(Duration timeout) {
        long nanos;
        try {
            nanos = timeout.toNanos();
        } catch (ArithmeticException e) {
            nanos = Long.MAX_VALUE >> 1;
        }
        return System.nanoTime() + Math.min(nanos, Long.MAX_VALUE >> 1);
    }

    @Override
    public Iterator<Delivery> iterator() {
        return new PollIterator<>(this::poll);
    }

    boolean isStopping() {
        return stopping;
    }

    /** Stops handing out messages. Messages handed out before can still be settled. */
    void stopTaking() {
        stopping = true;
        inbox.leave(closed());
    }

    @Override
    public void close() {
        if (closing) {
            if (!lane.onClientThread()) {
                // The caller may close the connection next, which the last acks still need.
                ended.exceptionally(failure -> null)
                        .completeOnTimeout(null, 2 * CLOSE_SECONDS, TimeUnit.SECONDS)
                        .join();
            }
            return;
        }
        closing = true;
        inbox.end(closed());
        if (!lane.onClientThread()) {
            Calls.despiteInterrupt(() -> {
                onAllChannels(DeliveryChannel::whenSettled);
                onAllChannels((channel, done) -> channel.close(Duration.ofSeconds(5), done));
            });
        } else {
            lane.loop()
                    .execute(() ->
                            channels.forEach(
                                    channel -> channel.close(Duration.ofSeconds(5), () -> {})));
        }
        lane.loop().execute(() -> lane.unlisten(options.stream(), learn));
        ended.complete(null);
        onClose.accept(this);
    }

    private void onAllChannels(java.util.function.BiConsumer<DeliveryChannel, Runnable> action) {
        CompletableFuture<Void> all = new CompletableFuture<>();
        lane.loop()
                .execute(() -> {
                    List<CompletableFuture<Void>> each = new ArrayList<>();
                    for (DeliveryChannel channel : channels) {
                        CompletableFuture<Void> done = new CompletableFuture<>();
                        each.add(done);
                        action.accept(channel, () -> done.complete(null));
                    }
                    CompletableFuture.allOf(each.toArray(new CompletableFuture<?>[0]))
                            .whenComplete((v, e) -> all.complete(null));
                });
        try {
            all.get(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            reports().report("closing a consumer of " + options.stream(), e);
        }
    }

    private HadronException closed() {
        return Failures.of(
                ErrorCode.CANCELLED,
                Outcome.DEFINITE,
                "the consumer of " + options.stream() + " is closed");
    }

    boolean hasHandler() {
        return options.hasHandler();
    }

    /** An application that polls may settle nothing until it has all its messages. */
    boolean isolates() {
        return options.hasHandler() || options.pulls() != null;
    }

    boolean takesRuns() {
        return options.takesRuns();
    }

    void mixRetries() {
        inbox.suspects().mix();
    }
}
