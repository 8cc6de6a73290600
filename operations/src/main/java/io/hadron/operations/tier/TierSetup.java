package io.hadron.operations.tier;

import io.hadron.client.admin.ClusterStatus;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeProfile;

/** Tells whether a cluster accepts {@code retention.local}. */
public final class TierSetup {
    private TierSetup() {}

    public static boolean isComplete(ClusterStatus cluster) {
        return cluster.featureLevel() >= FeatureLevel.TIERING
                && cluster.nodes().stream()
                        .allMatch(node ->
                                NodeProfile.of(node.address())
                                        .withProperties(node.details().properties())
                                        .hasTier());
    }
}
