package io.hadron.kafka.topic;

import java.util.List;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;

/** Checks manual assignments. Only their numbers count, since the cluster places the replicas. */
final class Assignments {
    private Assignments() {}

    /**
     * Returns the common length of one or more lists of brokers, or throws an {@code ApiException}.
     */
    static int factor(List<List<Integer>> partitions) {
        int factor = partitions.getFirst().size();
        for (List<Integer> brokers : partitions) {
            if (brokers.isEmpty()
                    || brokers.stream().filter(id -> id >= 0).distinct().count() < brokers.size()) {
                throw new InvalidReplicaAssignmentException(
                        "a partition needs one or more different brokers");
            }
            if (brokers.size() != factor) {
                throw new InvalidReplicaAssignmentException(
                        "all partitions of a topic have the same number of replicas");
            }
        }
        return factor;
    }

    static int factor(CreatableTopic topic) {
        if (topic.numPartitions() != -1 || topic.replicationFactor() != -1) {
            throw new InvalidRequestException("an assignment needs -1 for partitions and replicas");
        }
        for (int index = 0; index < topic.assignments().size(); index++) {
            if (topic.assignments().find(index) == null) {
                throw new InvalidReplicaAssignmentException(
                        "the assignment lacks partition " + index);
            }
        }
        return factor(
                topic.assignments().stream().map(CreatableReplicaAssignment::brokerIds).toList());
    }
}
