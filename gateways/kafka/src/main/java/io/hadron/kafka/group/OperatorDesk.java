package io.hadron.kafka.group;

import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.kafka.group.coordinator.Coordinator;
import io.hadron.kafka.topic.Topics;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.KafkaCopied;
import io.hadron.proto.wire.KafkaCopies;
import io.hadron.proto.wire.KafkaGroupState;
import io.hadron.proto.wire.KafkaPosition;
import io.hadron.proto.wire.KafkaStreamPositions;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressPage;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.kafkagroup.KafkaGroupDesk;
import io.hadron.server.kafka.KafkaHost;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.jspecify.annotations.Nullable;

/**
 * Carries out {@code hadron group} on the groups of this node, with the requests of Kafka's tools.
 */
record OperatorDesk(KafkaHost host, Coordinator coordinator) implements KafkaGroupDesk {

    @FunctionalInterface
    private interface Work<T> {
        T run() throws InterruptedException;
    }

    @Override
    public List<String> ids() throws RequestFailure, InterruptedException {
        return translated(
                        "",
                        () ->
                                coordinator.list(
                                        context(ApiKeys.LIST_GROUPS), new ListGroupsRequestData()))
                .stream()
                .map(ListedGroup::groupId)
                .toList();
    }

    @Override
    public @Nullable KafkaGroupState describe(String id)
            throws RequestFailure, InterruptedException {
        return translated(id, () -> find(id)).orElse(null);
    }

    private Optional<KafkaGroupState> find(String id) throws InterruptedException {
        GroupCoordinator groups = of(id);
        GroupPicture picture = new GroupPicture(id, host.metadata());
        var classic =
                groups.describeGroups(context(ApiKeys.DESCRIBE_GROUPS), List.of(id))
                        .join()
                        .getFirst();
        if (isFound(classic.errorCode())) {
            picture.add(classic);
        } else {
            var consumers =
                    groups.consumerGroupDescribe(
                                    context(ApiKeys.CONSUMER_GROUP_DESCRIBE), List.of(id))
                            .join()
                            .getFirst();
            if (!isFound(consumers.errorCode())) {
                return Optional.empty();
            }
            picture.add(consumers);
        }
        var offsets =
                groups.fetchOffsets(
                                context(ApiKeys.OFFSET_FETCH),
                                new OffsetFetchRequestGroup().setGroupId(id).setTopics(null),
                                false)
                        .join();
        Errors.forCode(offsets.errorCode()).maybeThrow();
        // A leader that does not answer shows as a problem of the lag.
        boolean _ = coordinator.rewindLost(offsets).join();
        picture.add(offsets);
        return Optional.of(picture.build());
    }

    private static boolean isFound(short code) {
        Errors error = Errors.forCode(code);
        if (error == Errors.GROUP_ID_NOT_FOUND || error == Errors.INVALID_GROUP_ID) {
            return false;
        }
        error.maybeThrow();
        return true;
    }

    @Override
    public void commit(KafkaGroupState group) throws RequestFailure, InterruptedException {
        String id = group.getId();
        OffsetCommitRequestData request = new OffsetCommitRequestData().setGroupId(id);
        for (KafkaStreamPositions stream : group.getStreamsList()) {
            request.topics().add(topic(stream));
        }
        var response =
                translated(
                        id,
                        () ->
                                of(id).commitOffsets(
                                                context(ApiKeys.OFFSET_COMMIT),
                                                request,
                                                BufferSupplier.NO_CACHING)
                                        .join());
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                check(id, partition.errorCode());
            }
        }
    }

    private OffsetCommitRequestTopic topic(KafkaStreamPositions positions) throws RequestFailure {
        MetadataView view = host.metadata();
        StreamInfo stream = view.stream(QualifiedName.parse(positions.getStream()));
        if (stream == null) {
            throw new RequestFailure(
                    ErrorCode.UNKNOWN_STREAM, "there is no stream " + positions.getStream());
        }
        var topic =
                new OffsetCommitRequestTopic()
                        .setName(Topics.name(stream))
                        .setTopicId(Topics.id(view, stream));
        for (KafkaPosition position : positions.getPartitionsList()) {
            topic.partitions()
                    .add(
                            new OffsetCommitRequestPartition()
                                    .setPartitionIndex(position.getPartition())
                                    .setCommittedOffset(position.getOffset()));
        }
        return topic;
    }

    @Override
    public void delete(String id) throws RequestFailure, InterruptedException {
        var results =
                translated(
                        id,
                        () ->
                                of(id).deleteGroups(
                                                context(ApiKeys.DELETE_GROUPS),
                                                List.of(id),
                                                BufferSupplier.NO_CACHING)
                                        .join());
        check(id, results.iterator().next().errorCode());
    }

    @Override
    public boolean isFull() {
        return coordinator.keys() >= coordinator.keyLimit() / 10 * 9;
    }

    @Override
    public ProgressPage offsets(
            int partition, ProgressEntry after, KafkaGroupDesk.Selection selection)
            throws RequestFailure, InterruptedException {
        return translated(
                "",
                () ->
                        new OffsetReading(host.metadata(), coordinator, selection)
                                .page(partition, after));
    }

    @Override
    public List<KafkaCopied> install(KafkaCopies copies) throws InterruptedException {
        return new OffsetInstalls(this, copies.getRenew()).install(copies.getCopiesList());
    }

    GroupCoordinator of(String id) throws InterruptedException {
        GroupCoordinator groups = coordinator.of(KafkaGroupStream.partitionOf(id));
        coordinator.awaitTopics();
        return groups;
    }

    private <T> T translated(String id, Work<T> work) throws RequestFailure, InterruptedException {
        try {
            return work.run();
        } catch (ApiException e) {
            throw failure(id, e);
        }
    }

    private void check(String id, short code) throws RequestFailure {
        if (code != 0) {
            throw failure(id, Errors.forCode(code).exception());
        }
    }

    RequestFailure failure(String id, Throwable cause) {
        String node = "node " + host.self();
        return switch (Errors.forException(cause)) {
            case GROUP_ID_NOT_FOUND, INVALID_GROUP_ID -> KafkaGroupDesk.unknown(id);
            case NON_EMPTY_GROUP, UNKNOWN_MEMBER_ID, REBALANCE_IN_PROGRESS ->
                    new RequestFailure(
                            Failures.builder(
                                            ErrorCode.IN_USE,
                                            "the group kafka:" + id + " has members")
                                    .setAdvice(
                                            "Stop its consumers. A killed or static member stays until its session times out.")
                                    .build());
            case POLICY_VIOLATION ->
                    new RequestFailure(
                            ErrorCode.LIMIT_EXCEEDED, node + " has no heap for further offsets");
            case COORDINATOR_LOAD_IN_PROGRESS ->
                    new RequestFailure(
                            ErrorCode.UNAVAILABLE, node + " has not loaded its groups yet");
            case COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR ->
                    new RequestFailure(ErrorCode.LEADER_CHANGED, node + ": " + cause.getMessage());
            default -> new RequestFailure(ErrorCode.INTERNAL, node + ": " + cause);
        };
    }

    static RequestContext context(ApiKeys key) {
        return new RequestContext(
                new RequestHeader(key, key.latestVersion(false), "hadron", 0),
                "",
                InetAddress.getLoopbackAddress(),
                KafkaPrincipal.ANONYMOUS,
                ListenerName.forSecurityProtocol(SecurityProtocol.PLAINTEXT),
                SecurityProtocol.PLAINTEXT,
                ClientInformation.EMPTY,
                false);
    }
}
