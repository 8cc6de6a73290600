package io.hadron.kafka.group;

import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.group.coordinator.Coordinator;
import io.hadron.kafka.topic.Topics;
import io.hadron.server.api.access.KafkaGroupNeeds;
import io.hadron.server.api.access.Right;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.coordinator.group.GroupCoordinator;

/** Answers OffsetFetch. Only a loaded coordinator may say that a partition has no offset. */
record OffsetFetches(Coordinator coordinator) {

    void fetch(Exchange<OffsetFetchRequest> exchange) throws InterruptedException {
        GroupCall call = new GroupCall(exchange);
        // An offset can have 4 KiB of metadata, so repeated groups and partitions get one answer.
        Map<String, OffsetFetchRequestGroup> asked = new LinkedHashMap<>();
        exchange.request().groups().forEach(group -> asked.putIfAbsent(group.groupId(), group));
        call.answer(
                GroupCall.each(
                        asked.values(),
                        group -> fetch(exchange, call, group.duplicate()),
                        (group, error) ->
                                OffsetFetchResponse.groupError(group, error, exchange.version())),
                groups -> new OffsetFetchResponse.Builder(groups).build(exchange.version()));
    }

    private CompletableFuture<OffsetFetchResponseGroup> fetch(
            Exchange<OffsetFetchRequest> exchange, GroupCall call, OffsetFetchRequestGroup asked)
            throws InterruptedException {
        GroupCoordinator groups =
                call.enter(coordinator, asked.groupId(), KafkaGroupNeeds.view(asked.groupId()));
        coordinator.awaitTopics();
        List<OffsetFetchResponseTopics> forbidden = new ArrayList<>();
        if (asked.topics() != null) {
            List<OffsetFetchRequestTopics> allowed = new ArrayList<>();
            Set<TopicPartition> seen = new HashSet<>();
            for (OffsetFetchRequestTopics topic : asked.topics()) {
                topic.partitionIndexes()
                        .removeIf(index -> !seen.add(new TopicPartition(topic.name(), index)));
                if (call.refusal(Topics.needs(Right.VIEW, topic.name())) == null) {
                    // The id hides the offsets of an earlier topic with this name.
                    allowed.add(topic.setTopicId(call.idOf(topic.name())));
                } else {
                    forbidden.add(forbidden(topic));
                }
            }
            asked.setTopics(allowed);
        }
        return groups.fetchOffsets(exchange.context(), asked, exchange.request().requireStable())
                .thenCompose(coordinator::certain)
                .thenApply(found -> {
                    if (found.errorCode() != 0) {
                        return OffsetFetchResponse.groupError(
                                asked, Errors.forCode(found.errorCode()), exchange.version());
                    }
                    if (asked.topics() == null) {
                        dropCleared(found);
                    }
                    found.topics().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .filter(offset ->
                                    offset.committedLeaderEpoch() == OffsetInstalls.COPIED)
                            .forEach(offset -> offset.setCommittedLeaderEpoch(-1));
                    var shown =
                            found.topics().stream()
                                    .filter(topic ->
                                            asked.topics() != null || call.shows(topic.name()));
                    return found.setTopics(Stream.concat(shown, forbidden.stream()).toList());
                });
    }

    /** A link stores -1 for an offset that its source no longer has. */
    private static void dropCleared(OffsetFetchResponseGroup group) {
        for (OffsetFetchResponseTopics topic : group.topics()) {
            topic.setPartitions(
                    topic.partitions().stream()
                            .filter(each ->
                                    each.committedOffset() >= 0
                                            || each.committedLeaderEpoch() != OffsetInstalls.COPIED)
                            .toList());
        }
        group.setTopics(
                group.topics().stream().filter(topic -> !topic.partitions().isEmpty()).toList());
    }

    private static OffsetFetchResponseTopics forbidden(OffsetFetchRequestTopics topic) {
        OffsetFetchResponseTopics answer = new OffsetFetchResponseTopics().setName(topic.name());
        for (int index : topic.partitionIndexes()) {
            answer.partitions()
                    .add(
                            new OffsetFetchResponsePartitions()
                                    .setPartitionIndex(index)
                                    .setCommittedOffset(-1)
                                    .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()));
        }
        return answer;
    }
}
