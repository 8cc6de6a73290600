package io.hadron.control.consumer;

import io.hadron.control.limit.LimitExchange;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.shard.MachineDeadline;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.model.AttemptRange;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.limit.LimitKey;
import io.hadron.core.limit.LimitShare;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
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
    private final LeadingMachine leader;
    private final ReadablePartition partition;
    private final ReplicaLog log;

    /**
     * Null outside a term, and while no group has had a limit, so that an idle partition stays
     * small.
     */
    private @Nullable Term term;

    private final class Term {
        final SortedMap<LimitKey, LimitShare> shares = new TreeMap<>();
        final LimitExchange exchange = new LimitExchange(partition, log, shares);
        final MachineDeadline deadline =
                new MachineDeadline(partition.shard(), partition.clock(), leader::queueFlush);

        /** The permits of open plans, whose records may take long to read. */
        final Map<ObjectId, Integer> planned = new TreeMap<>();

        final Map<ObjectId, Integer> lacking = new TreeMap<>();
        long nextMs = Long.MAX_VALUE;
    }

    GroupLimits(LeadingMachine leader, ReadablePartition partition, ReplicaLog log) {
        this.leader = leader;
        this.partition = partition;
        this.log = log;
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
        });
        now.nextMs = now.exchange.endTurn();
        now.deadline.set(now.nextMs);
    }

    void received(LimitMessage message) {
        if (leader.isLeading()) {
            term().exchange.received(message);
            leader.queueFlush();
        }
    }

    boolean isIdle() {
        return term == null || term.nextMs == Long.MAX_VALUE;
    }

    @Nullable Failure problem(ObjectId group) {
        String problem = term == null ? null : term.exchange.problem(group);
        return problem == null ? null : Failures.of(ErrorCode.UNAVAILABLE, problem);
    }

    void end() {
        if (term != null) {
            term.deadline.set(Long.MAX_VALUE);
            term = null;
        }
    }
}
