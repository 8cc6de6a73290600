package io.hadron.control.consumer;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.consumer.model.AttemptRange;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.ObjectId;
import io.hadron.proto.wire.DeliveredRange;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Subscribed;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One consumer on one partition: its credit, its unsettled deliveries, and the pushes to it. Shard
 * thread only.
 *
 * <p>The client's credit goes to the machine in portions, so that at most one portion of messages
 * waits for a slow socket.
 */
final class DeliveryChannel {
    private static final long CONGESTED_BYTES = 4L << 20;

    /** Only the portions of many channels on one connection add up to this size. */
    private static final long FLOODED_BYTES = 32L << 20;

    private static final int MAX_PORTION = 8_192;
    private static final int MAX_CREDIT = 10_000_000;

    private final Feed<Subscribed, Delivery> feed;
    private final ObjectId group;
    private final long member;
    private final String name;
    private final Map<Long, OpenDelivery> deliveries = new LinkedHashMap<>();
    private final long pullBytes;
    private final boolean knowsWaits;
    private final ReplicaLog records;

    /** The credit of a member that pulls, until it is passed on. Settlements do not add to it. */
    private long demand;

    private int passedDemand;

    /** Deliveries to a puller that have waited for their commit, and now wait for the socket. */
    private final Deque<Unsent> unsent = new ArrayDeque<>(0);

    private long allowance;
    private long passed;

    /**
     * Credit of locked messages that is withheld, so that the next push carries several messages.
     */
    private long withheld;

    /** Messages that were pushed and are neither settled nor locked. */
    private long unsettled;

    private final SentBatches sent;
    private boolean open;
    private boolean closed;
    private boolean leaving;
    private boolean delivered;
    private boolean rationed;
    private @Nullable GroupSpec spec;
    private int level;
    private volatile boolean awaitingSocket;

    private record Unsent(
            ConsumerEffect.Deliver deliver, List<StoredBatch> batches, boolean backlog) {}

    private static final class OpenDelivery {
        final OffsetRanges offsets;
        long open;

        OpenDelivery(OffsetRanges offsets) {
            this.offsets = offsets;
            this.open = offsets.count();
        }
    }

    DeliveryChannel(
            Feed<Subscribed, Delivery> feed,
            ObjectId group,
            long member,
            ChannelTable.Joining joining,
            ReplicaLog records) {
        this.records = records;
        this.feed = feed;
        this.group = group;
        this.member = member;
        this.name = joining.name();
        this.sent = new SentBatches(joining.knowsAsides());
        this.pullBytes = joining.pullBytes();
        this.knowsWaits = joining.knowsWaits();
        this.allowance = Math.clamp(joining.credit(), 0, MAX_CREDIT);
    }

    boolean pulls() {
        return pullBytes > 0;
    }

    private long credit() {
        return pulls() ? demand : allowance;
    }

    /** Changes the client's credit. A negative number takes back unused credit. */
    void grant(int credit) {
        if (pulls()) {
            demand = Math.clamp(credit, 0, MAX_CREDIT);
            passedDemand = 0;
        } else {
            allowance = Math.clamp(allowance + credit, 0, MAX_CREDIT);
        }
    }

    /**
     * Takes credit that may be passed on to the machine now, or 0.
     *
     * @param recordBytes typical size of a record in this partition
     * @param again runs when the caller's quota allows more
     */
    int takePortion(int recordBytes, Runnable again) {
        if (!open || closed || leaving || credit() <= 0 || isCongested()) {
            return 0;
        }
        // Credit waits for the quota, not messages: they stay free for the other members.
        long quota = feed.quotaBytes(again);
        rationed = quota != Feed.NO_QUOTA;
        if (quota == 0) {
            return 0;
        }
        // Before the first delivery, the size of the records is only a guess.
        int most = rationed && !delivered ? 1 : MAX_PORTION;
        long window =
                Math.clamp(Math.min(CONGESTED_BYTES, quota) / Math.max(1, recordBytes), 1, most);
        if (pulls()) {
            passedDemand = (int) Math.min(demand, window);
            demand = 0;
            return passedDemand;
        }
        long portion = Math.min(allowance, window - passed);
        if (portion <= 0 || (portion < window / 2 && passed > 0)) {
            return 0;
        }
        allowance -= portion;
        passed += portion;
        return (int) portion;
    }

    /** Takes passed credit back if the socket has filled since. Returns true if it did. */
    boolean takeCreditBack() {
        if (feed.pendingBytes() <= (pulls() ? CONGESTED_BYTES : FLOODED_BYTES)) {
            return false;
        }
        if (pulls()) {
            demand = Math.max(demand, passedDemand);
        } else {
            allowance += passed;
            passed = 0;
        }
        return true;
    }

    /** Portions under a quota are small, so the client may settle nothing before the next one. */
    boolean needsNextPortion() {
        return rationed && passed <= 0 && credit() > 0;
    }

    /** Passes no further credit on, so that returned messages go to other members. */
    void leaving() {
        leaving = true;
    }

    private boolean isCongested() {
        return feed.pendingBytes() > CONGESTED_BYTES;
    }

    /** Whether credit waits for the socket. */
    boolean isStalled() {
        return open && !closed && !awaitingSocket && credit() > 0 && isCongested();
    }

    /** Runs the action once, when the socket is writable again. */
    void awaitSocket(Runnable action) {
        awaitingSocket = true;
        feed.onWritable(() -> {
            awaitingSocket = false;
            action.run();
        });
    }

    /** Answers the subscribe request. Deliveries may begin. */
    void opened(Subscribed answer) {
        feed.opened(answer);
        open = true;
    }

    /** Notes a delivery that will be pushed. */
    void handedOut(DeliveryToken token, List<AttemptRange> ranges) {
        OffsetRanges.Builder offsets = OffsetRanges.builder();
        long count = 0;
        for (AttemptRange range : ranges) {
            offsets.add(range.from(), range.to());
            count += range.count();
        }
        delivered = true;
        passed -= count;
        unsettled += count;
        deliveries.put(token.number(), new OpenDelivery(offsets.build()));
    }

    /**
     * The offsets of a delivery, for settlements without ranges. Null if the delivery is settled or
     * unknown.
     */
    @Nullable OffsetRanges offsetsOf(long delivery) {
        OpenDelivery held = deliveries.get(delivery);
        return held == null ? null : held.offsets;
    }

    /** Returns credit for settled messages. */
    void settled(long delivery, long count) {
        unsettled = Math.max(0, unsettled - count);
        allowance =
                Math.min(
                        MAX_CREDIT,
                        allowance
                                + Math.min(
                                        MAX_CREDIT,
                                        count)); // the client names the count: it may be any number
        OpenDelivery held = deliveries.get(delivery);
        if (held != null) {
            held.open -= count;
            if (held.open <= 0) {
                deliveries.remove(delivery);
            }
        }
    }

    /**
     * Counts messages as settled because a transaction has locked them. Their credit is withheld
     * until the member has worked off half of its messages.
     *
     * @return whether credit is withheld now
     */
    boolean locked(long delivery, long count) {
        settled(delivery, count);
        allowance -= count;
        withheld += count;
        if (withheld >= unsettled) {
            returnWithheld();
        }
        return withheld > 0;
    }

    /** Notes the group's present document and the feature level, for the next deliveries. */
    void follow(@Nullable GroupSpec current, int featureLevel) {
        spec = current;
        level = featureLevel;
    }

    void returnWithheld() {
        allowance += withheld;
        withheld = 0;
    }

    /** Returns credit for messages that the client has dropped without settling them. */
    void dropped(long count) {
        unsettled = Math.max(0, unsettled - count);
        allowance = Math.min(MAX_CREDIT, allowance + Math.min(MAX_CREDIT, count));
    }

    /**
     * Sends a delivery, or queues it for {@link #sendUnsent}; takes over a reference of each batch.
     */
    void push(ConsumerEffect.Deliver deliver, List<StoredBatch> batches, boolean backlog) {
        if (closed) {
            batches.forEach(batch -> batch.payload().release());
            return;
        }
        if (pulls()) {
            unsent.add(new Unsent(deliver, batches, backlog));
        } else {
            send(deliver, batches, backlog);
        }
    }

    /** Sends a puller's deliveries while its socket has room. The action runs when more fit. */
    void sendUnsent(Runnable again) {
        while (!unsent.isEmpty() && !isCongested()) {
            Unsent next = unsent.remove();
            send(next.deliver, next.batches, next.backlog);
        }
        if (!unsent.isEmpty() && !awaitingSocket) {
            awaitSocket(again);
        }
    }

    /**
     * Under a limit, or when further messages wait for acks, holding these would only delay them.
     */
    private int holdMs(boolean backlog) {
        if (!pulls() || spec == null) {
            return 0;
        }
        if (backlog || spec.limit() != null) {
            return 1;
        }
        Duration timeout = spec.delivery().ackTimeout();
        return timeout == null ? 0 : Math.clamp(timeout.toMillis() / 2, 1, Integer.MAX_VALUE);
    }

    private void send(ConsumerEffect.Deliver deliver, List<StoredBatch> batches, boolean backlog) {
        DeliveryToken token = deliver.token();
        boolean typed = spec != null && !spec.types().isEmpty();
        Delivery.Builder header =
                Delivery.newBuilder()
                        .setDelivery(token.number())
                        .setTerm(token.term())
                        .setEpoch(token.epoch())
                        .setReuseLast(sent.isKept(batches.getFirst()))
                        .setAgain(deliver.again())
                        .setSuspect(deliver.suspect())
                        .setTyped(typed)
                        .setUnwrapsAll(typed && level >= FeatureLevel.SAFE_DEFAULTS)
                        .setBacklog(backlog && !pulls())
                        .setHoldMs(holdMs(backlog));
        for (AttemptRange range : deliver.ranges()) {
            header.addRanges(
                    DeliveredRange.newBuilder()
                            .setFirst(range.from())
                            .setCount((int) range.count())
                            .setAttempt(range.attempt()));
        }
        long from = deliver.ranges().getFirst().from();
        long to = deliver.ranges().getLast().to();
        header.setOrigins(records.originsBetween(from, to));
        if (pulls()) {
            feed.push(
                    header.setAside(true).build(),
                    SentBatches.alone(batches, from, to, pullBytes, feed.pendingBytes()));
            return;
        }
        boolean aside = sent.isAside(batches, to - from);
        List<Payload> payload =
                aside ? sent.aside(batches.getFirst(), from, to) : sent.next(batches, from, to);
        feed.push(header.setAside(aside).build(), payload);
    }

    /** Tells the client why its next messages are late, if it understands that. */
    void tell(String cause) {
        if (knowsWaits && open && !closed && !isCongested()) {
            feed.push(Delivery.newBuilder().setWait(cause).build(), List.of());
        }
    }

    /** Ends the channel with an error. */
    void fail(Failure failure) {
        if (!closed) {
            close();
            feed.end(failure);
        }
    }

    void close() {
        closed = true;
        unsent.forEach(each -> each.batches.forEach(batch -> batch.payload().release()));
        unsent.clear();
    }

    Caller caller() {
        return feed.caller();
    }

    ObjectId group() {
        return group;
    }

    long member() {
        return member;
    }

    String name() {
        return name;
    }
}
