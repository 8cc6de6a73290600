package io.hadron.simulation;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.stream.StreamController;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.core.consumer.model.OffsetFate;
import io.hadron.core.model.ObjectId;
import io.hadron.history.History;
import io.hadron.history.Observation;
import io.hadron.history.Observation.FinalRecord;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.MemberLink;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.cluster.Cluster;
import io.hadron.simulation.controller.SimGroup;
import io.hadron.storage.memory.DiskView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Reads everything that the cluster holds after all faults have healed, and adds it to the history.
 */
final class FinalRead {

    private static final String LETTER_GROUP = "hadron-dl-group=";
    private static final String LETTER_OFFSET = "hadron-dl-offset=";
    private static final String LETTER_ATTEMPTS = "hadron-dl-attempts=";

    private final Cluster cluster;
    private final History history;
    private final SimRecords records = new SimRecords();

    FinalRead(Cluster cluster, History history) {
        this.cluster = cluster;
        this.history = history;
    }

    /**
     * Reads the stream, the consumer groups and the dead letters.
     *
     * @return problems that are obvious without the history checker
     */
    List<String> read() {
        long group = cluster.port().controller().ids().stream();
        StreamController stream = Objects.requireNonNull(leader(group).stream());
        long lowMark = lowMark(stream);
        List<FinalRecord> all =
                read(group).stream()
                        .filter(record -> record.offset() >= lowMark)
                        .map(record ->
                                new FinalRecord(record.offset(), record.term(), record.value()))
                        .toList();
        history.add(new Observation.FinalPartition(MemberLink.PARTITION, lowMark, all));
        List<SimRecords.Fetched> letters = read(cluster.port().controller().ids().letters());
        cluster.port()
                .controller()
                .consumerGroups()
                .forEach(consumers -> readGroup(lowMark, consumers, letters));
        compareReplicas();
        long allowed = cluster.retention().allowed(group);
        return stream.firstOffset() > allowed
                ? List.of(
                        "P1: the low mark is "
                                + stream.firstOffset()
                                + ", retention allowed "
                                + allowed)
                : List.of();
    }

    /** Whether the disks of all members have caught up with their logs. */
    boolean isWritten() {
        return cluster.replicas().stream()
                .filter(this::isMember)
                .allMatch(replica -> {
                    ReplicaLog log = replica.log();
                    return log.unsureFrom() >= log.endOffset()
                            && cluster.written(replica.node()).bounds(log.group()).end()
                                    == log.endOffset();
                });
    }

    void compareReplicas() {
        cluster.replicas().stream()
                .filter(this::isMember)
                .forEach(replica -> cluster.audit().checkReplica(replica.log(), replica.node()));
    }

    /**
     * Whether the node still belongs to the replica's set. Nodes that are leaving the set, or have
     * stopped the group, are not brought up to date.
     */
    private boolean isMember(Cluster.Replica replica) {
        return !replica.hasGivenUp()
                && cluster.port()
                        .controller()
                        .group(replica.log().group())
                        .replicas()
                        .contains(replica.node());
    }

    private Broker leader(long group) {
        return Objects.requireNonNull(cluster.leader(group));
    }

    /** Reads the whole log from the leader's disk. All of it is committed by now. */
    private List<SimRecords.Fetched> read(long group) {
        DiskView disk = cluster.written(leader(group).node());
        List<SimRecords.Fetched> found = new ArrayList<>();
        long at = disk.bounds(group).lowMark();
        for (ByteBuffer batch = disk.batch(group, at);
                batch != null;
                batch = disk.batch(group, at)) {
            found.addAll(records.decode(batch));
            at = io.hadron.storage.BatchFrame.lastOffset(batch, 0) + 1;
        }
        return found;
    }

    /**
     * The highest low mark that is known. An earlier leader may have trimmed more than the current
     * one; the consumer groups know about it.
     */
    private long lowMark(StreamController stream) {
        long lowMark = stream.firstOffset();
        for (SimGroup group : cluster.port().controller().consumerGroups()) {
            if (machine().explain(group.id(), lowMark)
                    instanceof OffsetFate.BelowFirstOffset(long mark)) {
                lowMark = mark;
            }
        }
        return lowMark;
    }

    private ConsumerMachine machine() {
        long group = cluster.port().controller().ids().consumers();
        ConsumerController consumers = Objects.requireNonNull(leader(group).consumers());
        return consumers.machine();
    }

    private void readGroup(long lowMark, SimGroup group, List<SimRecords.Fetched> letters) {
        ConsumerMachine machine = machine();
        ObjectId id = group.id();
        long head = Objects.requireNonNull(machine.status(id)).progress().head();
        var outstanding = new TreeSet<Long>();
        for (long offset = lowMark; offset < head; offset++) {
            if (!(machine.explain(id, offset) instanceof OffsetFate.Finished)) {
                outstanding.add(offset);
            }
        }
        String name =
                Objects.requireNonNull(cluster.port().controller().state().group(id))
                        .name()
                        .toString();
        var copies = new ArrayList<Observation.DeadLetter>();
        for (SimRecords.Fetched letter : letters) {
            if (letter.headers().contains(LETTER_GROUP + name)) {
                copies.add(
                        new Observation.DeadLetter(
                                number(letter, LETTER_OFFSET),
                                (int) number(letter, LETTER_ATTEMPTS)));
            }
        }
        if (group.isOrdered()) {
            history.add(new Observation.Ordered(id.toString()));
        }
        history.add(
                new Observation.FinalGroup(
                        id.toString(),
                        MemberLink.PARTITION,
                        head,
                        outstanding,
                        group.policy().maxDeliveries(),
                        copies));
    }

    private static long number(SimRecords.Fetched letter, String header) {
        return letter.headers().stream()
                .filter(text -> text.startsWith(header))
                .mapToLong(text -> Long.parseLong(text.substring(header.length())))
                .findFirst()
                .orElseThrow();
    }
}
