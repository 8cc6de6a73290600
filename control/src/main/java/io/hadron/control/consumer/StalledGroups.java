package io.hadron.control.consumer;

import io.hadron.control.fetch.TierWaitNotices;
import io.hadron.control.log.ReadResult;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.model.ObjectId;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The groups of a partition that the tier has not given their next messages. Such a group keeps its
 * plan open, which stops no other group. Nothing is handed out, so no attempt is counted and no ack
 * timeout begins. Shard thread only.
 */
final class StalledGroups {
    private static final long RETRY_MS = 50;
    private static final int DAMAGE_RETRY_MS = 1_000;

    /** A problem is shown for this long after its last read, since its members may have left. */
    private static final long SHOWN_MS = 10_000;

    private record Stall(TierWaitNotices notices, Failure cause, long seenMs) {}

    /**
     * An old retry or delayed message that is read without a plan, so that new messages pass it.
     */
    private record Deferred(DeliveryPlan plan, Failure cause) {}

    private final LeadingMachine leader;
    private final ReadablePartition partition;
    private final ChannelTable channels;
    private final Map<ObjectId, Stall> byGroup = new TreeMap<>();
    private final Map<ObjectId, Deferred> deferred = new TreeMap<>();

    StalledGroups(LeadingMachine leader, ReadablePartition partition, ChannelTable channels) {
        this.leader = leader;
        this.partition = partition;
        this.channels = channels;
    }

    /** Notes that the read of a plan has failed, and has the group try again. */
    void failed(DeliveryPlan plan, Failure cause, long readMs) {
        ObjectId group = plan.group();
        note(group, cause, readMs);
        boolean damaged = cause.getCode() == ErrorCode.STORAGE_DAMAGED.number();
        if (damaged && !holdsMessages(group)) {
            leader.abandon(plan);
            channels.failGroup(group, cause.toBuilder().setRetryAfterMs(DAMAGE_RETRY_MS).build());
            return;
        }
        if (!damaged && !plan.fresh() && !defersRetries(group)) {
            probe(new Deferred(plan, cause));
        }
        partition
                .shard()
                .schedule(
                        damaged ? DAMAGE_RETRY_MS : RETRY_MS,
                        () -> {
                            leader.abandon(plan);
                            leader.queueFlush();
                        });
    }

    private void note(ObjectId group, Failure cause, long readMs) {
        long nowMs = leader.nowMs();
        byGroup.values().removeIf(stall -> nowMs - stall.seenMs > SHOWN_MS);
        Stall before = byGroup.get(group);
        TierWaitNotices notices = before == null ? new TierWaitNotices(readMs) : before.notices;
        byGroup.put(group, new Stall(notices, cause, nowMs));
        if (notices.take(nowMs)) {
            channels.membersOf(group).values().forEach(member -> member.tell(cause.getMessage()));
        }
    }

    private void probe(Deferred old) {
        deferred.put(old.plan.group(), old);
        boolean _ =
                partition.read(
                        old.plan.ranges().first(),
                        1,
                        new ReadRules(partition).ownTeam(),
                        result -> probed(old, result));
    }

    private void probed(Deferred old, ReadResult result) {
        if (result instanceof ReadResult.Batches found) {
            found.batches().forEach(batch -> batch.payload().release());
        }
        ObjectId group = old.plan.group();
        if (!deferred.remove(group, old)) {
            return; // the group was moved
        }
        if (result instanceof ReadResult.TierWait wait && !channels.membersOf(group).isEmpty()) {
            Failure cause = new ReadRules(partition).failure(wait);
            note(group, cause, leader.nowMs());
            probe(new Deferred(old.plan, cause));
        } else {
            leader.queueFlush();
        }
    }

    boolean defersRetries(ObjectId group) {
        return deferred.containsKey(group);
    }

    /** Members finish the messages before the damage first, or each would lose an attempt. */
    private boolean holdsMessages(ObjectId group) {
        GroupStatus status = leader.status(group);
        return status != null && status.progress().inFlight() > 0;
    }

    void served(ObjectId group) {
        byGroup.remove(group);
    }

    void forget(ObjectId group) {
        deferred.remove(group);
        byGroup.remove(group);
    }

    @Nullable Failure problem(ObjectId group) {
        Deferred old = deferred.get(group);
        if (old != null) {
            return old.cause;
        }
        Stall stall = byGroup.get(group);
        return stall == null || leader.nowMs() - stall.seenMs > SHOWN_MS ? null : stall.cause;
    }
}
