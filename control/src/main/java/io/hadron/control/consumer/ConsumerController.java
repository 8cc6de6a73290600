package io.hadron.control.consumer;

import io.hadron.control.log.LogListener;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.pipeline.PipelineServices;
import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.control.session.Failures;
import io.hadron.control.session.LeaderHints;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.PartitionListener;
import io.hadron.control.stream.StreamController;
import io.hadron.core.consumer.ConsumerEffect;
import io.hadron.core.consumer.ConsumerInput;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.Intent;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.peer.TransactionMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One replica of the consumer controller of a partition. A leader serves consumers through the
 * {@link LeadingMachine}; it leads once its own log and its partition both serve. A follower keeps
 * the machine up to date, ready to lead.
 *
 * <p>Shard thread only.
 */
public final class ConsumerController implements LogListener, PartitionListener {
    private static final long RETRY_MS = 5;
    private static final long REPAIR_RETRY_MS = 1_000;

    private final StreamController partition;
    private final GroupDirectory directory;
    private final Shard shard;
    private final LeaderHints hints;
    private final ReplicaLog log;
    private final GivenUpGroups givenUp;
    private final ConsumerJournal journal;
    private final LeadingMachine leader;
    private final DeadLetterPublisher deadLetters;
    private final OldestWritten oldestWritten;
    private final ChannelTable channels;
    private final DeliveryPump pump;
    private final GroupParticipant participant;
    private final PipelineServices pipelineServices;

    /** Exists while this replica leads a partition that has had a pipeline. */
    private @Nullable PipelineTerm pipelines;

    /**
     * Exists while groups or pipelines that are ahead of the partition keep this replica from
     * leading.
     */
    private @Nullable ReadersAhead ahead;

    private boolean leadQueued;
    private boolean logServes;
    private long seenEnd = -1;
    private long seenTerm = -1;
    private long seenLowMark = -1;

    /** Opens the controller from disk and attaches it to its partition. */
    public ConsumerController(
            long group,
            StreamController partition,
            GroupDirectory directory,
            ConsumerServices services) {
        this.partition = partition;
        this.directory = directory;
        this.shard = partition.shard();
        this.hints = services.leaders();
        StoredState state = StoredState.onDisk(shard.store(), group);
        this.log =
                new ReplicaLog(
                        group,
                        false,
                        ConsumerSnapshots.end(state),
                        state,
                        shard,
                        services.logs(),
                        this);
        this.givenUp = new GivenUpGroups(partition.place(), log, services.logs().reader().heap());
        this.journal = new ConsumerJournal(log, shard, services.logs().reader(), givenUp::because);
        this.leader = new LeadingMachine(journal, givenUp, partition, services, new Effects());
        this.deadLetters =
                new DeadLetterPublisher(
                        partition,
                        group,
                        new DeadLetterPublisher.Services(
                                directory,
                                services.buffers(),
                                services.traffic(),
                                services.clock(),
                                directory::groupName),
                        leader::step);
        this.oldestWritten = new OldestWritten(partition, services.clock());
        this.channels =
                new ChannelTable(
                        leader,
                        log,
                        partition.place().stream(),
                        directory,
                        services.traffic(),
                        this::deserted);
        this.pump =
                new DeliveryPump(
                        leader,
                        partition,
                        channels,
                        services.memory(),
                        directory,
                        new HeapLimit(leader, partition));
        this.participant = new GroupParticipant(log, leader, partition);
        this.pipelineServices =
                new PipelineServices(
                        directory::publish,
                        services.logs().reader(),
                        services.memory(),
                        services.traffic(),
                        services.clock());
        journal.beforeSnapshot(this::appendAll);
        partition.attach(this);
    }

    private void appendAll() {
        leader.appendAll();
        if (pipelines != null) {
            pipelines.appendAll();
        }
    }

    private void deserted(ObjectId group) {
        pump.forget(group);
    }

    /** Carries out the effects of the machine. */
    private final class Effects implements LeadingMachine.Performer {
        @Override
        public void handedOut(ConsumerEffect.Deliver delivery) {
            channels.handedOut(delivery);
        }

        @Override
        public void perform(ConsumerEffect effect, List<StoredBatch> batches, ConsumerReply reply) {
            switch (effect) {
                case ConsumerEffect.Deliver deliver -> channels.push(deliver, batches);
                case ConsumerEffect.SettleReply answer -> reply.settled(answer.results());
                case ConsumerEffect.Reply answer -> reply.outcome(answer.outcome());
                case ConsumerEffect.PublishDeadLetter letter -> deadLetters.publish(letter);
                case ConsumerEffect.Skipped skipped ->
                        directory.skipped(partition.place(), skipped);
                case ConsumerEffect.CommitApplied commit ->
                        participant.applied(commit.transaction());
                case ConsumerEffect.Barrier _ -> {}
                case ConsumerEffect.LanesMoved moved ->
                        leader.step(
                                new ConsumerInput.LanesCommitted(
                                        moved.group(), moved.promotions()));
                case ConsumerEffect.CreditChanged change -> channels.changeCredit(change);
                case ConsumerEffect.EpochStarted epoch -> pump.forget(epoch.group());
                case ConsumerEffect.MemberDismissed dismissed ->
                        channels.dismiss(dismissed.member());
            }
        }

        @Override
        public void handOut() {
            channels.passCreditOn();
            pump.run();
        }

        @Override
        public void failed() {
            endServing(StopReason.DEFECT);
        }
    }

    // ------------------------------------------------------------------ news of the logs

    @Override
    public void advanced(long committedEnd, long lowMark) {
        if (!leader.isLeading()) {
            lead();
            return;
        }
        if (partition.isServing() && partition.log().term() != seenTerm) {
            resume();
        }
        if (lowMark > seenLowMark) {
            seenLowMark = lowMark;
            leader.step(new ConsumerInput.LogTrimmed(lowMark));
        }
        if (committedEnd > seenEnd) {
            seenEnd = committedEnd;
            leader.step(new ConsumerInput.LogAdvanced(committedEnd));
        }
        leader.queueFlush();
        if (pipelines != null) {
            pipelines.queueFlush();
        }
    }

    private void resume() {
        seenTerm = partition.log().term();
        participant.resume();
    }

    @Override
    public void decided(Intent intent) {
        participant.decided(intent);
    }

    /** Takes the locks and decisions of a transaction controller. */
    public void received(TransactionMessage message) {
        participant.received(message);
    }

    /** The number of transactions that have held locks for more than a minute. Thread-safe. */
    public int overdue() {
        return participant.overdue();
    }

    @Override
    public void startServing(long term) {
        logServes = true;
        if (givenUp.reason() != null) {
            givenUp.chosen();
        }
        lead();
    }

    /**
     * Queues the start of a term: the machine may need reads from disk, which only the shard's own
     * thread does.
     */
    private void lead() {
        if (!leadQueued && isToLead()) {
            leadQueued = true;
            shard.execute(this::leadNow);
        }
    }

    private boolean isToLead() {
        return !leader.isLeading()
                && logServes
                && partition.isServing()
                && givenUp.reason() == null;
    }

    private void leadNow() {
        leadQueued = false;
        if (!isToLead()) {
            return;
        }
        if (!journal.lead()) {
            leadLater();
            return;
        }
        seenEnd = partition.log().committedEnd();
        seenLowMark = partition.log().lowMark();
        ReadersAhead found = ReadersAhead.of(journal, seenEnd);
        List<String> left = found.left(directory, partition);
        if (!left.isEmpty()) {
            ahead = found;
            journal.deposed();
            givenUp.untilDeleted(left);
            return;
        }
        found.removeGroups(journal, pipelineServices.clock().wallMs());
        if (leader.lead(seenLowMark, seenEnd)) {
            configure();
            if (leader.isLeading()) {
                resume();
            }
        }
    }

    private void leadLater() {
        if (givenUp.reason() == null) {
            leadQueued = true;
            shard.schedule(journal.isDamaged() ? REPAIR_RETRY_MS : RETRY_MS, this::leadNow);
        }
    }

    /**
     * Brings groups and pipelines in line with the schema. Called on every schema change of this
     * stream.
     */
    public void configure() {
        if (ahead != null && ahead.left(directory, partition).isEmpty()) {
            ahead = null;
            givenUp.deleted();
            lead();
        }
        if (!leader.isLeading()) {
            return;
        }
        for (ObjectId known : machine().groups()) {
            if (!directory.exists(known)) {
                leader.step(new ConsumerInput.DeleteGroup(known));
            }
        }
        directory.groupsOf(
                partition,
                machine().groups(),
                input -> {
                    // The lookup of a start offset takes time; meanwhile the group may have been
                    // deleted.
                    if (!(input instanceof ConsumerInput.GroupConfigured group)
                            || directory.exists(group.group())) {
                        leader.step(input);
                    }
                });
        configurePipelines();
    }

    private void configurePipelines() {
        if (pipelines == null && leader.isLeading() && PipelineTerm.isNeeded(journal, partition)) {
            try {
                pipelines = new PipelineTerm(journal, partition, pipelineServices, leader::tripped);
            } catch (InvariantViolation e) {
                leader.tripped(e);
            }
        }
        if (pipelines != null) {
            pipelines.configure();
        }
    }

    @Override
    public void durable(long end) {}

    @Override
    public void committed(long end) {
        journal.committed(end);
        leader.committed(end);
        if (pipelines != null) {
            pipelines.committed(end);
        }
    }

    @Override
    public void durableOnAll(long end) {}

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
    public void stopServing(long term, StopReason reason) {
        logServes = false;
        givenUp.logStopped(reason);
        endServing(reason);
    }

    private void endServing(StopReason reason) {
        leader.depose();
        deadLetters.stop();
        oldestWritten.clear();
        pump.clear();
        Failure failure =
                reason == StopReason.SHUTDOWN
                        ? Failures.of(
                                ErrorCode.SHUTTING_DOWN,
                                partition.place() + ": this node is going down")
                        : hints.notLeader(
                                partition.log().group(),
                                partition.place() + ": this node no longer leads it");
        channels.failAll(failure);
        PipelineTerm ended = pipelines;
        pipelines = null;
        if (ended != null) {
            ended.end(failure);
        }
    }

    /** Stops for good, as the partition is deleted or the node stops. */
    public void close(StopReason reason) {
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
        return leader.isLeading();
    }

    /** Why a request cannot be served now, and where to go. Nothing was done. Any thread. */
    public Failure notLeading() {
        return leader.notLeading();
    }

    /**
     * The leader of the pipelines; null unless this replica leads and the partition has had a
     * pipeline.
     */
    public @Nullable PipelineTerm pipelines() {
        return pipelines;
    }

    public ChannelTable channels() {
        return channels;
    }

    /** The machine, for reading only. */
    public ConsumerMachine machine() {
        return journal.machine();
    }

    public StreamController partition() {
        return partition;
    }

    public ReplicaLog log() {
        return log;
    }

    /** The system's clock has jumped: the timers for delays are set anew. Any thread. */
    public void clockJumped() {
        log.shard()
                .execute(() -> {
                    leader.queueFlush();
                    if (pipelines != null) {
                        pipelines.queueFlush();
                    }
                });
    }

    LeadingMachine leader() {
        return leader;
    }

    OldestWritten oldestWritten() {
        return oldestWritten;
    }

    /** Why the group's dead letters cannot be copied now, or null if they can. */
    @Nullable Failure deadLetterProblem(ObjectId group) {
        return deadLetters.problem(group);
    }
}
