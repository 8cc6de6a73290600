package io.hadron.core.cluster.planner;

import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.GroupSpec.DeliveryPolicy;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.Owned;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Spec;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.WorkSpec;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rule for an omitted {@code ordering} from {@link FeatureLevel#SAFE_DEFAULTS} on: sinks have
 * {@code key}, and so have groups and pipelines on compacted streams. An older value of a key must
 * not overtake a newer one there.
 */
public final class KeyOrderDefault {
    private KeyOrderDefault() {}

    /**
     * Returns the spec with its default. A following object has the ordering of its source, and an
     * owned group that of its owner.
     */
    public static Spec applyTo(
            ObjectRef ref, Spec spec, Function<QualifiedName, @Nullable StreamSpec> streams) {
        if (spec.follows() || Owned.isOwned(ref.name())) {
            return spec;
        }
        return switch (spec) {
            case WorkSpec work when work.get("sink") != null && work.get("ordering") == null ->
                    work.with("ordering", "key");
            case GroupSpec group
                    when group.ordering() == Ordering.NONE
                            && !group.choices().unordered()
                            && isCompacted(
                                    streams.apply(ref.qualified().sibling(group.stream()))) ->
                    group.with(
                            Ordering.KEY,
                            keyed(group.delivery()),
                            group.deadLetter(),
                            group.choices());
            case PipelineSpec pipeline
                    when pipeline.ordering() == Ordering.NONE
                            && !pipeline.choices().unordered()
                            && isCompacted(
                                    streams.apply(ref.qualified().sibling(pipeline.input()))) ->
                    pipeline.with(
                            Ordering.KEY, pipeline.start(), pipeline.stages(), pipeline.choices());
            case Spec other -> other;
        };
    }

    private static boolean isCompacted(@Nullable StreamSpec stream) {
        return stream != null && stream.retention().compact();
    }

    /** The default of {@code maxOutstanding} depends on the ordering. */
    private static DeliveryPolicy keyed(DeliveryPolicy delivery) {
        return delivery.maxOutstanding() != DeliveryPolicy.DEFAULT.maxOutstanding()
                ? delivery
                : new DeliveryPolicy(
                        delivery.maxInFlight(),
                        delivery.maxDeliveries(),
                        delivery.backoff(),
                        delivery.ackTimeout(),
                        DeliveryPolicy.KEYED_OUTSTANDING);
    }
}
