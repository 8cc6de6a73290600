package io.hadron.server.cluster;

import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.leadership.LeaderChoice;
import io.hadron.core.model.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Finds leaders that are up, but reach too few of their followers, while another replica reaches
 * more. Acts only on findings of two checks in a row. One thread.
 */
final class CutOffs {
    private Set<TermChange> suspected = Set.of();

    /** The changes of leaders that are due now. */
    List<TermChange> due(
            MetadataView view, BiPredicate<NodeId, NodeId> connected, List<NodeId> suspects) {
        if (suspects.isEmpty()) {
            suspected = Set.of();
            return List.of();
        }
        List<TermChange> now = LeaderChoice.cutOff(view, connected, suspects);
        List<TermChange> due = now.stream().filter(suspected::contains).toList();
        suspected = new HashSet<>(now);
        return due;
    }
}
