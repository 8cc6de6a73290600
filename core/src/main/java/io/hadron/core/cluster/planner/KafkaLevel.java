package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.StreamSpec;
import java.util.Optional;

/** Finds the fields of documents that need {@link FeatureLevel#FROM_KAFKA}. */
public final class KafkaLevel {
    private KafkaLevel() {}

    /** Returns the path of the first such field. */
    public static Optional<String> field(DesiredObject wish) {
        if (wish.spec() instanceof LinkSpec link && link.isKafka()) {
            return Optional.of("spec.url");
        }
        return wish.spec() instanceof StreamSpec stream ? field(stream) : Optional.empty();
    }

    private static Optional<String> field(StreamSpec stream) {
        if (OffsetRules.copiesTopic(stream)) {
            return Optional.of("spec.mirror.topic");
        }
        if (stream.isDense()) {
            return Optional.of("spec.offsets");
        }
        if (stream.timestamps().broker()) {
            return Optional.of("spec.timestamps");
        }
        if (stream.timestamps().hasLimits()) {
            return Optional.of("spec.timestampLimits");
        }
        return stream.wasCompacted() ? Optional.of("spec.wasCompacted") : Optional.empty();
    }
}
