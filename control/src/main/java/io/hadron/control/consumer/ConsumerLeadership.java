package io.hadron.control.consumer;

import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.journal.LogMachine;
import io.hadron.control.session.Failures;
import io.hadron.control.session.LeaderHints;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.model.ObjectId;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Begins and ends the terms of the machines of a consumer controller. They lead once their log and
 * their partition both serve, and the node knows the cluster's time. Shard thread only.
 */
final class ConsumerLeadership {
    private static final long RETRY_MS = 5;
    private static final long REPAIR_RETRY_MS = 1_000;

    private final List<LogMachine> machines;
    private final ConsumerJournal journal;
    private final GivenUpGroups givenUp;
    private final ReadablePartition partition;
    private final Shard shard;
    private final LeaderHints hints;
    private final ConsumerController controller;

    /** The readers that keep this replica from leading. */
    private List<ReaderAhead> ahead = List.of();

    private boolean leadQueued;
    private boolean logServes;

    /** The journal leads, though the machines may still wait for the partition. */
    private boolean replayed;

    private long seenTerm = -1;

    /**
     * An object that has read beyond the end of its partition, without a recorded loss, as below
     * feature level 14. It would take new records for finished, so it must be deleted.
     */
    private record ReaderAhead(LogMachine machine, ObjectId id) {}

    ConsumerLeadership(
            List<LogMachine> machines,
            ConsumerJournal journal,
            GivenUpGroups givenUp,
            ReadablePartition partition,
            LeaderHints hints,
            ConsumerController controller) {
        this.machines = machines;
        this.journal = journal;
        this.givenUp = givenUp;
        this.partition = partition;
        this.shard = partition.shard();
        this.hints = hints;
        this.controller = controller;
    }

    void logServes() {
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
        return !controller.isLeading()
                && logServes
                && partition.isServing()
                && givenUp.reason() == null;
    }

    private void leadNow() {
        leadQueued = false;
        if (!isToLead()) {
            return;
        }
        if (!controller.clock().beginTerm()) {
            leadQueued = true;
            shard.schedule(RETRY_MS, this::leadNow);
            return;
        }
        if (!replayed && !journal.lead(partition.losses().any())) {
            leadLater();
            return;
        }
        replayed = true;
        long end = partition.log().committedEnd();
        long firstOffset = partition.firstOffset();
        if (awaitsOffsetsBeyond(end) || stopsForReadersBeyond(end)) {
            return;
        }
        for (LogMachine machine : machines) {
            if (!machine.lead(firstOffset, end)) {
                endTerm(StopReason.LOG_LOST);
                return;
            }
        }
        configure();
        if (controller.isLeading()) {
            resume();
        }
    }

    private void leadLater() {
        if (givenUp.reason() == null) {
            leadQueued = true;
            if (journal.slices().wasCut()) {
                journal.slices().inNextTurn(this::leadNow);
            } else {
                shard.schedule(journal.isDamaged() ? REPAIR_RETRY_MS : RETRY_MS, this::leadNow);
            }
        }
    }

    /** Has the partition cover the lost offsets that a machine knows. Its commit ends the wait. */
    private boolean awaitsOffsetsBeyond(long end) {
        long known = machines.stream().mapToLong(LogMachine::knownEnd).max().orElse(0);
        partition.losses().cover(known);
        return known > end && partition.losses().any();
    }

    private boolean stopsForReadersBeyond(long end) {
        List<ReaderAhead> found = new ArrayList<>();
        for (LogMachine machine : machines) {
            machine.readersBeyond(end).forEach(id -> found.add(new ReaderAhead(machine, id)));
        }
        List<String> names = namesOfExisting(found);
        if (names.isEmpty()) {
            return false;
        }
        ahead = found;
        replayed = false;
        journal.deposed();
        givenUp.untilDeleted(names);
        return true;
    }

    private static List<String> namesOfExisting(List<ReaderAhead> readers) {
        return readers.stream()
                .map(reader -> reader.machine.describe(reader.id))
                .filter(Objects::nonNull)
                .toList();
    }

    void configure() {
        if (!ahead.isEmpty() && namesOfExisting(ahead).isEmpty()) {
            ahead = List.of();
            givenUp.deleted();
            lead();
        }
        for (LogMachine machine : machines) {
            if (controller.isLeading()) {
                machine.configure();
            }
        }
    }

    void partitionAdvanced(long committedEnd, long firstOffset) {
        if (!controller.isLeading()) {
            lead();
            return;
        }
        if (partition.isServing() && partition.log().term() != seenTerm) {
            resume();
        }
        for (LogMachine machine : machines) {
            machine.advanced(committedEnd, firstOffset);
        }
    }

    private void resume() {
        seenTerm = partition.log().term();
        machines.forEach(LogMachine::resume);
    }

    void logStopped(StopReason reason) {
        logServes = false;
        givenUp.logStopped(reason);
        endTerm(reason);
    }

    void endTerm(StopReason reason) {
        replayed = false;
        journal.deposed();
        Failure failure =
                reason == StopReason.SHUTDOWN
                        ? Failures.of(
                                ErrorCode.SHUTTING_DOWN,
                                partition.place() + ": this node is going down")
                        : hints.notLeader(
                                partition.log().group(),
                                partition.place() + ": this node no longer leads it");
        machines.forEach(machine -> machine.end(failure));
    }
}
