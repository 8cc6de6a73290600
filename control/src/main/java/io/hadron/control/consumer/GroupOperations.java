package io.hadron.control.consumer;

import io.hadron.control.session.Reply;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.GroupReport;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerOutcome;
import io.hadron.core.consumer.model.GroupCounters;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.consumer.model.MemberStatus;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.IntentTable;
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
    /** Stands for a figure that the tier has not told yet. */
    public static final long UNKNOWN = -1;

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
                                Failure failure = refusal(controller, outcome);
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

    /** A group may still look up its start, or ask for its pause on an added partition. */
    private static @Nullable Failure refusal(
            ConsumerController controller, ConsumerOutcome outcome) {
        return outcome instanceof ConsumerOutcome.UnknownGroup(ObjectId group)
                        && controller.partition().metadata().group(group) != null
                ? starting(controller, group)
                : ChannelTable.refusal(outcome);
    }

    private static Failure starting(ConsumerController controller, ObjectId group) {
        return controller
                .channels()
                .starting(group, "the group is starting on " + controller.partition().place());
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
        figures(controller, defined, 0, reply);
    }

    /** As above, and waits for the tier up to this time. After that the lag is an upper bound. */
    public static void figures(
            ConsumerController controller,
            SchemaObject.GroupInfo defined,
            long patienceMs,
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
        Failure unread = controller.readProblem(group);
        if (unread != null) {
            figures.setReadProblem(unread);
        }
        long deadlineMs = new ReadRules(controller.partition()).deadlineAfter(patienceMs);
        long end = figures.getCommittedEnd();
        LagSink answer =
                (messages, millis) ->
                        reply.answer(
                                figures.setLag(
                                                messages == UNKNOWN
                                                        ? status.progress().lag()
                                                        : messages)
                                        .setLagMs(Math.max(0, millis))
                                        .setLagIsBound(millis == UNKNOWN)
                                        .build());
        new Explanations(controller, defined)
                .addBlockedKeys(
                        report,
                        figures,
                        deadlineMs,
                        () -> lag(controller, status, end, 0, deadlineMs, answer));
    }

    /** Returns the view of a group. If there is none, it reports the reason and returns null. */
    static @Nullable GroupReport report(
            ConsumerController controller, ObjectId group, Reply<?> reply) {
        GroupReport report = controller.isLeading() ? controller.machine().report(group) : null;
        if (report == null) {
            reply.fail(
                    controller.isLeading() ? starting(controller, group) : controller.notLeading());
        }
        return report;
    }

    /** Takes a group's lag on one partition. */
    @FunctionalInterface
    public interface LagSink {
        /**
         * Takes the lag. The age, or both figures, may be {@link #UNKNOWN}.
         *
         * @param messages that are not finished
         * @param millis age of the oldest unfinished message; 0 if there is none or the disk cannot
         *     be read
         */
        void accept(long messages, long millis);
    }

    /**
     * The group's lag for metrics. The age may be some seconds old, so that frequent scrapes do not
     * read the disk each time. It never waits for the tier.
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
            long end = controller.partition().log().committedEnd();
            lag(controller, status, end, METRICS_TOLERANCE_MS, ReadRules.AT_ONCE, then);
        }
    }

    /** Returns the number of messages that the group has handed out on this partition. */
    public static long delivered(ConsumerController controller, ObjectId group) {
        GroupStatus status = status(controller, group);
        return status == null ? 0 : status.counters().delivered();
    }

    /**
     * @param end the committed end at the time of the status; the log grows during a wait
     */
    private static void lag(
            ConsumerController controller,
            GroupStatus status,
            long end,
            long toleranceMs,
            long deadlineMs,
            LagSink then) {
        ReadablePartition partition = controller.partition();
        long oldest = status.progress().oldestOutstanding();
        new ReadRules(partition)
                .hiddenFrom(
                        status.progress().head(),
                        deadlineMs,
                        hidden -> {
                            long growth = partition.log().committedEnd() - end;
                            long messages =
                                    Math.max(
                                            0, status.progress().lag() + growth - hidden.orElse(0));
                            if (hidden.isEmpty()) {
                                then.accept(UNKNOWN, UNKNOWN);
                            } else if (messages == 0 || oldest >= end) {
                                then.accept(messages, 0);
                            } else {
                                controller
                                        .oldestWritten()
                                        .find(
                                                status.group(),
                                                oldest,
                                                toleranceMs,
                                                deadlineMs,
                                                written ->
                                                        then.accept(
                                                                messages,
                                                                age(controller, oldest, written)));
                            }
                        });
    }

    private static long age(ConsumerController controller, long offset, long writtenMs) {
        if (writtenMs >= 0) {
            return Math.max(0, controller.leader().wallMs() - writtenMs);
        }
        return controller.partition().isTiered(offset) ? UNKNOWN : 0;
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
                .setPostponed(counters.postponed())
                .setUnmatched(counters.unmatched())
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
