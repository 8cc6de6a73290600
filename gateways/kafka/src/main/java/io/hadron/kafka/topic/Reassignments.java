package io.hadron.kafka.topic;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.placement.Placement;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.kafka.api.Exchange;
import io.hadron.server.api.AdminOperations;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.access.Right;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsResponse;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/**
 * Answers AlterPartitionReassignments, which sets only the number of a topic's replicas. Blocks.
 */
record Reassignments(long largestRecord) {
    /** Bounds the memory of an answer, in which each partition may have a message. */
    private static final int MAX_PARTITIONS = 2 * StreamSpec.MAX_PARTITIONS;

    void alter(Exchange<AlterPartitionReassignmentsRequest> exchange) throws InterruptedException {
        AlterPartitionReassignmentsRequestData request = exchange.request().data();
        var response =
                new AlterPartitionReassignmentsResponseData()
                        .setErrorMessage(null)
                        .setAllowReplicationFactorChange(request.allowReplicationFactorChange());
        if (request.topics().stream()
                        .mapToLong(topic -> Math.max(1, topic.partitions().size()))
                        .sum()
                > MAX_PARTITIONS) {
            response.setErrorCode(Errors.POLICY_VIOLATION.code())
                    .setErrorMessage("a request may reassign " + MAX_PARTITIONS + " partitions");
        } else {
            Catalog catalog = new Catalog(exchange.door());
            Set<String> repeated = Refusals.repeated(request.topics(), ReassignableTopic::name);
            Map<Wish, ObjectEdit> edits = new LinkedHashMap<>();
            for (ReassignableTopic topic : request.topics()) {
                Wish wish = new Wish(topic, request.allowReplicationFactorChange());
                edits.put(
                        wish,
                        ObjectEdit.ofTopic(Errors.INVALID_REPLICA_ASSIGNMENT, wish)
                                .invalidIf(
                                        repeated.contains(topic.name()), TopicChanges.NAMED_TWICE)
                                .needing(
                                        catalog,
                                        AdminOperations.APPLY.name(),
                                        Topics.needs(Right.MANAGE, topic.name())));
            }
            ObjectEdit.run(exchange.door(), edits.values(), false);
            edits.forEach((wish, edit) -> response.responses().add(wish.result(edit.error())));
        }
        exchange.answer(new AlterPartitionReassignmentsResponse(response));
    }

    /** The partitions of one topic. Those that are valid succeed or fail together. */
    private final class Wish implements ObjectEdit.Rule {
        private final ReassignableTopic topic;
        private final boolean mayChangeFactor;
        private final Map<Integer, ApiError> refused = new TreeMap<>();

        Wish(ReassignableTopic topic, boolean mayChangeFactor) {
            this.topic = topic;
            this.mayChangeFactor = mayChangeFactor;
        }

        @Override
        public @Nullable ChangeSet changeAt(MetadataView view) {
            refused.clear();
            StreamInfo stream = Topics.existing(view, topic.name());
            Map<Integer, List<Integer>> valid = new TreeMap<>();
            for (ReassignablePartition partition : topic.partitions()) {
                try {
                    check(view, stream, partition);
                    valid.put(partition.partitionIndex(), partition.replicas());
                } catch (ApiException e) {
                    refused.put(partition.partitionIndex(), Refusals.of(e));
                }
            }
            if (valid.isEmpty()) {
                return null;
            }
            int factor = Assignments.factor(List.copyOf(valid.values()));
            if (factor < Topics.factor(stream) && valid.size() < stream.spec().partitions()) {
                throw new InvalidReplicaAssignmentException(
                        "all partitions of a topic have the same number of replicas; name all of them to lower it");
            }
            return ObjectEdit.put(
                    TopicConfigs.of(view, stream, largestRecord)
                            .withFactor(factor, Placement.usable(view))
                            .document(stream.name()));
        }

        private void check(MetadataView view, StreamInfo stream, ReassignablePartition partition) {
            ControlGroup group = Topics.partition(view, stream, partition.partitionIndex());
            if (group == null) {
                throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception();
            }
            boolean moving = ReplicaMoves.of(view, stream, group).isPresent();
            List<Integer> brokers = partition.replicas();
            if (brokers == null) {
                throw moving
                        ? new InvalidReplicaAssignmentException(
                                "a move cannot be cancelled; assign the former number of replicas")
                        : Errors.NO_REASSIGNMENT_IN_PROGRESS.exception();
            }
            boolean sameFactor = Assignments.factor(List.of(brokers)) == Topics.factor(stream);
            if (!ReplicaMoves.ids(view.nodes().stream().map(NodeInfo::id)).containsAll(brokers)) {
                throw new InvalidReplicaAssignmentException(
                        "the assignment names an unknown broker");
            }
            if (!sameFactor && !mayChangeFactor) {
                throw new InvalidReplicationFactorException(
                        "the request forbids another replication factor");
            }
            // A success would tell an operator that a node is being emptied.
            if (sameFactor
                    && !moving
                    && !ReplicaMoves.ids(group.replicas().stream()).containsAll(brokers)) {
                throw new InvalidReplicaAssignmentException(
                        "the topic has this number of replicas, and the cluster places them by itself; empty a node with: hadron node drain");
            }
        }

        ReassignableTopicResponse result(ApiError ofTopic) {
            var result = new ReassignableTopicResponse().setName(topic.name());
            for (ReassignablePartition partition : topic.partitions()) {
                ApiError error = refused.getOrDefault(partition.partitionIndex(), ofTopic);
                result.partitions()
                        .add(
                                new ReassignablePartitionResponse()
                                        .setPartitionIndex(partition.partitionIndex())
                                        .setErrorCode(error.error().code())
                                        .setErrorMessage(error.message()));
            }
            return result;
        }
    }
}
