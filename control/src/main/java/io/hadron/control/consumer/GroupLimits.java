package io.hadron.control.consumer;

import io.hadron.control.fetch.TierWaitNotices;
import io.hadron.control.limit.LimitExchange;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.model.AttemptRange;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.limit.LimitKey;
import io.hadron.core.limit.LimitShare;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StartLimit;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.peer.LimitMessage;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps the deliveries of limited groups within the permits of this leader. Shard thread only. */
final class GroupLimits {
    /** A member that is about to take a message wants no permit, so demand has short gaps. */
    private static final long GAP_MS = 1_000;

    /** With a low rate each message waits long, and a notice for each would flood the log. */
    private static final long QUIET_MS = 60_000;

    private final LeadingMachine leader;
    private final ReadablePartition partition;
    private final ReplicaLog log;
    private final ChannelTable channels;

    /**
     * Null outside a term, and while no group has had a limit, so that an idle partition stays
     * small.
     */
    private @Nullable Term term;

    private final class Term {
        final SortedMap<LimitKey, LimitShare> shares = new TreeMap<>();
        final LimitExchange exchange =
                new LimitExchange(partition, partition.clock(), log, shares, leader::queueFlush);

        /** The permits of open plans, whose records may take long to read. */
        final Map<ObjectId, Integer> planned = new TreeMap<>();

        final Map<ObjectId, Integer> lacking = new TreeMap<>();
        final Map<ObjectId, Hold> holds = new TreeMap<>();
        long nextMs = Long.MAX_VALUE;
    }

    /** The waits of a group for permits. */
    private static final class Hold {
        long seenMs;
        long quietUntilMs = Long.MIN_VALUE;
        boolean told;

        /** Null from a delivery until the next wait. */
        @Nullable TierWaitNotices notices;

        void end(long nowMs) {
            quietUntilMs = told ? nowMs + QUIET_MS : quietUntilMs;
            told = false;
            notices = null;
        }
    }

    GroupLimits(
            LeadingMachine leader,
            ReadablePartition partition,
            ReplicaLog log,
            ChannelTable channels) {
        this.leader = leader;
        this.partition = partition;
        this.log = log;
        this.channels = channels;
    }

    private static LimitKey key(ObjectId group) {
        return new LimitKey(group, "");
    }

    boolean isLimited(ObjectId group) {
        return term != null
                && term.shares.containsKey(key(group))
                && LimitExchange.limitOf(partition.metadata(), key(group)) != null;
    }

    private Term term() {
        if (term == null) {
            term = new Term();
        }
        return term;
    }

    /** Gives each limited group a share, so that the granter hears of its messages in flight. */
    void configure() {
        for (SchemaObject.GroupInfo group :
                partition.metadata().groupsOf(partition.place().stream())) {
            if (group.spec().limit() != null && leader.isLeading()) {
                term().shares.computeIfAbsent(key(group.id()), _ -> new LimitShare());
                leader.queueFlush();
            }
        }
    }

    /** Takes the permits for a plan of a limited group, and returns their number. */
    int reserve(ObjectId group, int messages) {
        LimitShare share = Objects.requireNonNull(term().shares.get(key(group)));
        share.restore(Objects.requireNonNullElse(term().planned.remove(group), 0));
        int count = Math.min(messages, share.permits());
        share.use(count);
        term().planned.put(group, count);
        term().lacking.put(group, messages - count);
        return count;
    }

    void handedOut(ConsumerEffect.Deliver delivery) {
        if (term != null) {
            int count = (int) delivery.ranges().stream().mapToLong(AttemptRange::count).sum();
            term.planned.computeIfPresent(
                    delivery.group(), (_, planned) -> Math.max(0, planned - count));
            Hold hold = term.holds.get(delivery.group());
            if (hold != null) {
                hold.end(leader.nowMs());
            }
        }
    }

    void beginTurn() {
        if (term != null) {
            term.exchange.beginTurn();
            term.lacking.clear();
        }
    }

    void endTurn() {
        Term now = term;
        if (now == null || !leader.isLeading()) {
            return;
        }
        now.shares.keySet().removeIf(key -> partition.metadata().group(key.object()) == null);
        now.holds.keySet().removeIf(group -> !isLimited(group));
        now.shares.forEach((key, share) -> {
            ObjectId group = key.object();
            if (!leader.machine().hasOpenPlan(group)) {
                share.restore(Objects.requireNonNullElse(now.planned.remove(group), 0));
            }
            share.need(
                    share.permits() > 0 ? 0 : now.lacking.getOrDefault(group, 0),
                    isLimited(group)
                            ? leader.machine().inFlight(group) + now.planned.getOrDefault(group, 0)
                            : 0);
            if (share.holdsBack()) {
                held(group, now.holds.computeIfAbsent(group, _ -> new Hold()));
            }
        });
        now.nextMs = now.exchange.endTurn();
    }

    /** Tells the members of a long wait. The repeated asks cause the turns for that. */
    private void held(ObjectId group, Hold hold) {
        long nowMs = leader.nowMs();
        if (hold.notices == null || nowMs - hold.seenMs > GAP_MS) {
            hold.notices = new TierWaitNotices(nowMs);
        }
        hold.seenMs = nowMs;
        boolean quiet = nowMs < hold.quietUntilMs && term().exchange.problem(group) == null;
        String cause = !quiet && hold.notices.take(nowMs) ? cause(group) : null;
        if (cause != null) {
            hold.told = true;
            channels.membersOf(group).values().forEach(member -> member.tell(cause));
        }
    }

    void received(LimitMessage message) {
        if (leader.isLeading()) {
            term().exchange.received(message);
            // The first partition's grant to itself arrives during a flush, which queues no other.
            leader.wake();
        }
    }

    boolean isIdle() {
        return term == null || term.nextMs == Long.MAX_VALUE;
    }

    /** Returns why the limit holds back messages that a member could take, or null. */
    @Nullable String cause(ObjectId group) {
        if (term == null) {
            return null;
        }
        Hold hold = term.holds.get(group);
        StartLimit limit = LimitExchange.limitOf(partition.metadata(), key(group));
        if (hold == null || limit == null || leader.nowMs() - hold.seenMs > GAP_MS) {
            return null;
        }
        return Objects.requireNonNullElse(
                term.exchange.problem(group),
                "messages wait for the group's limit of " + limit.text());
    }

    @Nullable Failure problem(ObjectId group) {
        String cause = cause(group);
        return cause == null ? null : Failures.of(ErrorCode.UNAVAILABLE, cause);
    }

    void end() {
        if (term != null) {
            term.exchange.endTerm();
            term = null;
        }
    }
}
