package io.hadron.client.internal.pull;

import io.hadron.client.HadronException;
import io.hadron.client.ReadMemory;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.SuspectTurns;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Pairs arriving items with waiting pulls, both in their order. The methods of {@link Puller} and
 * {@link #end} are for any thread; the others run on the event loop.
 */
public final class PullBuffer<T> implements Puller<T> {
    /** The longest stay of a message or a task that no pull takes. */
    public static final Duration KEEP = Duration.ofSeconds(1);

    /** One item may exceed it. */
    private static final long FULL_BYTES = 1 << 20;

    private static final long CHANNEL_BYTES = 2 << 10;
    private static final int MAX_DEMAND = 1_000;
    private static final long SHORTEST_WAIT_MS = 200;
    private static final long REPEAT_MS = 2_000;

    /** While items keep arriving, a pull that is not full waits this long for more. */
    private static final long GATHER_MS = 1;

    /** Items count as arriving for this time after an answer with several. */
    private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final Duration LONGEST_TURN = Duration.ofSeconds(10);
    private static final long SUSPECT_PAUSE_MS = 200;

    private final Lane lane;
    private final String name;
    private final ReadMemory memory;
    private final long keepNanos;
    private final Demand demand;
    private final Deque<Arrival<T>> items = new ArrayDeque<>();
    private final Deque<Pull<T>> pulls = new ArrayDeque<>();

    /** The paid bytes of pushes that are still arriving. */
    private final Map<PullChannel, Integer> arriving = new HashMap<>();

    private volatile String worker = SuspectTurns.PROCESS;
    private long bytes;
    private int paidChannels;
    private boolean lackedMemory;
    private volatile Supplier<@Nullable String> waitCause = () -> null;
    private boolean expiring;
    private long busyUntilNanos = System.nanoTime();
    private @Nullable Future<?> gathering;
    private volatile Runnable leave = () -> {};
    private volatile @Nullable HadronException ended;

    private record Pull<T>(int max, boolean ahead, CompletableFuture<List<Offer<T>>> answer) {}

    public PullBuffer(Lane lane, String name, ReadMemory memory, Duration keep) {
        this.lane = lane;
        this.name = name;

        this.memory = memory;
        this.keepNanos = keep.toNanos();
        this.demand = new Demand(lane);
    }

    /** Returns the puller, once its first channel is open. Any thread. */
    public Puller<T> started(Runnable onClose) {
        leave = onClose;
        lane.later(REPEAT_MS, this::repeat);
        return this;
    }

    private void repeat() {
        if (isOpen()) {
            arriving.keySet().stream()
                    .filter(each -> !each.isOpen())
                    .toList()
                    .forEach(this::arrived);
            demand.repeat();
            lane.later(REPEAT_MS, this::repeat);
        }
    }

    public int largestBytes() {
        return memory.largestBatch();
    }

    public int largestUnpacked(int packedBytes) {
        return memory.largestUnpacked(packedBytes);
    }

    public void opened(PullChannel channel) {
        demand.add(channel);
        if (isOpen() && demand.channels() > paidChannels) {
            if (memory.tryTake(CHANNEL_BYTES)) {
                paidChannels++;
            } else {
                end(overloaded());
            }
        }
    }

    private HadronException overloaded() {
        return Failures.of(
                ErrorCode.OVERLOADED,
                HadronException.Outcome.DEFINITE,
                "there is no memory for the work of " + name + " now");
    }

    @Override
    public CompletableFuture<List<Offer<T>>> pull(int max, Duration wait) {
        if (max < 1) {
            throw new IllegalArgumentException("max must be at least 1, is " + max);
        }
        HadronException why = ended;
        if (why != null) {
            return CompletableFuture.failedFuture(why);
        }
        Pull<T> pull = new Pull<>(Math.min(max, MAX_DEMAND), false, new CompletableFuture<>());
        lane.loop().execute(() -> enter(pull, wait));
        return pull.answer;
    }

    /**
     * As {@link #pull}, on the event loop. Leaders may begin the attempts as they send the items.
     */
    public void pullAhead(int max, Duration wait, CompletableFuture<List<Offer<T>>> answer) {
        enter(new Pull<>(Math.min(max, MAX_DEMAND), true, answer), wait);
    }

    private void enter(Pull<T> pull, Duration wait) {
        long waitMs = Math.max(SHORTEST_WAIT_MS, TimeUnit.MILLISECONDS.convert(wait));
        Future<?> limit = lane.loop().schedule(() -> timeOut(pull), waitMs, TimeUnit.MILLISECONDS);
        pull.answer.whenComplete((offers, failure) -> {
            limit.cancel(false);
            lane.loop().execute(this::serve);
        });
        pulls.add(pull);
        serve();
    }

    private void timeOut(Pull<T> pull) {
        if (demand.reachesAny()) {
            answer(pull);
        } else {
            pull.answer.completeExceptionally(
                    Failures.of(
                            ErrorCode.UNAVAILABLE,
                            HadronException.Outcome.DEFINITE,
                            "no partition of " + name + " has a leader that answers"));
        }
    }

    /** Pays for a push before it is read. Returns false if its items will go back unread. */
    public boolean admits(PullChannel channel, int frameBytes) {
        channel.unpaid = !isOpen() || !memory.tryTake(frameBytes);
        if (!channel.unpaid) {
            arriving.put(channel, frameBytes);
        }
        return !channel.unpaid;
    }

    /** Returns whether all waiting pulls let leaders begin attempts. */
    public boolean takesAhead() {
        return !pulls.isEmpty() && pulls.stream().allMatch(Pull::ahead);
    }

    /** Returns whether a demand goes to one leader only, so that it brings no surplus. */
    public boolean hasOneChannel() {
        return demand.channels() == 1;
    }

    /** Sets the source of {@link #waitsFor}. */
    public void explainBy(Supplier<@Nullable String> cause) {
        waitCause = cause;
    }

    @Override
    public @Nullable String waitsFor() {
        return waitCause.get();
    }

    /** Ends a push that has only brought a notice. The channel's demand stays open. */
    public void noticed(PullChannel channel) {
        arrived(channel);
        channel.unpaid = false;
    }

    private void arrived(PullChannel channel) {
        Integer paid = arriving.remove(channel);
        if (paid != null) {
            memory.give(paid);
        }
    }

    /** Returns false if {@link #add} would give an item back, so that it need not be decoded. */
    public boolean hasRoom() {
        return isOpen() && bytes < FULL_BYTES && !lackedMemory;
    }

    /** Keeps an item of a push, or gives it back. */
    public void add(Arrival<T> item) {
        lackedMemory |= item.channel.unpaid;
        if (!hasRoom()) {
            giveBack(item);
        } else if (!getsTurn(item)) {
            // The leader sends no further suspect meanwhile.
            item.dropContent();
            lane.later(SUSPECT_PAUSE_MS, item::close);
        } else if (item.pay(memory)) {
            items.add(item);
            bytes += item.bytes;
        } else {
            lackedMemory = true;
            giveBack(item);
        }
    }

    private boolean getsTurn(Arrival<T> item) {
        String suspect = item.suspect();
        item.turn =
                suspect == null
                        ? null
                        : lane.suspects().begin(worker, suspect, LONGEST_TURN, () -> !isOpen());
        return suspect == null || item.turn != null;
    }

    /** Another node may get the verdict, so a turn without a sign of life ends before its lease. */
    static Duration turnTime(Duration lease) {
        return lease.compareTo(LONGEST_TURN) < 0 ? lease : LONGEST_TURN;
    }

    /**
     * Names the process that pulls, so that its stages share one turn for suspects. Pullers without
     * a name share another.
     */
    public void workerIs(String process) {
        worker = process;
    }

    /** Notes that the worker of a suspect lives, and has asked for more time. */
    public void extended(String suspect, Duration time) {
        SuspectTurns.Turn turn = lane.suspects().find(worker, suspect);
        if (turn != null) {
            turn.last(turnTime(time));
        }
    }

    /** Notes that a suspect has its verdict. */
    public void settled(String suspect) {
        SuspectTurns.Turn turn = lane.suspects().find(worker, suspect);
        if (turn != null) {
            turn.end();
        }
    }

    private void giveBack(Arrival<T> item) {
        demand.passOver(item.channel);
        item.close();
    }

    /** Follows the last item of a push. */
    public void pushed(PullChannel channel) {
        arrived(channel);
        channel.unpaid = false;
        channel.asked = false;
        if (lackedMemory && items.isEmpty()) {
            failPulls(overloaded());
        }
        serve();
        lackedMemory = false;
        expireLater();
    }

    private void serve() {
        HadronException why = ended;
        if (why != null) {
            failPulls(why);
            while (!items.isEmpty()) {
                removeFirst().close();
            }
            memory.give(paidChannels * CHANNEL_BYTES);
            paidChannels = 0;
            List.copyOf(arriving.keySet()).forEach(this::arrived);
        }
        pulls.removeIf(pull -> pull.answer.isDone());
        while (!pulls.isEmpty()
                && !items.isEmpty()
                && (items.size() >= pulls.element().max || !hasRoom() || !expectsMore())) {
            answer(pulls.remove());
        }
        if (!pulls.isEmpty() && !items.isEmpty() && gathering == null) {
            gathering = lane.loop().schedule(this::gathered, GATHER_MS, TimeUnit.MILLISECONDS);
        }
        long missing = pulls.stream().mapToLong(Pull::max).sum() - items.size();
        demand.set((int) Math.max(0, Math.min(missing, MAX_DEMAND)));
    }

    private boolean expectsMore() {
        return (items.size() > 1 || busyUntilNanos - System.nanoTime() > 0) && demand.isOpen();
    }

    private void gathered() {
        gathering = null;
        while (!pulls.isEmpty() && !items.isEmpty()) {
            answer(pulls.remove());
        }
        serve();
    }

    private void answer(Pull<T> pull) {
        if (gathering != null) {
            gathering.cancel(false);
            gathering = null;
        }
        List<Offer<T>> offers = new ArrayList<>();
        for (Arrival<T> item : items) {
            if (offers.isEmpty() || !item.isTooLarge()) {
                item.ahead = pull.ahead;
                offers.add(item);
            }
            if (offers.size() == pull.max || item.isTooLarge()) {
                break;
            }
        }
        // A cancelled pull leaves its items to the next one.
        if (pull.answer.complete(List.copyOf(offers))) {
            offers.forEach(offer -> removeFirst());
            // Single items that follow each other closely begin a busy time too.
            busyUntilNanos =
                    System.nanoTime()
                            + (offers.size() > 1
                                    ? BUSY_NANOS
                                    : TimeUnit.MILLISECONDS.toNanos(GATHER_MS));
        }
    }

    private Arrival<T> removeFirst() {
        bytes -= items.element().bytes;
        return items.remove();
    }

    private void failPulls(HadronException why) {
        pulls.forEach(pull -> pull.answer.completeExceptionally(why));
    }

    private void expireLater() {
        if (!expiring && !items.isEmpty()) {
            expiring = true;
            lane.loop().schedule(this::expire, leftNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private long leftNanos() {
        return keepNanos - (System.nanoTime() - items.element().sinceNanos);
    }

    private void expire() {
        expiring = false;
        while (!items.isEmpty() && leftNanos() <= 0) {
            if (pulls.isEmpty()) {
                // A later item that stayed could overtake an earlier one of its key.
                PullChannel channel = items.element().channel;
                while (!items.isEmpty() && items.element().channel.equals(channel)) {
                    giveBack(removeFirst());
                }
            } else {
                answer(pulls.remove());
            }
        }
        expireLater();
    }

    /**
     * Fails all pulls, and gives all items back. The first reason stays.
     *
     * @param failure null for a close
     */
    public synchronized void end(@Nullable Throwable failure) {
        if (ended == null) {
            ended =
                    failure != null
                            ? Calls.errorOf(failure)
                            : Failures.of(
                                    ErrorCode.CANCELLED,
                                    HadronException.Outcome.DEFINITE,
                                    "the puller of " + name + " is closed");
            lane.loop().execute(this::serve);
        }
    }

    @Override
    public boolean isOpen() {
        return ended == null;
    }

    @Override
    public void close() {
        end(null);
        leave.run();
    }
}
