package io.hadron.control.consumer;

import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.journal.LogMachine;
import io.hadron.control.log.LogListener;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.pipeline.DormantPipelines;
import io.hadron.control.pipeline.PipelineDriver;
import io.hadron.control.pipeline.PipelineServices;
import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.PartitionListener;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.core.consumer.GroupReport;
import io.hadron.core.model.NamingText;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.Intent;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ObjectBacklog;
import io.hadron.proto.wire.peer.TransactionMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One replica of the consumer controller of a partition. It owns the log that the machines of the
 * partition share, and passes the news of both logs to the {@link ConsumerJournal} and the {@link
 * ConsumerLeadership}.
 *
 * <p>Shard thread only.
 */
public final class ConsumerController implements LogListener, PartitionListener {
    private final ReadablePartition partition;
    private final TermClock clock;
    private final ReplicaLog log;
    private final GivenUpGroups givenUp;
    private final ConsumerJournal journal;
    private final GroupDriver groups;
    private final PipelineDriver pipelines;
    private final List<LogMachine> machines;
    private final ConsumerLeadership leadership;
    private long onAll;

    final Map<ObjectId, GroupSeek.Paused> pausedSeeks = new HashMap<>();

    /** Opens the controller from disk and attaches it to its partition. */
    public ConsumerController(
            long group,
            ReadablePartition partition,
            GroupDirectory directory,
            ConsumerServices ofNode) {
        this.partition = partition;
        this.clock = new TermClock(ofNode.clock());
        ConsumerServices services = ofNode.with(clock);
        Shard shard = partition.shard();
        StoredState state = StoredState.onDisk(shard.store(), group);
        this.log =
                new ReplicaLog(
                        group,
                        false,
                        ConsumerJournal.snapshotEnd(state),
                        state,
                        shard,
                        services.logs(),
                        this);
        this.givenUp = new GivenUpGroups(partition.place(), log, services.logs().reader().heap());
        this.journal =
                new ConsumerJournal(
                        log,
                        shard,
                        services.logs().reader(),
                        partition.place().name().namespace(),
                        givenUp::because);
        this.groups =
                new GroupDriver(journal, givenUp, partition, directory, services, this::failed);
        PipelineServices pipelineServices =
                new PipelineServices(
                        directory::publish,
                        services.logs().reader(),
                        services.memory(),
                        services.traffic(),
                        services.clock());
        this.pipelines =
                new PipelineDriver(journal, partition, pipelineServices, groups.leader::tripped);
        this.machines = List.of(groups, pipelines);
        this.leadership =
                new ConsumerLeadership(
                        machines, journal, givenUp, partition, services.leaders(), this);
        journal.open(machines);
        partition.attach(this);
    }

    private void failed() {
        leadership.endTerm(StopReason.DEFECT);
    }

    // ------------------------------------------------------------------ news of the logs

    @Override
    public void advanced(long committedEnd, long firstOffset) {
        leadership.partitionAdvanced(committedEnd, firstOffset);
    }

    @Override
    public void decided(Intent intent) {
        groups.participant.decided(intent);
    }

    /**
     * The machines lead only when the partition covers their offsets. Lost machines never read
     * again.
     */
    @Override
    public boolean mayBeAhead(long lossTerm) {
        return machine().term() < lossTerm && gaveUp() != StopReason.LOG_LOST;
    }

    @Override
    public long unreadFrom(ObjectId pipeline) {
        return pipelines.unreadFrom(pipeline);
    }

    /** The machines of other replicas may lack a seek. */
    @Override
    public Position positionOf(ObjectId consumer) {
        if (!isLeading() && !standsIn()) {
            return Position.UNKNOWN;
        }
        GroupReport group = machine().report(consumer);
        return group == null
                ? pipelines.positionOf(consumer)
                : new Position(group.neededFrom(), group.trimmedCount());
    }

    @Override
    public void whenCommitted(Runnable action) {
        if (isLeading()) {
            afterCommit(action, Reply.of(Runnable::run, _ -> {}));
        } else if (standsIn()) {
            action.run();
        }
    }

    /**
     * Takes the locks and decisions of a transaction controller, the events of pipelines, and the
     * messages of limits.
     */
    public void received(TransactionMessage message) {
        PipelineTerm term = pipelines.term();
        if (message.hasLimit() && message.getLimit().getStage().isEmpty()) {
            groups.limits.received(message.getLimit());
        } else if (message.hasLimit()) {
            if (term != null) {
                term.received(message.getLimit());
            }
        } else if (!message.hasEvents()) {
            groups.participant.received(message);
        } else if (groups.added.concerns(message.getEvents())) {
            groups.added.received(message.getEvents());
        } else if (term != null) {
            term.received(message.getEvents());
        }
    }

    /** The number of transactions that have held locks for more than a minute. Thread-safe. */
    public int overdue() {
        return groups.participant.overdue();
    }

    @Override
    public void startServing(long term) {
        onAll = 0;
        leadership.logServes();
    }

    /**
     * Brings the machines in line with the schema. Called on every schema change of this stream.
     */
    public void configure() {
        leadership.configure();
    }

    @Override
    public void durable(long end) {}

    @Override
    public void committed(long end) {
        journal.committed(end);
        for (LogMachine machine : machines) {
            machine.committed(end);
        }
    }

    @Override
    public void durableOnAll(long end) {
        onAll = end;
    }

    @Override
    public void replicated(StoredBatch batch) {
        journal.replicated(batch);
    }

    @Override
    public void cut(long newEnd) {
        journal.cut(newEnd);
    }

    @Override
    public void leaderTrimmed(
            long lowMark) {} // every replica takes its own snapshots and trims its own log

    @Override
    public void replaced(StoredState state) {
        journal.replaced(state);
    }

    @Override
    public void termMayEnd() {
        if (isLeading() && journal.badRow() == null) {
            groups.leader.stopHolding();
            groups.appendAll();
        }
    }

    @Override
    public void stopServing(long term, StopReason reason) {
        leadership.logStopped(reason);
    }

    /** Stops for good, as the partition is deleted or the node stops. */
    public void close(StopReason reason) {
        if (reason == StopReason.SHUTDOWN && log.isServing()) {
            termMayEnd();
        }
        log.close(reason);
        partition.attach(null);
        journal.close();
    }

    // ------------------------------------------------------------------ views

    /** Why this node has given up the groups, or null. Any thread. */
    public @Nullable StopReason gaveUp() {
        return givenUp.reason();
    }

    public boolean isLeading() {
        return groups.leader.isLeading();
    }

    /** Why a request cannot be served now, and where to go. Nothing was done. Any thread. */
    public Failure notLeading() {
        return groups.leader.notLeading();
    }

    /**
     * The leader of the pipelines; null unless this replica leads and the partition has had a
     * pipeline.
     */
    public @Nullable PipelineTerm pipelines() {
        return pipelines.term();
    }

    /**
     * Counts the unfinished work of all machines. Returns nothing unless this replica leads or
     * stands in.
     */
    public List<ObjectBacklog> backlog() {
        return isLeading() || standsIn()
                ? machines.stream().flatMap(machine -> machine.backlog().stream()).toList()
                : List.of();
    }

    /**
     * Names the readers that still needed trimmed records. Must run in the turn of the trim, before
     * the controller hears of the new first offset.
     */
    public List<NamingText> trimWarnings(long firstOffset) {
        return machines.stream()
                .flatMap(machine -> machine.trimWarnings(firstOffset).stream())
                .toList();
    }

    /**
     * Returns the wall time until which the machines need no leader; 0 unless they lead and all
     * replicas hold their log.
     */
    public long idleUntilMs() {
        return isLeading() && onAll == log.endOffset() && groups.limits.isIdle()
                ? Math.min(IdleGroups.untilMs(this), dormantPipelines().idleUntilMs())
                : 0;
    }

    /** Returns true if the machines have the figures of a dormant partition that has no leader. */
    public boolean standsIn() {
        return !isLeading()
                && journal.isCurrent()
                && partition.dormancy().standsInWith(log)
                && partition.dormancy().hasFigures();
    }

    public DormantPipelines dormantPipelines() {
        return new DormantPipelines(pipelines, partition);
    }

    public ChannelTable channels() {
        return groups.channels;
    }

    /** The machine, for reading only. */
    public ConsumerMachine machine() {
        return groups.leader.machine();
    }

    public ReadablePartition partition() {
        return partition;
    }

    public ReplicaLog log() {
        return log;
    }

    TermClock clock() {
        return clock;
    }

    /** The cluster's time has jumped: the timers for delays are set anew. Any thread. */
    public void clockJumped() {
        log.shard().execute(() -> machines.forEach(LogMachine::queueFlush));
    }

    /** See {@link PipelineDriver#dropUnusedValues}. Any thread. */
    public void dropUnusedValues() {
        log.shard().execute(pipelines::dropUnusedValues);
    }

    /** Takes a {@link LetterHold}. The commit first brings the letters of earlier terms. */
    public void holdLetters(long holder, Reply<Long> reply) {
        if (gaveUp() != null) {
            reply.answer(log.term()); // such groups send no letters, and must not end the backup
            return;
        }
        afterCommit(
                log.term(),
                Reply.<Long>of(
                        term -> groups.deadLetters.hold.take(holder, term, reply), reply::fail));
    }

    public void releaseLetters(long holder, Reply<Long> reply) {
        if (isLeading()) {
            groups.deadLetters.hold.release(holder, reply);
        } else if (gaveUp() != null) {
            reply.answer(log.term());
        } else {
            reply.fail(notLeading());
        }
    }

    /** Answers when all decisions of all machines so far are committed. */
    <T> void afterCommit(T answer, Reply<T> reply) {
        if (isLeading()) {
            pipelines.appendAll();
            groups.leader.afterCommit(
                    () -> reply.answer(answer), () -> reply.fail(groups.leader.termEnded()));
        } else {
            reply.fail(notLeading());
        }
    }

    LeadingMachine leader() {
        return groups.leader;
    }

    OldestWritten oldestWritten() {
        return groups.oldestWritten;
    }

    /** Why the tier or its limit does not give the group its next messages, or null. */
    @Nullable Failure readProblem(ObjectId group) {
        Failure problem = groups.pump.problem(group);
        return problem != null ? problem : groups.limits.problem(group);
    }

    /** Why the group's limit holds back its next messages, or null. */
    @Nullable String limitCause(ObjectId group) {
        return groups.limits.cause(group);
    }

    /** Why the group's dead letters cannot be copied now, or null if they can. */
    @Nullable Failure deadLetterProblem(ObjectId group) {
        return groups.deadLetters.problem(group);
    }
}
