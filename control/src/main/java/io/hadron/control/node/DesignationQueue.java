package io.hadron.control.node;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.log.LogServices;
import io.hadron.control.log.PeerPayload;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.node.ReplicaLifecycle.Told;
import io.hadron.control.shard.Shard;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.PeerMessage.FenceRequest;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Holds the designations of a shard's idle partitions when many arrive at once, and carries them
 * out in slices. A partition in use, or one that a client asks for, does not wait. Of the others,
 * those that a leader has asked for go first, then those that this node leads.
 *
 * <p>A replica that waits here acts like one whose metadata lag. A closed replica answers nothing,
 * and opens with its newest designation.
 *
 * <p>Shard thread only, except for methods documented otherwise.
 */
final class DesignationQueue {
    private static final long FULL_WINDOW_MS = 10;

    /** A partition and its consumer controller, which take their turn together. */
    private static final class Pair {
        private @Nullable Told data;
        private @Nullable Told consumers;
    }

    private final Shard shard;
    private final Partitions partitions;
    private final ReplicaLifecycle replicas;
    private final LogServices services;
    private final BackgroundPace pace;
    private final TermWindow window;

    /** Designations in the shard's inbox that may come to wait here. */
    private final AtomicInteger arriving = new AtomicInteger();

    /** Null while nothing waits, since emptied tables keep their size. */
    private volatile @Nullable Waiting waiting;

    private static final class Waiting {
        private final Map<Long, Pair> byGroup = new HashMap<>();

        /** By leader: each asks for its logs in use first, but they connect at different times. */
        private final Map<NodeId, SequencedMap<Long, FenceRequest>> asked = new TreeMap<>();

        private final SequencedSet<Long> led = new LinkedHashSet<>();
        private final SequencedSet<Long> followed = new LinkedHashSet<>();
    }

    DesignationQueue(
            Shard shard,
            Partitions partitions,
            ReplicaLifecycle replicas,
            LogServices services,
            BackgroundPace pace) {
        this.shard = shard;
        this.partitions = partitions;
        this.replicas = replicas;
        this.services = services;
        this.pace = pace;
        this.window = new TermWindow(pace.terms());
    }

    Shard shard() {
        return shard;
    }

    /** Returns true if designations may be waiting. Thread-safe. */
    boolean isBusy() {
        return arriving.get() > 0 || waiting != null;
    }

    /** Passes a designation to the shard, behind the waiting ones of its partition. Thread-safe. */
    void tell(Told told) {
        shard.execute(() -> designate(told));
    }

    /** As {@link #tell}, but the designation waits if its partition is idle. Thread-safe. */
    void tellInTurn(Told told) {
        arriving.incrementAndGet();
        shard.execute(() -> {
            if (isUrgent(told)) {
                designate(told);
            } else {
                add(told);
            }
            arriving.decrementAndGet();
        });
    }

    private void designate(Told told) {
        Pair pair = find(told.partition());
        if (pair == null) {
            replicas.designate(told);
        } else {
            add(told);
            advance(told.partition());
        }
    }

    /** Transactions and Kafka's groups of all streams depend on the broker's own streams. */
    private boolean isUrgent(Told told) {
        ConsumerController consumers = partitions.consumersOf(told.partition());
        return isActive(partitions.log(told.partition()))
                || (consumers != null && isActive(consumers.log()))
                || told.stream().name().namespace().equals(NamespaceName.SYSTEM);
    }

    private static boolean isActive(@Nullable ReplicaLog log) {
        return log != null && (log.isServing() || log.isInUse());
    }

    private void add(Told told) {
        Waiting all = waiting;
        if (all == null) {
            all = new Waiting();
            waiting = all;
            pace.later(shard, this::slice);
        }
        Long partition = told.partition();
        Pair pair = all.byGroup.computeIfAbsent(partition, _ -> new Pair());
        if (told.id() == told.partition()) {
            pair.data = told;
        } else {
            pair.consumers = told;
            all.byGroup.put(told.id(), pair);
        }
        (leads(told) ? all.followed : all.led).remove(partition);
        (leads(told) ? all.led : all.followed).add(partition);
    }

    private boolean leads(Told told) {
        return told.group().leader().equals(services.self());
    }

    private @Nullable Pair find(long group) {
        Waiting all = waiting;
        return all == null ? null : all.byGroup.get(group);
    }

    /** Tells a follower that its term is established. */
    void established(ControlGroup group) {
        long id = group.id().value();
        Pair pair = find(id);
        Told told =
                pair == null
                        ? null
                        : group.kind() == ControlGroupKind.SPC ? pair.data : pair.consumers;
        ReplicaLog log = partitions.log(id);
        if (told != null) {
            add(told.with(group));
        } else if (log != null) {
            log.established(group.establishedTerm());
        }
    }

    /**
     * Passes on a message of another replica, and takes over its payload. Leaders ask a node that
     * has started for all its replicas, so that question alone does not open one at once.
     */
    void received(NodeId from, long group, PeerMessage message, PeerPayload payload) {
        Waiting all = waiting;
        if (all != null
                && message instanceof FenceRequest request
                && partitions.log(group) == null
                && all.byGroup.containsKey(group)) {
            all.asked.computeIfAbsent(from, _ -> new LinkedHashMap<>()).put(group, request);
            return;
        }
        advance(group);
        ReplicaLog log = partitions.log(group);
        if (log == null) {
            payload.release();
        } else {
            log.received(from, message, payload);
        }
    }

    /** Carries out the waiting designations of a control group's partition, if there are any. */
    void advance(long group) {
        Waiting all = waiting;
        Pair pair = find(group);
        if (all != null && pair != null) {
            carryOut(all, pair.data);
            carryOut(all, pair.consumers);
        }
    }

    private void carryOut(Waiting all, @Nullable Told told) {
        if (told == null) {
            return;
        }
        all.byGroup.remove(told.partition());
        all.byGroup.remove(told.id());
        all.led.remove(told.partition());
        all.followed.remove(told.partition());

        replicas.designate(told);
        ReplicaLog log = partitions.log(told.id());
        all.asked.forEach((leader, questions) -> {
            FenceRequest question = questions.remove(told.id());
            if (log != null && question != null) {
                log.received(leader, question, PeerPayload.Records.NONE);
            }
        });
        if (log != null && leads(told) && GroupPair.canBeHeld(told.group(), this::reaches)) {
            window.add(log, shard.nanoTime());
        }
    }

    private boolean reaches(NodeId node) {
        return node.equals(services.self()) || services.peers().isUp(node);
    }

    private void slice() {
        Waiting all = waiting;
        if (all == null) {
            return;
        }
        int left = pace.slice();
        all.asked.values().removeIf(Map::isEmpty);
        for (SequencedMap<Long, FenceRequest> questions : all.asked.values()) {
            left -=
                    advance(
                            questions.sequencedKeySet(),
                            Math.ceilDiv(pace.slice(), all.asked.size()));
        }
        left -= advance(all.led, Math.min(left, window.room(shard.nanoTime())));
        left -= advance(all.followed, left);
        if (all.byGroup.isEmpty()) {
            clear();
        } else if (left == pace.slice()) {
            shard.schedule(FULL_WINDOW_MS, this::slice);
        } else {
            pace.later(shard, this::slice);
        }
    }

    /** Returns the number of partitions that had their turn. */
    private int advance(SequencedSet<Long> lane, int most) {
        int done = 0;
        for (; done < most && !lane.isEmpty(); done++) {
            Long group = lane.getFirst();
            advance(group);
            lane.remove(group);
        }
        return done;
    }

    /** Drops all waiting designations. */
    void clear() {
        waiting = null;
        window.clear();
    }
}
