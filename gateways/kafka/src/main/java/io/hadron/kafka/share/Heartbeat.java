package io.hadron.kafka.share;

import io.hadron.control.consumer.ProgressInstaller;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.Labels;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.kafka.api.Client;
import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.topic.GroupConfigs;
import io.hadron.kafka.topic.ObjectEdit;
import io.hadron.kafka.topic.Refusals;
import io.hadron.kafka.topic.Topics;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.DataOperations;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.kafkagroup.KafkaGroupHost;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatResponse;
import org.jspecify.annotations.Nullable;

/**
 * Answers one heartbeat, on any node: every member gets all partitions of its group's stream. The
 * member's epoch says whether it has them, so no node keeps a list of members. Blocks.
 */
record Heartbeat(Client client, Catalog catalog, ShareGroupHeartbeatRequestData request) {

    static final int ASSIGNED = 2;

    private static final int UNASSIGNED = 1;
    private static final int JOINING = 0;
    private static final int LEAVING = -1;
    private static final int WAITING_INTERVAL_MS = 500;

    /**
     * The last subscription on a connection. A member sends it once, even if the topic is missing.
     */
    private static final class Subscription {
        volatile @Nullable ShareGroupHeartbeatRequestData request;
    }

    static void handle(Exchange<ShareGroupHeartbeatRequest> exchange) throws InterruptedException {
        var response = new ShareGroupHeartbeatResponseData();
        try {
            response =
                    new Heartbeat(
                                    exchange.client(),
                                    new Catalog(exchange.door()),
                                    exchange.request().data())
                            .answer();
        } catch (ApiException e) {
            ApiError error = ShareGroups.errorOf(e);
            response.setErrorCode(error.error().code()).setErrorMessage(error.message());
        }
        exchange.answer(new ShareGroupHeartbeatResponse(response));
    }

    private ShareGroupHeartbeatResponseData answer() throws InterruptedException {
        require(
                GroupConfigs.needs(Right.GROUPS, request.groupId()),
                Errors.GROUP_AUTHORIZATION_FAILED);
        ShareSessions.checkMember(request.memberId());
        if (request.groupId().isBlank() || request.memberEpoch() < LEAVING) {
            throw new InvalidRequestException(
                    "a heartbeat needs a group id, and an epoch of -1 or more");
        }
        var response = new ShareGroupHeartbeatResponseData().setMemberId(request.memberId());
        if (request.memberEpoch() == LEAVING) {
            return response.setMemberEpoch(LEAVING);
        }
        GroupInfo group = join(ShareSessions.groupName(request.groupId()));
        MetadataView view = catalog.view();
        StreamInfo stream = group == null ? null : view.stream(group.streamId());
        response.setAssignment(new Assignment());
        if (stream == null) {
            return response.setMemberEpoch(UNASSIGNED).setHeartbeatIntervalMs(WAITING_INTERVAL_MS);
        }
        var all =
                new TopicPartitions()
                        .setTopicId(Topics.id(view, stream))
                        .setPartitions(
                                IntStream.range(0, stream.spec().partitions()).boxed().toList());
        response.assignment().topicPartitions().add(all);
        return response.setMemberEpoch(ASSIGNED)
                .setHeartbeatIntervalMs(GroupConfigs.of(view, request.groupId()).heartbeatMs());
    }

    /** Returns null while the member names no topic that exists. */
    private @Nullable GroupInfo join(QualifiedName name) throws InterruptedException {
        if (catalog.view().group(name) == null && !catalog.catchUpOnce()) {
            throw new TimeoutException("the cluster controller has no leader");
        }
        GroupInfo group = catalog.view().group(name);
        if (group == null && request.memberEpoch() == ASSIGNED) {
            // A new group would skip the records since the deletion, and nobody would notice.
            throw new GroupIdNotFoundException("the group " + name + " was deleted");
        }
        String topic = topic(group);
        if (topic == null) {
            return null;
        }
        require(Topics.needs(Right.CONSUME, topic), Errors.TOPIC_AUTHORIZATION_FAILED);
        QualifiedName stream = KafkaNames.stream(topic);
        if (stream != null && !stream.namespace().equals(name.namespace())) {
            throw new InvalidRequestException(
                    "a share group lives in the namespace of its topic; use the group id "
                            + KafkaNames.topic(stream.sibling(name.name())));
        }
        if (group == null && stream != null && catalog.view().stream(stream) != null) {
            requireFreeId();
            ObjectEdit creation = ObjectEdit.ofGroup(view -> creation(view, name, stream));
            ObjectEdit.run(client.door(), List.of(creation), false);
            if (creation.error().isFailure()) {
                throw creation.error().exception();
            }
            group = catalog.view().group(name);
        }
        if (group != null && !name.sibling(group.spec().stream()).equals(stream)) {
            throw oneTopic();
        }
        Failure following =
                group == null ? null : ProgressInstaller.readOnly(catalog.view(), group.id());
        if (following != null) {
            throw new InvalidRequestException(
                    following.getMessage() + ". " + following.getAdvice());
        }
        return group;
    }

    /** A share group that took over the id of a consumer group would skip that group's backlog. */
    private void requireFreeId() throws InterruptedException {
        try {
            if (KafkaGroupHost.shows(client.door(), request.groupId())) {
                throw new GroupIdNotFoundException(
                        request.groupId()
                                + " is a consumer group; delete it, or use another group id");
            }
        } catch (RequestFailure e) {
            throw new TimeoutException(e.failure().getMessage(), e);
        }
    }

    private @Nullable String topic(@Nullable GroupInfo group) {
        List<String> topics = request.subscribedTopicNames();
        Subscription last = client.state(Subscription.class, Subscription::new);
        if (request.memberEpoch() == JOINING && (topics == null || topics.isEmpty())) {
            throw new InvalidRequestException("the first heartbeat must name a topic");
        }
        if (topics != null) {
            if (topics.size() > 1) {
                throw oneTopic();
            }
            last.request =
                    new ShareGroupHeartbeatRequestData()
                            .setMemberId(request.memberId())
                            .setSubscribedTopicNames(topics);
        } else if (group != null && request.memberEpoch() == ASSIGNED) {
            return KafkaNames.topic(group.name().sibling(group.spec().stream()));
        }
        ShareGroupHeartbeatRequestData known = last.request;
        if (known == null || !known.memberId().equals(request.memberId())) {
            throw new UnknownMemberIdException("join again, with the subscription");
        }
        return known.subscribedTopicNames().isEmpty()
                ? null
                : known.subscribedTopicNames().getFirst();
    }

    private @Nullable ChangeSet creation(
            MetadataView view, QualifiedName name, QualifiedName stream) {
        if (view.group(name) != null || view.stream(stream) == null) {
            return null;
        }
        GroupSpec spec =
                GroupConfigs.of(view, request.groupId())
                        .newSpec(stream.name(), System.currentTimeMillis());
        Labels labels = new Labels(new TreeMap<>(Map.of(GroupConfigs.SHARE_LABEL, "share")));
        return ObjectEdit.put(new DesiredObject(name, labels, spec, Origin.NONE));
    }

    private ApiException oneTopic() {
        return new InvalidRequestException(
                "the share group "
                        + request.groupId()
                        + " can read only one topic; use another group id for each topic");
    }

    private void require(Needs needs, Errors forbidden) throws InterruptedException {
        Refusals.require(catalog, DataOperations.SUBSCRIBE.name(), needs, forbidden);
    }
}
