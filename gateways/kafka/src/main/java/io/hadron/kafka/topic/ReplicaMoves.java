package io.hadron.kafka.topic;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.kafka.api.Exchange;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.access.Right;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.ListPartitionReassignmentsResponse;

/** Answers ListPartitionReassignments with the partitions whose replicas are changing. Blocks. */
final class ReplicaMoves {
    private ReplicaMoves() {}

    static void list(Exchange<ListPartitionReassignmentsRequest> exchange)
            throws InterruptedException {
        var topics = exchange.request().data().topics();
        Catalog catalog = new Catalog(exchange.door());
        // Outdated metadata would call a move finished that has not begun.
        if (!catalog.catchUpOnce()) {
            throw Errors.REQUEST_TIMED_OUT.exception("the cluster controller has no leader");
        }
        Map<String, Set<Integer>> asked = new TreeMap<>();
        if (topics != null) {
            for (var topic : topics) {
                Refusals.require(
                        catalog,
                        "METADATA",
                        Topics.needs(Right.VIEW, topic.name()),
                        Errors.TOPIC_AUTHORIZATION_FAILED);
                asked.computeIfAbsent(topic.name(), _ -> new TreeSet<>())
                        .addAll(topic.partitionIndexes());
            }
        }
        MetadataView view = catalog.view();
        var response = new ListPartitionReassignmentsResponseData().setErrorMessage(null);
        for (StreamInfo stream : Topics.visible(catalog, view).toList()) {
            String name = Topics.name(stream);
            var moves =
                    view.controlGroupsOf(ControlGroupKind.SPC, stream.id()).stream()
                            .filter(group ->
                                    topics == null
                                            || asked.getOrDefault(name, Set.of())
                                                    .contains(group.partition()))
                            .flatMap(group -> of(view, stream, group).stream())
                            .toList();
            if (!moves.isEmpty()) {
                response.topics()
                        .add(new OngoingTopicReassignment().setName(name).setPartitions(moves));
            }
        }
        exchange.answer(new ListPartitionReassignmentsResponse(response));
    }

    /**
     * Tools wait while a node is being added or removed. So a move that the balancer has not begun
     * names nodes that it could choose.
     */
    static Optional<OngoingPartitionReassignment> of(
            MetadataView view, StreamInfo stream, ControlGroup group) {
        List<NodeId> members = group.replicas();
        int wanted = stream.spec().replicas();
        if (members.size() == wanted && members.containsAll(group.learners())) {
            return Optional.empty();
        }
        List<NodeId> adding = new ArrayList<>(group.learners());
        adding.removeAll(members);
        view.nodes().stream()
                .filter(node ->
                        node.isUsable()
                                && !members.contains(node.id())
                                && !group.learners().contains(node.id()))
                .limit(Math.max(0, wanted - members.size() - adding.size()))
                .forEach(node -> adding.add(node.id()));
        List<Integer> removing =
                ids(
                        members.stream()
                                .sorted(Comparator.comparing(group.leader()::equals))
                                .limit(Math.max(0, members.size() + adding.size() - wanted)));
        if (adding.isEmpty() && removing.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new OngoingPartitionReassignment()
                        .setPartitionIndex(group.partition())
                        .setReplicas(ids(Stream.concat(members.stream(), adding.stream())))
                        .setAddingReplicas(ids(adding.stream()))
                        .setRemovingReplicas(removing));
    }

    static List<Integer> ids(Stream<NodeId> nodes) {
        return nodes.map(NodeId::value).toList();
    }
}
