package io.hadron.links;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.proto.wire.KafkaGroupState;
import io.hadron.proto.wire.KafkaNodeRequest;
import io.hadron.proto.wire.KafkaNodeResponse;
import io.hadron.proto.wire.KafkaStreamPositions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Looks after the copies of groups that Kafka has deleted. A node misses a deletion while it does
 * not lead a partition, so it then starts from the groups of this cluster. Blocks. One round at a
 * time.
 */
final class DeletedGroups {
    /** The partitions for which this node has missed no deletion, by mirror. */
    private final Map<ObjectId, List<Integer>> watched = new HashMap<>();

    /** Begins a round: fills {@link MirrorProgress#held} where a deletion may have been missed. */
    void recall(GroupCalls calls, List<MirrorProgress> mirrors) {
        MetadataView view = calls.metadata();
        watched.keySet().removeIf(id -> view.stream(id) == null);
        Map<String, MirrorProgress> due = new HashMap<>();
        for (MirrorProgress each : mirrors) {
            // Only the end of the round puts it back, since an exception may lose a deletion.
            List<Integer> known = watched.remove(each.mirror.stream().id());
            each.watched = each.mirror.partitions().equals(known);
            if (!each.watched && each.followers.spec().fromKafka()) {
                due.put(each.followers.mirror().toString(), each);
            }
        }
        if (!due.isEmpty() && coordinators(view).stream().allMatch(id -> list(calls, id, due))) {
            due.values().forEach(each -> each.recalled = true);
        }
    }

    /** Ends a round: notes the mirrors for which no deletion is open. */
    void finish(List<MirrorProgress> mirrors) {
        for (MirrorProgress each : mirrors) {
            boolean complete =
                    each.problems.isEmpty()
                            ? (each.watched || each.recalled)
                            : (each.watched && each.gone.isEmpty());
            if (complete) {
                watched.put(each.mirror.stream().id(), each.mirror.partitions());
            }
        }
    }

    private static List<NodeId> coordinators(MetadataView view) {
        StreamInfo stream = view.stream(KafkaGroupStream.NAME);
        if (stream == null) {
            return List.of();
        }
        return view.controlGroupsOf(ControlGroupKind.SPC, stream.id()).stream()
                .map(ControlGroup::leader)
                .distinct()
                .toList();
    }

    /** Returns false if groups of the node may be missing. */
    private static boolean list(GroupCalls calls, NodeId node, Map<String, MirrorProgress> due) {
        long from = 0;
        do {
            KafkaNodeResponse answer =
                    calls.ask(node, KafkaNodeRequest.newBuilder().setListFrom(from));
            if (answer.hasFailure()) {
                return false;
            }
            answer.getPage().getGroupsList().forEach(group -> note(group, due));
            from = answer.getPage().getNext();
        } while (from != 0);
        return true;
    }

    /** A group with members has moved here, and keeps its offsets. */
    private static void note(KafkaGroupState group, Map<String, MirrorProgress> due) {
        for (KafkaStreamPositions positions : group.getStreamsList()) {
            MirrorProgress mirror = due.get(positions.getStream());
            if (mirror != null && group.getMembersCount() == 0) {
                mirror.held.add(group.getId());
            }
        }
    }
}
