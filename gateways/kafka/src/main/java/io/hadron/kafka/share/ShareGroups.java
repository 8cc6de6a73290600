package io.hadron.kafka.share;

import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.kafka.topic.GroupConfigs;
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
import java.util.List;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/**
 * The share groups in ListGroups and DeleteGroups. Tools for consumer groups send the same
 * requests, so they see and delete only the groups that Kafka's members have created. Blocks.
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
        GroupFigures figures = new GroupFigures(door);
        for (GroupInfo group : catalog.view().groups()) {
            if (KafkaNames.isTopic(group.name())
                    && (GroupConfigs.isShareGroup(group) || !request.typesFilter().isEmpty())
                    && figures.leads(group, 0)
                    && catalog.allows(Needs.object(Right.VIEW, group.ref()))) {
                GroupPartition first = figures.ofLedPartition(group, 0);
                String state =
                        first == null ? GroupState.UNKNOWN.toString() : state(List.of(first));
                if (passes(request.statesFilter(), state)) {
                    listed.add(
                            new ListedGroup()
                                    .setGroupId(KafkaNames.topic(group.name()))
                                    .setGroupType(TYPE)
                                    .setProtocolType(TYPE)
                                    .setGroupState(state));
                }
            }
        }
        return listed;
    }

    /** Deletes an empty share group. The caller has found no consumer group with this id. */
    public static Errors delete(ApiConnection door, String id) throws InterruptedException {
        try {
            ShareDescriptions.Found found =
                    ShareDescriptions.find(door, new Catalog(door), id, Right.MANAGE);
            GroupInfo group = found.group();
            if (!GroupConfigs.isShareGroup(group)) {
                return Errors.POLICY_VIOLATION;
            }
            if (hasMembers(found.all())) {
                return Errors.NON_EMPTY_GROUP;
            }
            ObjectEdit edit =
                    ObjectEdit.ofGroup(view ->
                            view.group(group.id()) == null
                                    ? null
                                    : ObjectEdit.delete(List.of(group.ref())));
            ObjectEdit.run(door, List.of(edit), false);
            return edit.error().error();
        } catch (ApiException e) {
            return errorOf(e).error();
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
