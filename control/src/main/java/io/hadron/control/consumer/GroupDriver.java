package io.hadron.control.consumer;

import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.journal.LogMachine;
import io.hadron.control.journal.StoredMachine;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.ConsumerEntryCodec;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.model.NamingText;
import io.hadron.core.model.ObjectId;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ObjectBacklog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The consumer groups of one replica: connects the {@link LeadingMachine} to the parts that carry
 * out its effects. Shard thread only.
 */
final class GroupDriver implements LogMachine {
    final LeadingMachine leader;
    final DeadLetterPublisher deadLetters;
    final OldestWritten oldestWritten;
    final ChannelTable channels;
    final GroupParticipant participant;
    final DeliveryPump pump;
    final GroupLimits limits;
    final AddedGroups added;

    private final StoredGroups stored = new StoredGroups();
    private final ConsumerJournal journal;
    private final ReadablePartition partition;
    private final GroupDirectory directory;

    private final Runnable onDefect;
    private long seenEnd;
    private long seenFirstOffset;

    /**
     * @param onDefect runs at the end of a turn in which a machine has failed; it must end the term
     */
    GroupDriver(
            ConsumerJournal journal,
            GivenUpGroups givenUp,
            ReadablePartition partition,
            GroupDirectory directory,
            ConsumerServices services,
            Runnable onDefect) {
        ReplicaLog log = journal.log();
        this.journal = journal;
        this.partition = partition;
        this.directory = directory;
        this.onDefect = onDefect;
        this.leader =
                new LeadingMachine(journal, stored, givenUp, partition, services, new Effects());
        this.deadLetters =
                new DeadLetterPublisher(
                        partition,
                        log.group(),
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
                        leader, log, partition, directory, services.traffic(), this::deserted);
        this.limits = new GroupLimits(leader, partition, log, channels);
        this.added = new AddedGroups(leader, partition, log);
        this.pump =
                new DeliveryPump(
                        leader,
                        partition,
                        channels,
                        services.memory(),
                        directory,
                        new HeapLimit(leader, partition),
                        limits);
        this.participant = new GroupParticipant(log, leader, partition);
    }

    private void deserted(ObjectId group) {
        pump.forget(group);
    }

    /** Carries out the effects of the machine. */
    private final class Effects implements LeadingMachine.Performer {
        @Override
        public void handedOut(ConsumerEffect.Deliver delivery) {
            channels.handedOut(delivery);
            limits.handedOut(delivery);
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
                case ConsumerEffect.ReservationRenewed renewed ->
                        leader.step(
                                new ConsumerInput.ReservationCommitted(
                                        renewed.group(), renewed.generation(), renewed.end()));
                case ConsumerEffect.CreditChanged change -> channels.changeCredit(change);
                case ConsumerEffect.EpochStarted epoch -> {
                    pump.forget(epoch.group());
                    pump.endStall(epoch.group());
                }
                case ConsumerEffect.MemberDismissed dismissed ->
                        channels.dismiss(dismissed.member());
            }
        }

        @Override
        public void handOut() {
            channels.passCreditOn();
            limits.beginTurn();
            pump.run();
            limits.endTurn();
        }

        @Override
        public void failed() {
            onDefect.run();
        }
    }

    @Override
    public StoredMachine stored() {
        return stored;
    }

    @Override
    public List<ObjectId> readersBeyond(long end) {
        return machine().groups().stream()
                .filter(id -> Objects.requireNonNull(machine().report(id)).head() > end)
                .toList();
    }

    @Override
    public long knownEnd() {
        return machine().knownEnd();
    }

    @Override
    public @Nullable String describe(ObjectId reader) {
        return directory.exists(reader) ? "the group " + directory.groupName(reader) : null;
    }

    @Override
    public boolean lead(long firstOffset, long committedEnd) {
        seenEnd = committedEnd;
        seenFirstOffset = firstOffset;
        // The machine cannot lead with these groups, so their deletion is logged first.
        for (ObjectId id : readersBeyond(committedEnd)) {
            byte[] record = ConsumerEntryCodec.encode(List.of(new ConsumerEntry.GroupRemoved(id)));
            machine().replay(ByteBuffer.wrap(record));
            journal.append(stored, record, leader.wallMs());
        }
        return leader.lead(firstOffset, committedEnd);
    }

    @Override
    public void configure() {
        limits.configure();
        for (ObjectId known : machine().groups()) {
            if (!directory.exists(known)) {
                leader.step(new ConsumerInput.DeleteGroup(known));
            }
        }
        directory.groupsOf(
                partition,
                machine().groups(),
                input -> {
                    if (!(input instanceof ConsumerInput.GroupConfigured group)) {
                        leader.step(input);
                    } else if (directory.exists(group.group())) {
                        // It may have been deleted during the lookup of its start offset.
                        added.configure(group);
                    }
                });
    }

    @Override
    public void resume() {
        participant.resume();
    }

    @Override
    public void advanced(long committedEnd, long firstOffset) {
        if (firstOffset > seenFirstOffset) {
            seenFirstOffset = firstOffset;
            leader.step(new ConsumerInput.LogTrimmed(firstOffset));
        }
        if (committedEnd > seenEnd) {
            seenEnd = committedEnd;
            leader.step(new ConsumerInput.LogAdvanced(committedEnd));
        }
        leader.queueFlush();
    }

    @Override
    public void queueFlush() {
        leader.queueFlush();
    }

    @Override
    public void appendAll() {
        leader.appendAll();
    }

    @Override
    public void committed(long end) {
        leader.committed(end);
    }

    @Override
    public void end(Failure why) {
        leader.depose();
        deadLetters.stop(why);
        oldestWritten.clear();
        pump.clear();
        limits.end();
        added.end();
        channels.failAll(why);
    }

    @Override
    public List<ObjectBacklog> backlog() {
        return new GroupBacklog(machine(), partition).count();
    }

    @Override
    public List<NamingText> trimWarnings(long firstOffset) {
        return new GroupBacklog(machine(), partition)
                .trimWarnings(firstOffset, directory::groupName);
    }

    private ConsumerMachine machine() {
        return stored.machine();
    }
}
