package io.hadron.kafka.share;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.LetterStreams;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OnFailure;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.share.ShareDescriptions.Found;
import io.hadron.kafka.topic.GroupConfigs;
import io.hadron.kafka.topic.NativeGroups;
import io.hadron.kafka.topic.ObjectEdit;
import io.hadron.kafka.topic.Refusals;
import io.hadron.proto.wire.GroupPartition;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.GroupFigures;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.DeleteShareGroupOffsetsResponse;

/**
 * The share groups in ListGroups and DeleteGroups. Tools for consumer groups send the same
 * requests, so they see and delete only the groups that Kafka's members have created. Blocks.
 *
 * <p>A share group and a consumer group cannot take the same id, unless both begin at the same
 * moment.
 */
public final class ShareGroups {
    private static final String TYPE = "share";

    private ShareGroups() {}

    /**
     * Returns the groups whose first partition this node leads; clients ask every node. A request
     * for the type share gets all native groups.
     */
    public static List<ListedGroup> list(ApiConnection door, ListGroupsRequestData request)
            throws InterruptedException {
        List<ListedGroup> listed = new ArrayList<>();
        Catalog catalog = new Catalog(door);
        if (!passes(request.typesFilter(), TYPE)) {
            return listed;
        }
        Map<QualifiedName, List<GroupInfo>> all = new LinkedHashMap<>();
        for (GroupInfo group : catalog.view().groups()) {
            if (KafkaNames.isTopic(group.name())
                    && catalog.allows(Needs.object(Right.VIEW, group.ref()))) {
                all.computeIfAbsent(NativeGroups.shareGroup(group), _ -> new ArrayList<>())
                        .add(group);
            }
        }
        GroupFigures figures = new GroupFigures(door);
        for (var share : all.entrySet()) {
            List<GroupInfo> groups = share.getValue();
            if ((!request.typesFilter().isEmpty()
                            || groups.stream().anyMatch(GroupConfigs::isShareGroup))
                    && figures.leads(groups.getFirst(), 0)) {
                String state = listedState(figures, groups);
                if (passes(request.statesFilter(), state)) {
                    listed.add(
                            new ListedGroup()
                                    .setGroupId(KafkaNames.topic(share.getKey()))
                                    .setGroupType(TYPE)
                                    .setProtocolType(TYPE)
                                    .setGroupState(state));
                }
            }
        }
        return listed;
    }

    /** Asks other nodes only while no member has shown up: members may read different topics. */
    private static String listedState(GroupFigures figures, List<GroupInfo> groups)
            throws InterruptedException {
        GroupPartition first = figures.ofLedPartition(groups.getFirst(), 0);
        for (int next = 1;
                first != null && first.getMembers() == 0 && next < groups.size();
                next++) {
            first = figures.ofAllPartitions(groups.get(next)).get(0);
        }
        return first == null ? GroupState.UNKNOWN.toString() : state(List.of(first));
    }

    /** Deletes an empty share group. The caller has found no consumer group with this id. */
    public static Errors delete(ApiConnection door, String id) throws InterruptedException {
        try {
            delete(door, ShareDescriptions.find(door, new Catalog(door), id, Right.MANAGE));
            return Errors.NONE;
        } catch (ApiException e) {
            return errorOf(e).error();
        }
    }

    /** Deletes the progress of a share group in topics that no member reads. */
    static void deleteOffsets(Exchange<DeleteShareGroupOffsetsRequest> exchange)
            throws InterruptedException {
        var request = exchange.request().data();
        var response = new DeleteShareGroupOffsetsResponseData();
        try {
            Map<String, Found> known = new HashMap<>();
            ShareDescriptions.find(
                            exchange.door(),
                            new Catalog(exchange.door()),
                            request.groupId(),
                            Right.MANAGE)
                    .forEach(found -> known.put(found.topic(), found));
            List<Found> chosen = new ArrayList<>();
            for (var topic : request.topics()) {
                var result =
                        new DeleteShareGroupOffsetsResponseTopic().setTopicName(topic.topicName());
                Found found = known.get(topic.topicName());
                if (found == null) {
                    result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
                            .setErrorMessage("the group has no progress in this topic");
                } else {
                    result.setTopicId(found.topicId());
                    chosen.add(found);
                }
                response.responses().add(result);
            }
            MetadataView view = new Catalog(exchange.door()).view();
            chosen.forEach(found -> requireNoLetters(view, found.group()));
            if (chosen.containsAll(known.values())) {
                chosen.forEach(found -> requireOnlyProgress(view, found.group()));
            }
            delete(exchange.door(), chosen);
        } catch (ApiException e) {
            ApiError error = errorOf(e);
            response =
                    new DeleteShareGroupOffsetsResponseData()
                            .setErrorCode(error.error().code())
                            .setErrorMessage(error.message());
        }
        exchange.answer(new DeleteShareGroupOffsetsResponse(response));
    }

    /** The request stands for a reset, and nobody expects it to delete rejected records. */
    private static void requireNoLetters(MetadataView view, GroupInfo group) {
        if (LetterStreams.of(view, group) != null) {
            throw Errors.POLICY_VIOLATION.exception(
                    "the group "
                            + group.name()
                            + " would lose its dead letters with its offsets; use hadron group seek, or delete the group");
        }
    }

    /** The request has no way to accept the loss of letters, which may be the only copies. */
    private static void requireNoneToRedrive(ApiConnection door, GroupInfo group)
            throws InterruptedException {
        MetadataView view = new Catalog(door).view();
        StreamInfo letters = LetterStreams.of(view, group);
        if (letters == null
                || !(view.object(ObjectRef.group(letters.name())) instanceof GroupInfo marks)) {
            return;
        }
        GroupPartition figures = new GroupFigures(door).ofAllPartitions(marks).get(0);
        if (figures == null) {
            throw Errors.COORDINATOR_NOT_AVAILABLE.exception();
        }
        if (figures.getLag() > 0 && figures.getCommittedEnd() > figures.getLowMark()) {
            throw Errors.POLICY_VIOLATION.exception(
                    "the group "
                            + group.name()
                            + " has dead letters that nobody has redriven; redrive or purge them");
        }
    }

    /** A member would create the group again from its configs, which lack these settings. */
    private static void requireOnlyProgress(MetadataView view, GroupInfo group) {
        GroupSpec spec = group.spec();
        StreamInfo stream = view.stream(group.streamId());
        boolean keyedByDefault =
                view.featureLevel() >= FeatureLevel.SAFE_DEFAULTS
                        && stream != null
                        && stream.spec().retention().compact();
        if (spec.deadLetter() != null
                || spec.choices().noLetters()
                || spec.ordering() != (keyedByDefault ? Ordering.KEY : Ordering.NONE)
                || spec.onFailure() != OnFailure.HOLD
                || !spec.types().isEmpty()
                || spec.limit() != null) {
            throw Errors.POLICY_VIOLATION.exception(
                    "the group "
                            + group.name()
                            + " would lose its deadLetter, ordering, types or limit with its last offsets; use hadron group seek");
        }
    }

    /** Deletes all of these native groups, or refuses with an {@code ApiException}. */
    private static void delete(ApiConnection door, List<Found> groups) throws InterruptedException {
        for (Found found : groups) {
            if (!GroupConfigs.isShareGroup(found.group())) {
                throw Errors.POLICY_VIOLATION.exception(
                        "Kafka's clients have not created the group "
                                + found.group().name()
                                + "; use hadron group delete");
            }
            if (hasMembers(found.all())) {
                throw Errors.NON_EMPTY_GROUP.exception();
            }
            requireNoneToRedrive(door, found.group());
        }
        ObjectEdit edit =
                ObjectEdit.ofGroup(view -> {
                    List<ObjectRef> left =
                            groups.stream()
                                    .map(Found::group)
                                    .filter(group -> view.group(group.id()) != null)
                                    .map(GroupInfo::ref)
                                    .distinct()
                                    .toList();
                    return left.isEmpty() ? null : ObjectEdit.delete(left);
                });
        ObjectEdit.run(
                door,
                List.of(
                        edit.keepingConfigs(
                                door,
                                new Catalog(door),
                                groups.stream().map(Found::group).toList())),
                false);
        if (edit.error().isFailure()) {
            throw edit.error().exception();
        }
    }

    /** Turns a passing failure into the error that clients retry in a request on a group. */
    static ApiError errorOf(ApiException refusal) {
        ApiError error = Refusals.of(refusal);
        return error.is(Errors.REQUEST_TIMED_OUT) || error.is(Errors.INVALID_REPLICATION_FACTOR)
                ? new ApiError(Errors.COORDINATOR_NOT_AVAILABLE, error.message())
                : error;
    }

    static String state(Collection<GroupPartition> partitions) {
        return (hasMembers(partitions) ? GroupState.STABLE : GroupState.EMPTY).toString();
    }

    private static boolean hasMembers(Collection<GroupPartition> partitions) {
        return partitions.stream().anyMatch(partition -> partition.getMembers() > 0);
    }

    private static boolean passes(List<String> filter, String value) {
        return filter.isEmpty()
                || filter.stream().map(String::strip).anyMatch(value::equalsIgnoreCase);
    }
}
