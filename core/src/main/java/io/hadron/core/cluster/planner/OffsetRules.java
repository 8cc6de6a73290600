package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.StreamSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules for the kind of a stream's offsets. */
final class OffsetRules {
    private OffsetRules() {}

    static boolean copiesTopic(StreamSpec spec) {
        return spec.mirror() instanceof MirrorSpec.Linked source && source.fromKafka();
    }

    /**
     * Gives the spec the kind that the stream has after the change.
     *
     * @param now null for a new or replaced stream
     */
    static StreamSpec settled(
            DesiredObject wish, @Nullable StreamSpec now, StreamSpec next, List<Problem> problems) {
        boolean dense =
                now != null
                        ? now.isDense()
                        : next.offsets() == null ? copiesTopic(next) : next.isDense();
        if (next.offsets() != null && next.isDense() != dense) {
            problems.add(
                    refusal(
                            wish,
                            "its offsets are "
                                    + (dense ? OffsetKind.DENSE : OffsetKind.SPACED).text()
                                    + ", and that is fixed at creation",
                            "leave spec.offsets out, or make a new stream"));
        } else if (copiesTopic(next) && !dense) {
            problems.add(
                    refusal(
                            wish,
                            "the mirror of a topic needs dense offsets",
                            now == null ? "leave spec.offsets out" : "make a new stream"));
        }
        return next.withOffsets(dense ? OffsetKind.DENSE : null);
    }

    private static Problem refusal(DesiredObject wish, String message, String advice) {
        return new Problem(
                ProblemCode.INVALID_VALUE,
                wish.origin().of("spec.offsets"),
                wish.ref() + ": " + message,
                advice);
    }
}
