package io.hadron.client.internal.pipeline;

import io.hadron.client.Topics;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Reports;
import io.hadron.client.internal.cluster.StreamName;
import java.util.function.Supplier;

/**
 * The settings of a worker, and the parts of the client that it uses. An empty name stands for the
 * client's name.
 */
record StageSettings(
        Lane lane,
        StreamName pipeline,
        String stage,
        String name,
        int maxInFlight,
        Reports reports,
        Supplier<Topics> topics) {
    @Override
    public String toString() {
        return "the stage " + stage + " of " + pipeline;
    }
}
