package io.hadron.control.consumer;

import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.model.ObjectId;
import io.hadron.proto.wire.Failure;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The schema as consumer controllers need it. Any thread. */
public interface GroupDirectory extends DeadLetterRoute {
    /** Whether the consumer group is defined now. */
    boolean exists(ObjectId group);

    /** The group's full name, for people. */
    String groupName(ObjectId group);

    /**
     * Passes on the definition of every group of the partition's stream as an input. A group whose
     * start offset must be looked up comes later. Shard thread.
     *
     * @param known groups that have begun already: their start offset is not looked up
     */
    void groupsOf(
            ReadablePartition partition, Collection<ObjectId> known, Consumer<ConsumerInput> then);

    /**
     * Messages were finished without a consumer. Counts them, and logs them if retention removed
     * them.
     */
    void skipped(PartitionPlace place, ConsumerEffect.Skipped skipped);

    /** Returns why the tier has not told a group's start offset, or null. Shard thread. */
    default @Nullable Failure startProblem(ReadablePartition partition, ObjectId group) {
        return null;
    }

    /** Whether the group stops at records of open transactions instead of passing them. */
    boolean waitsForTransactions(ObjectId group);

    /** Returns the refusal for the members of a following group, or null for a local group. */
    default @Nullable Failure readOnly(ObjectId group) {
        return null;
    }

    /** Returns the group's ack timeout, which bounds a member's wait for a batch; 0 = none. */
    default long ackTimeoutMs(ObjectId group) {
        return 0;
    }
}
