package io.hadron.operations.cluster;

import io.hadron.client.admin.LevelChange;
import java.util.List;

/**
 * A change of the cluster's feature level.
 *
 * @param from the level before the change
 * @param to the highest level that all nodes support; equals {@code from} if there is nothing to
 *     raise
 * @param dryRun whether the change is only shown
 * @param brings a sentence on each new level
 * @param changes the new defaults by which stored objects behave differently
 */
public record UpgradeResult(
        int from, int to, boolean dryRun, List<String> brings, List<BehaviourChange> changes) {
    static UpgradeResult of(LevelChange change, boolean dryRun, List<BehaviourChange> changes) {
        return new UpgradeResult(change.from(), change.to(), dryRun, change.brings(), changes);
    }
}
