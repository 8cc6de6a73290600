package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.ResizeStreams;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import java.util.Arrays;
import java.util.function.Predicate;

/** Lets streams without a chosen number of replicas grow to the default as nodes join. */
public final class ReplicaGrowth {
    static final int USUAL_REPLICAS = 3;

    private ReplicaGrowth() {}

    /** A number falls only when nodes are removed: a cordoned or drained node may return. */
    public static ResizeStreams adaptation(
            MetadataView view, StreamDefaults defaults, long timeMs) {
        int possible = defaults.replicasIn(view);
        return new ResizeStreams(
                possible, Math.max(possible, view.nodes().size()), defaults.goal(), timeMs);
    }

    /** Fits the growing streams to one node fewer, so that a single node can be replaced. */
    public static ResizeStreams beforeRemoval(MetadataView view, long timeMs) {
        return new ResizeStreams(
                1, Math.max(1, view.nodes().size() - 1), StreamSpec.MAX_REPLICAS, timeMs);
    }

    /** Returns an upper bound of the replicas that a stream will get if there are enough nodes. */
    public static int wanted(StreamInfo stream) {
        StreamSpec spec = stream.spec();
        if (spec.grows()) {
            return StreamSpec.MAX_REPLICAS;
        }
        return SystemStreams.isOwn(stream.name())
                ? Math.max(spec.replicas(), USUAL_REPLICAS)
                : spec.replicas();
    }

    /**
     * Tells which streams grow, or will after the upgrade. Older levels do not store who chose a
     * number. It counts as chosen if another stream had more replicas when the stream was created,
     * since the default would have been higher then.
     */
    public static Predicate<StreamInfo> growing(MetadataView view) {
        if (view.featureLevel() >= FeatureLevel.SAFE_DEFAULTS) {
            return stream -> stream.spec().grows();
        }
        long[] moreSinceMs = new long[USUAL_REPLICAS];
        Arrays.fill(moreSinceMs, Long.MAX_VALUE);
        for (StreamInfo other : view.streams()) {
            for (int n = 1; n < Math.min(other.spec().replicas(), USUAL_REPLICAS); n++) {
                moreSinceMs[n] = Math.min(moreSinceMs[n], other.meta().changedMs());
            }
        }
        return stream ->
                !SystemStreams.isOwn(stream.name())
                        && stream.spec().replicas() < USUAL_REPLICAS
                        && stream.meta().createdMs() < moreSinceMs[stream.spec().replicas()];
    }
}
