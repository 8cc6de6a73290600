package io.hadron.kafka.share;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.topic.AllowedOperations;
import io.hadron.kafka.topic.GroupConfigs;
import io.hadron.kafka.topic.Refusals;
import io.hadron.kafka.topic.Topics;
import io.hadron.proto.wire.GroupPartition;
import io.hadron.proto.wire.MemberInfo;
import io.hadron.server.api.AdminOperations;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.GroupFigures;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsResponse;
import org.apache.kafka.common.requests.ShareGroupDescribeRequest;
import org.apache.kafka.common.requests.ShareGroupDescribeResponse;
import org.jspecify.annotations.Nullable;

/** Describes share groups from the figures of their partitions' leaders. Blocks. */
final class ShareDescriptions {
    private static final String OPERATION = AdminOperations.GROUP_DESCRIBE.name();

    private ShareDescriptions() {}

    /** A group with the partitions that have answered. */
    record Found(
            GroupInfo group,
            StreamInfo stream,
            Uuid topicId,
            Map<Integer, GroupPartition> figures) {
        /** Throws an error that clients retry, if a partition is missing. */
        Collection<GroupPartition> all() {
            if (figures.size() < stream.spec().partitions()) {
                throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception(
                        "not all partitions of the group answer");
            }
            return figures.values();
        }
    }

    static Found find(ApiConnection door, Catalog catalog, String id, Right right)
            throws InterruptedException {
        boolean sure = catalog.catchUpOnce();
        Refusals.require(
                catalog,
                OPERATION,
                GroupConfigs.needs(right, id),
                Errors.GROUP_AUTHORIZATION_FAILED);
        MetadataView view = catalog.view();
        GroupInfo group = GroupConfigs.find(view, id);
        if (group == null) {
            throw (sure ? Errors.GROUP_ID_NOT_FOUND : Errors.COORDINATOR_NOT_AVAILABLE).exception();
        }
        StreamInfo stream = Objects.requireNonNull(view.stream(group.streamId()));
        Refusals.require(
                catalog,
                OPERATION,
                Needs.object(Right.VIEW, stream.ref()),
                Errors.TOPIC_AUTHORIZATION_FAILED);
        return new Found(
                group,
                stream,
                Topics.id(view, stream),
                new GroupFigures(door).ofAllPartitions(group));
    }

    static void groups(Exchange<ShareGroupDescribeRequest> exchange) throws InterruptedException {
        ShareGroupDescribeRequestData request = exchange.request().data();
        Catalog catalog = new Catalog(exchange.door());
        var response = new ShareGroupDescribeResponseData();
        for (String id : new LinkedHashSet<>(request.groupIds())) {
            DescribedGroup described = new DescribedGroup().setGroupId(id);
            try {
                Found found = find(exchange.door(), catalog, id, Right.VIEW);
                described
                        .setGroupState(ShareGroups.state(found.all()))
                        .setMembers(members(found))
                        .setGroupEpoch(Heartbeat.ASSIGNED)
                        .setAssignmentEpoch(Heartbeat.ASSIGNED)
                        .setAssignorName("simple");
                if (request.includeAuthorizedOperations()) {
                    described.setAuthorizedOperations(new AllowedOperations(catalog).onGroup(id));
                }
            } catch (ApiException e) {
                ApiError error = ShareGroups.errorOf(e);
                described.setErrorCode(error.error().code()).setErrorMessage(error.message());
            }
            response.groups().add(described);
        }
        exchange.answer(new ShareGroupDescribeResponse(response));
    }

    private static List<Member> members(Found found) {
        Map<String, Member> members = new TreeMap<>();
        for (GroupPartition partition : found.all()) {
            // Native members may have equal names.
            Map<String, Integer> seen = new HashMap<>();
            for (MemberInfo info : partition.getMemberListList()) {
                int number = seen.merge(info.getName(), 1, Integer::sum);
                Member member =
                        members.computeIfAbsent(
                                info.getName() + (number == 1 ? "" : "#" + number),
                                name -> member(found, name, info.getAddress()));
                member.assignment()
                        .topicPartitions()
                        .getFirst()
                        .partitions()
                        .add(partition.getIndex());
            }
        }
        return List.copyOf(members.values());
    }

    private static Member member(Found found, String name, String address) {
        int slash = name.lastIndexOf('/');
        String topic = Topics.name(found.stream());
        Member member =
                new Member()
                        .setMemberId(name.substring(slash + 1))
                        .setClientId(slash < 0 ? name : name.substring(0, slash))
                        .setClientHost("/" + address.replaceAll("^/|:[0-9]+$", ""))
                        .setMemberEpoch(Heartbeat.ASSIGNED)
                        .setSubscribedTopicNames(List.of(topic));
        member.assignment()
                .topicPartitions()
                .add(new TopicPartitions().setTopicId(found.topicId()).setTopicName(topic));
        return member;
    }

    static void offsets(Exchange<DescribeShareGroupOffsetsRequest> exchange)
            throws InterruptedException {
        Catalog catalog = new Catalog(exchange.door());
        var response = new DescribeShareGroupOffsetsResponseData();
        for (var asked : new LinkedHashSet<>(exchange.request().data().groups())) {
            var group = new DescribeShareGroupOffsetsResponseGroup().setGroupId(asked.groupId());
            try {
                group.setTopics(
                        topics(asked, find(exchange.door(), catalog, asked.groupId(), Right.VIEW)));
            } catch (GroupIdNotFoundException _) {
                group.setTopics(topics(asked, null));
            } catch (ApiException e) {
                ApiError error = ShareGroups.errorOf(e);
                group.setErrorCode(error.error().code()).setErrorMessage(error.message());
            }
            response.groups().add(group);
        }
        exchange.answer(new DescribeShareGroupOffsetsResponse(response));
    }

    private static List<DescribeShareGroupOffsetsResponseTopic> topics(
            DescribeShareGroupOffsetsRequestGroup asked, @Nullable Found found) {
        // A partition that does not answer must not look like one without progress.
        List<Integer> all =
                found == null
                        ? List.of()
                        : found.all().stream().map(GroupPartition::getIndex).toList();
        if (asked.topics() == null) {
            return found == null
                    ? List.of()
                    : List.of(topic(Topics.name(found.stream()), all, found));
        }
        return asked.topics().stream()
                .map(it -> topic(it.topicName(), it.partitions(), found))
                .toList();
    }

    private static DescribeShareGroupOffsetsResponseTopic topic(
            String name, List<Integer> indexes, @Nullable Found found) {
        var topic = new DescribeShareGroupOffsetsResponseTopic().setTopicName(name);
        Map<Integer, GroupPartition> figures = Map.of();
        if (found != null && Topics.name(found.stream()).equals(name)) {
            topic.setTopicId(found.topicId());
            figures = found.figures();
        }
        for (int index : indexes) {
            var partition =
                    new DescribeShareGroupOffsetsResponsePartition()
                            .setPartitionIndex(index)
                            .setStartOffset(-1)
                            .setLeaderEpoch(-1);
            GroupPartition known = figures.get(index);
            if (known != null) {
                partition
                        .setLag(known.getLagIsBound() ? -1 : known.getLag())
                        .setStartOffset(
                                known.getOldestOutstanding() < 0
                                        ? known.getHead()
                                        : known.getOldestOutstanding());
            }
            topic.partitions().add(partition);
        }
        return topic;
    }
}
