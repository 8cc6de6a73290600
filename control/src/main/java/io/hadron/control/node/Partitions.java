package io.hadron.control.node;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.quota.DiskQuotas;
import io.hadron.control.stream.PartitionStart;
import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.NodeTier;
import io.hadron.control.tier.replica.ReplicaTier;
import io.hadron.control.transaction.TransactionController;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.PartitionLimits;
import io.hadron.core.replication.ReplicationInput;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The control groups that are open on this node. Reads are thread-safe; only {@link
 * ReplicaDirector} makes changes.
 *
 * <p>Only the metadata say whether a group exists: one that is missing here may wait for its turn
 * to open. {@link #partition(long)} and {@link #consumers} end that wait. They also count as a use,
 * and wake a dormant partition.
 */
public final class Partitions {
    private record Slot(ObjectId stream, int index) {}

    private final Map<Long, StreamController> byGroup = new ConcurrentHashMap<>();
    private final Map<Slot, StreamController> bySlot = new ConcurrentHashMap<>();
    private final Map<Long, ConsumerController> consumersByGroup = new ConcurrentHashMap<>();
    private final Map<Long, ConsumerController> consumersByPartition = new ConcurrentHashMap<>();
    private final Map<Long, TransactionController> transactions = new ConcurrentHashMap<>();
    private final LedSchedules schedules = new LedSchedules();
    private final DiskQuotas quotas = new DiskQuotas();
    private volatile boolean diskFull;
    private volatile @Nullable NodeTier tier;
    private volatile PartitionStart.Sender starts = (_, _) -> {};
    private volatile Function<ObjectId, String> letterStreams = _ -> LetterStreamRequests.UNDER_WAY;
    private volatile LongConsumer demand = _ -> {};
    private volatile Runnable onClockJump = () -> {};

    /** The default limits of a partition, with the node's maximum batch size. */
    public static PartitionLimits limits(int largestBatch) {
        PartitionLimits base = PartitionLimits.DEFAULT;
        return new PartitionLimits(
                largestBatch,
                base.maxUncommittedBytes(),
                base.maxProducers(),
                base.producerExpiryMs(),
                base.retryHorizonMs());
    }

    /** Sets the receiver of the control groups that callers look for. It must return at once. */
    void onDemand(LongConsumer receiver) {
        demand = receiver;
    }

    void sendStartsBy(PartitionStart.Sender sender) {
        starts = sender;
    }

    void requestLettersBy(LetterStreamRequests requests) {
        letterStreams = requests::request;
    }

    /** Asks for the stream of a group's own letters. Returns why it is missing. */
    String requestLetters(ObjectId group) {
        return letterStreams.apply(group);
    }

    /** Gives the node a tier. Call it before the first partition opens. */
    public void tierBy(NodeTier shared) {
        tier = shared;
    }

    /** Returns null if the node has no {@code tier.url}. */
    public @Nullable NodeTier tier() {
        return tier;
    }

    void onClockJump(Runnable action) {
        onClockJump = action;
    }

    void add(StreamController controller) {
        controller.dormancy().wakeBy(demand);
        controller.start().sendBy(starts);
        ReplicaTier.attach(controller, tier);
        byGroup.put(controller.log().group(), controller);
        bySlot.put(slot(controller), controller);
        controller.setDiskFull(diskFull);
        controller.limitBy(quotas);
    }

    /**
     * Tells the open partitions, and those that open later, whether the disk is full. Any thread.
     */
    public void setDiskFull(boolean full) {
        diskFull = full;
        all().forEach(each -> each.shard().execute(() -> each.setDiskFull(diskFull)));
    }

    void remove(StreamController controller) {
        byGroup.remove(controller.log().group());
        bySlot.remove(slot(controller));
        transactions.remove(controller.log().group());
    }

    void add(TransactionController controller) {
        transactions.put(controller.partition().log().group(), controller);
    }

    void add(ConsumerController controller) {
        consumersByGroup.put(controller.log().group(), controller);
        consumersByPartition.put(controller.partition().log().group(), controller);
    }

    void remove(ConsumerController controller) {
        consumersByGroup.remove(controller.log().group());
        consumersByPartition.remove(controller.partition().log().group());
    }

    private static Slot slot(StreamController controller) {
        return new Slot(controller.place().stream(), controller.place().index());
    }

    /** The partition with this control group id, or null. */
    public @Nullable StreamController partition(long group) {
        StreamController partition = byGroup.get(group);
        if (partition != null) {
            partition.dormancy().touch();
        }
        demand.accept(group);
        return partition;
    }

    /** As {@link #partition(long)}, for figures: it leaves the partition as it is. */
    public @Nullable StreamController peek(long group) {
        return byGroup.get(group);
    }

    /**
     * As {@link #partition(long)}, for a question that only a leader can answer. It is no use of a
     * partition that serves here.
     */
    public @Nullable StreamController consult(long group) {
        StreamController partition = byGroup.get(group);
        return partition != null && partition.isServing() ? partition : partition(group);
    }

    /** As {@link #consumers}, for figures. */
    public @Nullable ConsumerController peekConsumers(long group) {
        return consumersByGroup.get(group);
    }

    /** A partition of a stream, or null. */
    public @Nullable StreamController partition(ObjectId stream, int index) {
        return bySlot.get(new Slot(stream, index));
    }

    /** The consumer controller with this control group id, or null. */
    public @Nullable ConsumerController consumers(long group) {
        demand.accept(group);
        return consumersByGroup.get(group);
    }

    /**
     * The consumer controller of the partition with this control group id, or null if there is
     * none.
     */
    public @Nullable ConsumerController consumersOf(long partitionGroup) {
        return consumersByPartition.get(partitionGroup);
    }

    /** The log of an open control group, or null. */
    public @Nullable ReplicaLog log(long group) {
        StreamController partition = byGroup.get(group);
        if (partition != null) {
            return partition.log();
        }
        ConsumerController consumers = consumersByGroup.get(group);
        return consumers == null ? null : consumers.log();
    }

    /** Passes an answer of the cluster controller to a group's log. */
    void answer(long group, ReplicationInput answer) {
        ReplicaLog log = log(group);
        if (log != null) {
            log.shard().execute(() -> log.step(answer));
        }
    }

    /** Tells the controllers that wait for a time of the system's clock that it has jumped. */
    public void clockJumped() {
        consumersByGroup.values().forEach(ConsumerController::clockJumped);
        schedules.clockJumped();
        onClockJump.run();
    }

    /** See {@link ConsumerController#dropUnusedValues}. */
    public void dropUnusedValues() {
        consumersByGroup.values().forEach(ConsumerController::dropUnusedValues);
    }

    public DiskQuotas quotas() {
        return quotas;
    }

    public LedSchedules schedules() {
        return schedules;
    }

    /** The logs of all open control groups. */
    public List<ReplicaLog> logs() {
        List<ReplicaLog> logs = new ArrayList<>();
        byGroup.values().forEach(partition -> logs.add(partition.log()));
        consumersByGroup.values().forEach(consumers -> logs.add(consumers.log()));
        return logs;
    }

    /** Whether the control group has stopped on this node until an operator acts. */
    public boolean hasGivenUp(long group) {
        StreamController partition = byGroup.get(group);
        if (partition != null) {
            return partition.gaveUp() != null;
        }
        ConsumerController consumers = consumersByGroup.get(group);
        return consumers != null && consumers.gaveUp() != null;
    }

    /** The control groups that have stopped on this node until an operator acts. */
    public Set<Long> stopped() {
        Set<Long> stopped = new HashSet<>();
        byGroup.forEach((id, partition) -> {
            if (partition.gaveUp() != null) {
                stopped.add(id);
            }
        });
        consumersByGroup.forEach((id, consumers) -> {
            if (consumers.gaveUp() != null) {
                stopped.add(id);
            }
        });
        return stopped;
    }

    public Collection<StreamController> all() {
        return byGroup.values();
    }

    /** Returns the transaction controller whose log is this partition, or null. */
    public @Nullable TransactionController transactions(long group) {
        return transactions.get(group);
    }

    public Collection<TransactionController> transactions() {
        return transactions.values();
    }
}
