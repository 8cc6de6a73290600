package io.hadron.worker.plan;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.DelayedMessage;
import io.hadron.client.admin.GroupInfo;
import java.util.List;

/**
 * The consumer group of a stream {@code tasks}. Retention would lose waiting tasks, so the planner
 * trims the stream.
 */
public final class TaskGroup {
    /** Each trim is a record of the audit trail, so small ones are left out. */
    static final int LEAST_TRIM = 256;

    private final Admin admin;
    private final String group;
    private final String stream;

    public TaskGroup(HadronClient client, String group, String stream) {
        this.admin = client.admin();
        this.group = group;
        this.stream = stream;
    }

    /**
     * Deletes the finished messages at the start of the stream. Any worker may call this at any
     * time.
     */
    public void trim() {
        GroupInfo.Offsets offsets = partition().offsets();
        if (offsets.head() - offsets.lowMark() >= LEAST_TRIM) {
            long finished = TrimPoint.of(new Requests());
            if (finished - offsets.lowMark() >= LEAST_TRIM) {
                admin.trim(stream, 0, finished);
            }
        }
    }

    /** Leaves out the caller's own task. */
    Planner.Load load() {
        GroupInfo.Partition partition = partition();
        return new Planner.Load(Math.max(0, partition.lag() - 1), partition.heldBack().delayed());
    }

    private GroupInfo.Partition partition() {
        GroupInfo info = admin.group(group);
        if (!info.isComplete()) {
            throw new IllegalStateException(
                    "The leader of " + stream + " does not answer. Check hadron cluster status.");
        }
        return info.partitions().getFirst();
    }

    private final class Requests implements TrimPoint.Group {
        @Override
        public GroupInfo.Offsets offsets() {
            return partition().offsets();
        }

        @Override
        public long firstDelayed() {
            List<DelayedMessage> delayed = admin.delayed(group, 1);
            return delayed.isEmpty() ? -1 : delayed.getFirst().offset();
        }
    }
}
