package io.hadron.simulation.mirror;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.history.Rule;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.SimRecords.Fetched;
import io.hadron.simulation.client.SimOrderClient;
import io.hadron.simulation.client.Surroundings;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * A member that reads a copy through a group. It must get every unfinished record, and no other.
 */
final class Audience {
    private final Scene scene;
    private final long partition;
    private final ObjectId group;
    private final SortedMap<Long, Fetched> shown = new TreeMap<>();

    Audience(Scene scene, Surroundings around, QualifiedName stream, QualifiedName group) {
        this.scene = scene;
        this.partition = scene.partition(stream);
        this.group = scene.group(group);
        SimOrderClient.consume(
                around.forClient(),
                partition,
                this.group,
                record -> shown.put(record.offset(), record));
    }

    boolean isDone() {
        Broker leader = scene.cluster.leader(partition);
        ConsumerController consumers =
                leader == null ? null : leader.partitions().consumersOf(partition);
        GroupStatus status =
                consumers == null || !consumers.isLeading()
                        ? null
                        : consumers.machine().status(group);
        return status != null
                && status.progress().head() >= scene.end(partition)
                && status.progress().outstanding() == 0;
    }

    boolean hasGot(long offset) {
        return shown.containsKey(offset);
    }

    /** Checks that the member has missed only the records that were finished before it joined. */
    void check(Rule rule, LongPredicate finished) {
        Map<Long, Fetched> records = scene.log(partition).visible();
        for (Fetched record : shown.values()) {
            if (!Comparison.isSame(record, records.get(record.offset()))) {
                scene.broken(rule, "group " + group + " got the uncommitted " + record);
            }
        }
        for (Fetched record : records.values()) {
            if (!hasGot(record.offset())
                    && !finished.test(record.offset())
                    && !scene.mayBeGone(partition, record)) {
                scene.broken(rule, "group " + group + " has skipped " + record);
            }
        }
    }
}
