package io.hadron.control.consumer;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Feed;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.GroupReport;
import io.hadron.core.consumer.model.AttemptRange;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.ConsumerOutcome;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Subscribed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The consumers that are connected to one partition. Shard thread only. */
public final class ChannelTable {
    /**
     * Withheld credit returns after this long without a lock, so that a slow message does not keep
     * it.
     */
    private static final long WITHHOLD_MS = 20;

    /** On a busy partition it returns after this many periods. */
    private static final int BUSY_PERIODS = 25;

    private final LeadingMachine leader;
    private final Runnable wake;
    private final ReplicaLog log;
    private final ReadablePartition partition;
    private final GroupDirectory directory;
    private final TrafficObserver traffic;
    private final Consumer<ObjectId> onDeserted;
    private final Map<Long, DeliveryChannel> byMember = new LinkedHashMap<>();
    private long nextMember = 1;
    private boolean withholding;
    private long locks;
    private int recordBytes = 1024;

    /**
     * Makes an empty table.
     *
     * @param onDeserted hears of a group whose last consumer has left
     */
    ChannelTable(
            LeadingMachine leader,
            ReplicaLog log,
            ReadablePartition partition,
            GroupDirectory directory,
            TrafficObserver traffic,
            Consumer<ObjectId> onDeserted) {
        this.leader = leader;
        this.wake = leader::wake;
        this.log = log;
        this.partition = partition;
        this.directory = directory;
        this.traffic = traffic;
        this.onDeserted = onDeserted;
    }

    /**
     * What a consumer states when it subscribes.
     *
     * @param name for people
     * @param credit messages that the consumer takes at first
     * @param reportsTakes whether the consumer reports which messages its application has taken
     * @param knowsAsides whether the consumer can keep its batch over a push of earlier messages
     * @param pullBytes the largest batch for a consumer that pulls; 0 = it does not pull
     * @param takesRuns whether the consumer keeps the order of a key itself
     * @param knowsWaits whether the consumer takes pushes that only name the cause of a wait
     * @param isolates whether the consumer wants one suspect at a time
     */
    public record Joining(
            String name,
            long credit,
            boolean reportsTakes,
            boolean knowsAsides,
            long pullBytes,
            boolean takesRuns,
            boolean knowsWaits,
            boolean isolates) {

        /** A consumer that gets one message of a key at a time. */
        public Joining(
                String name,
                long credit,
                boolean reportsTakes,
                boolean knowsAsides,
                long pullBytes) {
            this(name, credit, reportsTakes, knowsAsides, pullBytes, false, false, false);
        }

        /** A consumer that does not pull. */
        public Joining(String name, long credit, boolean reportsTakes, boolean knowsAsides) {
            this(name, credit, reportsTakes, knowsAsides, 0);
        }
    }

    /** Connects a consumer that does not report takes. */
    public long open(Feed<Subscribed, Delivery> feed, ObjectId group, String name, long credit) {
        return open(feed, group, new Joining(name, credit, false, false));
    }

    /** Connects a consumer and answers its subscribe request. Returns the member's number. */
    public long open(Feed<Subscribed, Delivery> feed, ObjectId group, Joining joining) {
        long member = nextMember++;
        Failure readOnly = directory.readOnly(group);
        if (readOnly != null) {
            feed.end(readOnly);
            return member;
        }
        DeliveryChannel opened = new DeliveryChannel(feed, group, member, joining, partition.log());
        byMember.put(member, opened);
        leader.step(
                new ConsumerInput.MemberJoined(
                        group,
                        member,
                        0,
                        joining.reportsTakes(),
                        joining.takesRuns() && leader.allowsRuns(),
                        joining.isolates()),
                new ConsumerReply() {
                    @Override
                    public void outcome(ConsumerOutcome outcome) {
                        joined(opened, outcome);
                    } // if the reply is lost, failAll() ends this channel too
                });
        return member;
    }

    private void joined(DeliveryChannel channel, ConsumerOutcome outcome) {
        GroupStatus status = leader.machine().status(channel.group());
        Failure refusal =
                outcome instanceof ConsumerOutcome.LimitExceeded limit
                        ? Failures.of(
                                ErrorCode.GROUP_FULL, limit.what() + ": at most " + limit.limit())
                        : isStarting(channel, outcome)
                                ? starting(
                                        channel.group(), "the group is starting on this partition")
                                : refusal(outcome);
        if (refusal != null || status == null) {
            byMember.remove(channel.member());
            channel.fail(
                    refusal != null
                            ? refusal
                            : Failures.of(ErrorCode.GROUP_DELETED, "the group was deleted"));
            return;
        }
        channel.opened(
                Subscribed.newBuilder()
                        .setConsumerGroupId(channel.group().value())
                        .setTerm(log.term())
                        .setEpoch(status.epoch())
                        .setKnowsTakes(true)
                        .setKnowsReturns(true)
                        .setKnowsLater(true)
                        .setAnswersUnawaited(true)
                        .setAckTimeoutMs(directory.ackTimeoutMs(channel.group()))
                        .setPulls(channel.pulls())
                        .build());
        leader.queueFlush();
    }

    /**
     * Returns the failure for a group that has not started. It names the tier if that is the cause.
     */
    Failure starting(ObjectId group, String otherwise) {
        Failure problem = directory.startProblem(partition, group);
        return problem != null ? problem : Failures.of(ErrorCode.UNAVAILABLE, otherwise);
    }

    /** The group is defined, but its start offset is still being looked up. */
    private boolean isStarting(DeliveryChannel channel, ConsumerOutcome outcome) {
        return outcome instanceof ConsumerOutcome.UnknownGroup && directory.exists(channel.group());
    }

    /** The failure for a refused input, or null if it was not refused. */
    static @Nullable Failure refusal(ConsumerOutcome outcome) {
        return switch (outcome) {
            case ConsumerOutcome.Completed _ -> null;
            case ConsumerOutcome.UnknownGroup unknown ->
                    Failures.of(
                            ErrorCode.GROUP_DELETED,
                            "the group is not, or no longer, on this partition");
            case ConsumerOutcome.UnknownMember _ ->
                    Failures.of(ErrorCode.UNKNOWN_CHANNEL, "the channel is closed");
            case ConsumerOutcome.MemberExists exists ->
                    Failures.of(ErrorCode.INTERNAL, "member " + exists.member() + " joined twice");
            case ConsumerOutcome.OffsetOutOfRange range ->
                    Failures.outOfRange(range.offset(), range.firstOffset(), range.committedEnd());
            case ConsumerOutcome.NotDelayed message ->
                    Failures.of(
                            ErrorCode.NOT_DELAYED,
                            "offset " + message.offset() + " is not delayed");
            case ConsumerOutcome.LimitExceeded limit ->
                    Failures.of(
                            ErrorCode.LIMIT_EXCEEDED, limit.what() + ": at most " + limit.limit());
        };
    }

    /** The client raises or lowers its credit, or replaces it if it pulls. */
    public void grant(long member, int credit) {
        DeliveryChannel channel = byMember.get(member);
        if (channel != null) {
            channel.grant(credit);
            if (channel.pulls()) {
                leader.step(new ConsumerInput.Demanded(channel.group(), member, 0));
            }
            leader.queueFlush();
        }
    }

    /** The consumer or its connection is gone: other consumers get its messages at once. */
    public void close(long member, boolean lost) {
        DeliveryChannel channel = byMember.remove(member);
        if (channel != null) {
            channel.close();
            leader.step(new ConsumerInput.MemberLeft(channel.group(), member, lost));
            leader.stopHolding();
            left(channel.group());
        }
    }

    /** Runs the action once the acks of all closed channels are durable, or the term has ended. */
    public void afterClosed(Runnable action) {
        if (leader.isLeading()) {
            leader.afterCommit(action, action);
        } else {
            action.run();
        }
    }

    private void left(ObjectId group) {
        if (membersOf(group).isEmpty()) {
            onDeserted.accept(group);
        }
        leader.queueFlush();
    }

    @Nullable DeliveryChannel get(long member) {
        return byMember.get(member);
    }

    boolean isEmpty() {
        return byMember.isEmpty();
    }

    void changeCredit(ConsumerEffect.CreditChanged change) {
        DeliveryChannel channel = byMember.get(change.member());
        if (channel == null) {
            return;
        }
        locks++;
        if (change.messages() < 0) {
            channel.settled(
                    change.delivery(), Math.max(-ConsumerLimits.MAX_CREDIT, change.messages()));
        } else if (channel.locked(change.delivery(), change.messages()) && !withholding) {
            withholding = true;
            withhold(BUSY_PERIODS);
        }
    }

    private void withhold(int periods) {
        long before = locks;
        log.shard()
                .schedule(
                        WITHHOLD_MS,
                        () -> {
                            if (locks == before || periods == 1) {
                                returnWithheld();
                            } else {
                                withhold(periods - 1);
                            }
                        });
    }

    private void returnWithheld() {
        withholding = false;
        byMember.values().forEach(DeliveryChannel::returnWithheld);
        leader.queueFlush();
    }

    /** Passes the clients' credit on to the machine, as far as their sockets keep up. */
    void passCreditOn() {
        for (DeliveryChannel channel : List.copyOf(byMember.values())) {
            channel.sendUnsent(wake);
            int portion = channel.takePortion(recordBytes, wake);
            if (portion > 0 && channel.pulls()) {
                leader.step(new ConsumerInput.Demanded(channel.group(), channel.member(), portion));
            } else if (portion > 0) {
                leader.step(
                        new ConsumerInput.CreditGranted(
                                channel.group(), channel.member(), portion));
            } else if (channel.isStalled()) {
                channel.awaitSocket(wake);
            }
        }
    }

    /**
     * Abandons a plan for a member whose socket is full, and returns true then. Thousands of
     * channels may share a connection. Serving them at once would close it, with all its leases.
     */
    boolean postpone(DeliveryPlan plan) {
        DeliveryChannel channel = byMember.get(plan.member());
        if (channel == null || !channel.takeCreditBack()) {
            return false;
        }
        leader.abandon(plan);
        leader.step(new ConsumerInput.Demanded(channel.group(), channel.member(), 0));
        channel.awaitSocket(wake);
        return true;
    }

    void learnRecordSize(List<StoredBatch> batches) {
        StoredBatch batch = batches.getFirst();
        long records = Math.max(1, BatchRecords.count(batch));
        recordBytes = (int) Math.max(1, batch.payload().size() / records);
    }

    void handedOut(ConsumerEffect.Deliver deliver) {
        traffic.handedOut(deliver.group(), deliver.token());
        DeliveryChannel channel = byMember.get(deliver.member());
        if (channel != null) {
            channel.handedOut(deliver.token(), deliver.ranges());
        }
    }

    void push(ConsumerEffect.Deliver deliver, List<StoredBatch> batches) {
        count(deliver, batches);
        DeliveryChannel channel = byMember.get(deliver.member());
        if (channel == null) {
            batches.forEach(batch -> batch.payload().release());
        } else {
            SchemaObject.GroupInfo group = partition.metadata().group(channel.group());
            channel.follow(
                    group == null ? null : group.spec(), partition.metadata().featureLevel());
            channel.push(deliver, batches, hasBacklog(channel.group()));
            channel.sendUnsent(wake);
            if (channel.needsNextPortion()) {
                leader.wake();
            }
        }
    }

    private boolean hasBacklog(ObjectId group) {
        GroupReport report = leader.machine().report(group);
        return report != null && report.awaitsAcks();
    }

    private void count(ConsumerEffect.Deliver deliver, List<StoredBatch> batches) {
        long again = 0;
        for (AttemptRange range : deliver.ranges()) {
            again += range.attempt() > 1 ? range.count() : 0;
        }
        long bytes = 0;
        long records = 0;
        for (StoredBatch batch : batches) {
            bytes += batch.payload().size();
            records += BatchRecords.count(batch);
        }
        // Many deliveries may share a batch, so each counts only the share of its messages.
        traffic.delivered(
                partition.place().stream(),
                deliver.messages(),
                bytes * deliver.messages() / Math.max(1, records));
        if (again > 0) {
            traffic.redelivered(again);
        }
    }

    void dismiss(long member) {
        DeliveryChannel channel = byMember.remove(member);
        if (channel != null) {
            channel.fail(Failures.of(ErrorCode.GROUP_DELETED, "the consumer group was deleted"));
            left(channel.group());
        }
    }

    /** Ends all channels of a group that cannot be served on this partition now. */
    void failGroup(ObjectId group, Failure failure) {
        membersOf(group)
                .forEach((member, channel) -> {
                    byMember.remove(member);
                    channel.fail(failure);
                    leader.step(new ConsumerInput.MemberLeft(group, member, false));
                });
    }

    void failAll(Failure failure) {
        List<DeliveryChannel> all = new ArrayList<>(byMember.values());
        byMember.clear();
        all.forEach(channel -> channel.fail(failure));
    }

    /** The consumers of a group by member number, in the order of subscription. */
    public Map<Long, DeliveryChannel> membersOf(ObjectId group) {
        Map<Long, DeliveryChannel> members = new LinkedHashMap<>();
        byMember.forEach((member, channel) -> {
            if (channel.group().equals(group)) {
                members.put(member, channel);
            }
        });
        return members;
    }
}
