package io.hadron.control.consumer;

import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.GroupReport;
import io.hadron.core.model.DormantMark;
import io.hadron.core.model.SchemaObject;

/**
 * Says whether the consumer groups of a partition can do without their leader. Shard thread only.
 */
final class IdleGroups {
    private IdleGroups() {}

    /**
     * Returns the wall time at which the leader has work again; 0 if it has some now. A lag without
     * members is no work.
     */
    static long untilMs(ConsumerController controller) {
        if (!controller.channels().isEmpty()) {
            return 0;
        }
        ReadablePartition partition = controller.partition();
        for (SchemaObject.GroupInfo group :
                partition.metadata().groupsOf(partition.place().stream())) {
            GroupReport report = controller.machine().report(group.id());
            if (report == null || report.needsLeader()) {
                return 0;
            }
        }
        long dueMs = controller.machine().nextDeadlineMs();
        return dueMs == DormantMark.NEVER ? dueMs : dueMs + controller.clock().wallAheadMs();
    }
}
