package io.hadron.control.consumer;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.core.consumer.ConsumerInput;
import io.hadron.core.consumer.ConsumerOutcome;
import io.hadron.core.consumer.GroupCounters;
import io.hadron.core.consumer.GroupReport;
import io.hadron.core.consumer.GroupStatus;
import io.hadron.core.consumer.MemberStatus;
import io.hadron.core.consumer.OffsetRanges;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.IntentTable;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.GroupPartition;
import io.hadron.proto.wire.MemberInfo;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Operations of administrators on a group's part of one partition. On the partition's shard, while
 * the controller leads. A stand-in has figures too.
 */
public final class GroupOperations {
    private static final long METRICS_TOLERANCE_MS = 15_000;

    private static final int NAMED_TRANSACTIONS = 5;

    private GroupOperations() {}

    /** Feeds an input to the machine; reports success when the outcome is durable. */
    public static void change(
            ConsumerController controller, ConsumerInput input, Reply<Boolean> reply) {
        controller
                .leader()
                .step(
                        input,
                        new ConsumerReply() {
                            @Override
                            public void outcome(ConsumerOutcome outcome) {
                                Failure failure = ChannelTable.refusal(outcome);
                                if (failure == null) {
                                    reply.answer(true);
                                } else {
                                    reply.fail(failure);
                                }
                            }

                            @Override
                            public void lost(Failure failure) {
                                reply.fail(failure);
                            }
                        });
    }

    /**
     * Collects the group's figures. The age of the oldest unfinished message may need a read from
     * disk.
     *
     * @param reply fails if the group has no figures yet
     */
    public static void figures(
            ConsumerController controller,
            SchemaObject.GroupInfo defined,
            Reply<GroupPartition> reply) {
        ObjectId group = defined.id();
        controller.leader().countTombstones(group);
        GroupStatus status = status(controller, group);
        GroupReport report =
                status != null
                        ? controller.machine().report(group)
                        : report(controller, group, reply);
        if (status == null || report == null) {
            return;
        }
        GroupPartition.Builder figures =
                GroupPartition.newBuilder()
                        .setIndex(controller.partition().place().index())
                        .setCommittedEnd(controller.partition().log().committedEnd())
                        .setLowMark(controller.partition().firstOffset())
                        .setTerm(controller.log().term())
                        .setOldestOutstanding(-1);
        fill(figures, status, controller.channels().membersOf(group));
        addTransactions(figures, controller, status);
        Failure problem = controller.deadLetterProblem(group);
        if (problem != null) {
            figures.setDeadLetterProblem(problem);
        }
        figures.setDelayed(report.delayedCount())
                .setBehindKey(report.behindCount())
                .setMissedTombstones(report.missedTombstones());
        new Explanations(controller, defined)
                .addBlockedKeys(
                        report,
                        figures,
                        () ->
                                lag(
                                        controller,
                                        status,
                                        0,
                                        (messages, millis) ->
                                                reply.answer(
                                                        figures.setLag(messages)
                                                                .setLagMs(millis)
                                                                .build())));
    }

    /** Returns the view of a group. If there is none, it reports the reason and returns null. */
    static @Nullable GroupReport report(
            ConsumerController controller, ObjectId group, Reply<?> reply) {
        GroupReport report = controller.isLeading() ? controller.machine().report(group) : null;
        if (report == null) {
            reply.fail(
                    controller.isLeading()
                            ? Failures.of(
                                    ErrorCode.UNAVAILABLE,
                                    "the group is starting on " + controller.partition().place())
                            : controller.notLeading());
        }
        return report;
    }

    /** Takes a group's lag on one partition. */
    @FunctionalInterface
    public interface LagSink {
        /**
         * Takes the lag.
         *
         * @param messages that are not finished
         * @param millis age of the oldest unfinished message; 0 if there is none or its age is
         *     unknown
         */
        void accept(long messages, long millis);
    }

    /**
     * The group's lag for metrics. The age may be some seconds old, so that frequent scrapes do not
     * read the disk each time.
     *
     * @param none runs if the group has no status yet
     */
    public static void lag(
            ConsumerController controller, ObjectId group, LagSink then, Runnable none) {
        GroupStatus status = status(controller, group);
        if (status == null) {
            controller.oldestWritten().forget(group);
            none.run();
        } else {
            lag(controller, status, METRICS_TOLERANCE_MS, then);
        }
    }

    /** Returns the number of messages that the group has handed out on this partition. */
    public static long delivered(ConsumerController controller, ObjectId group) {
        GroupStatus status = status(controller, group);
        return status == null ? 0 : status.counters().delivered();
    }

    private static void lag(
            ConsumerController controller, GroupStatus status, long toleranceMs, LagSink then) {
        ReplicaLog log = controller.partition().log();
        long unwritten = controller.partition().visible().hiddenFrom(status.progress().head());
        long messages = Math.max(0, status.progress().lag() - unwritten);
        long oldest = status.progress().oldestOutstanding();
        if (messages == 0 || oldest >= log.committedEnd()) {
            then.accept(messages, 0);
            return;
        }
        controller
                .oldestWritten()
                .find(
                        status.group(),
                        oldest,
                        toleranceMs,
                        written ->
                                then.accept(
                                        messages,
                                        written < 0
                                                ? 0
                                                : Math.max(
                                                        0,
                                                        controller.leader().wallMs() - written)));
    }

    private static @Nullable GroupStatus status(ConsumerController controller, ObjectId group) {
        if (controller.isLeading()) {
            return controller.leader().status(group);
        }
        GroupReport report = controller.standsIn() ? controller.machine().report(group) : null;
        return report == null ? null : report.status(controller.partition().log().committedEnd());
    }

    private static void fill(
            GroupPartition.Builder figures,
            GroupStatus status,
            Map<Long, DeliveryChannel> channels) {
        GroupStatus.Progress progress = status.progress();
        GroupCounters counters = status.counters();
        figures.setHead(progress.head())
                .setOutstanding(progress.outstanding())
                .setInFlight(progress.inFlight())
                .setWaiting(progress.waiting())
                .setDeadLettering(progress.deadLettering())
                .setOldestOutstanding(
                        progress.outstanding() == 0 ? -1 : progress.oldestOutstanding())
                .setEpoch(status.epoch())
                .setPaused(status.paused())
                .setMembers(status.members().size())
                .setAcked(counters.acked())
                .setRedelivered(counters.redelivered())
                .setDeadLettered(counters.deadLettered())
                .setRejected(counters.rejected())
                .setSkipped(counters.trimmed());
        for (MemberStatus member : status.members()) {
            DeliveryChannel channel = channels.get(member.member());
            figures.addMemberList(
                    MemberInfo.newBuilder()
                            .setName(channel == null ? "" : channel.name())
                            .setAddress(channel == null ? "" : channel.caller().address())
                            .setInFlight(member.inFlight())
                            .setCredit(member.credit()));
        }
    }

    private static void addTransactions(
            GroupPartition.Builder figures, ConsumerController controller, GroupStatus status) {
        IntentTable intents = controller.partition().intents();
        OffsetRanges parked = controller.machine().parked(status.group());
        long head = status.progress().head();
        long undecided = parked.count();
        Set<Long> awaited = new LinkedHashSet<>();
        for (Intent intent = intents.undecidedFrom(0);
                intent != null && intent.to() <= figures.getCommittedEnd();
                intent = intents.undecidedFrom(intent.to())) {
            undecided += Math.max(0, intent.to() - Math.max(head, intent.from()));
            if (intent.to() > head || parked.contains(intent.to() - 1)) {
                awaited.add(intent.transaction());
            }
        }
        awaited.addAll(controller.machine().lockers(status.group()));
        figures.setUndecided(undecided)
                .setLocked(status.progress().locked())
                .addAllTransactions(awaited.stream().limit(NAMED_TRANSACTIONS).toList());
    }
}
