package io.hadron.core.cluster;

import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.List;
import java.util.Optional;

/** Finds the streams that need the tier, and the nodes that cannot reach it. */
public final class TierUse {
    private TierUse() {}

    public static boolean hasPacks(MetadataView view, ObjectId stream) {
        return view.controlGroupsOf(ControlGroupKind.SPC, stream).stream()
                .anyMatch(ControlGroup::hasPacks);
    }

    /** Returns a stream that uploads records, or still has some in the tier. */
    public static Optional<StreamInfo> anyUser(MetadataView view) {
        return view.streams().stream()
                .filter(stream ->
                        stream.spec().retention().isTiered() || hasPacks(view, stream.id()))
                .findFirst();
    }

    /** Returns the members, up or down, that lack the setting {@code tier.url}. */
    public static List<NodeId> nodesWithout(MetadataView view) {
        return view.nodes().stream()
                .filter(node -> !node.profile().hasTier())
                .map(NodeInfo::id)
                .toList();
    }
}
