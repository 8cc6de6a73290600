package io.hadron.kafka.topic;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.kafka.api.Exchange;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.access.Right;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.ElectLeadersRequest;
import org.apache.kafka.common.requests.ElectLeadersResponse;
import org.jspecify.annotations.Nullable;

/**
 * Answers ElectLeaders. The cluster elects and balances leaders by itself, so each leader is the
 * preferred one, and the request only tells which partitions lack one. Blocks.
 */
final class Elections {
    private Elections() {}

    static void elect(Exchange<ElectLeadersRequest> exchange) throws InterruptedException {
        ElectLeadersRequestData request = exchange.request().data();
        ApiError failure = failure(request.electionType());
        Catalog catalog = new Catalog(exchange.door());
        catalog.catchUpOnce();
        MetadataView view = catalog.view();
        var response = new ElectLeadersResponseData();
        if (request.topicPartitions() == null) {
            Topics.visible(catalog, view)
                    .forEach(stream ->
                            response.replicaElectionResults()
                                    .add(leaderless(view, stream, failure)));
        } else {
            for (var topic : request.topicPartitions()) {
                ApiError refusal = Refusals.onTopic(catalog, "METADATA", Right.VIEW, topic.topic());
                StreamInfo stream = Topics.find(view, topic.topic());
                var result = new ReplicaElectionResult().setTopic(topic.topic());
                for (int index : topic.partitions()) {
                    ControlGroup group =
                            stream == null ? null : Topics.partition(view, stream, index);
                    result.partitionResult()
                            .add(
                                    row(
                                            index,
                                            refusal.isFailure()
                                                    ? refusal
                                                    : outcome(view, group, failure)));
                }
                response.replicaElectionResults().add(result);
            }
        }
        exchange.answer(new ElectLeadersResponse(response));
    }

    private static ApiError failure(byte type) {
        if (type != ElectionType.PREFERRED.value && type != ElectionType.UNCLEAN.value) {
            throw new InvalidRequestException("unknown election type " + type);
        }
        return new ApiError(
                type == ElectionType.PREFERRED.value
                        ? Errors.PREFERRED_LEADER_NOT_AVAILABLE
                        : Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                "a leader needs a majority of the replicas; see: hadron cluster status");
    }

    private static ReplicaElectionResult leaderless(
            MetadataView view, StreamInfo stream, ApiError failure) {
        return new ReplicaElectionResult()
                .setTopic(Topics.name(stream))
                .setPartitionResult(
                        view.controlGroupsOf(ControlGroupKind.SPC, stream.id()).stream()
                                .filter(group -> !isLed(view, group))
                                .map(group -> row(group.partition(), failure))
                                .toList());
    }

    private static ApiError outcome(
            MetadataView view, @Nullable ControlGroup group, ApiError failure) {
        if (group == null) {
            return new ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        return isLed(view, group) ? new ApiError(Errors.ELECTION_NOT_NEEDED) : failure;
    }

    private static boolean isLed(MetadataView view, ControlGroup group) {
        return view.isUp(Dormancy.contact(view, group))
                && group.replicas().stream().filter(view::isUp).count()
                        > group.replicas().size() / 2;
    }

    private static PartitionResult row(int index, ApiError error) {
        return new PartitionResult()
                .setPartitionId(index)
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
    }
}
