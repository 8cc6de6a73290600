package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.TierUse;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.Owned;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules for {@code retention.local}, and for a stream that still has records in the tier. */
final class TierRules {
    static final String LOCAL = "spec.retention.local";
    private static final String COMPACT = "spec.retention.compact";

    private final MetadataView state;
    private final DesiredObject wish;
    private final List<Problem> problems;

    TierRules(MetadataView state, DesiredObject wish, List<Problem> problems) {
        this.state = state;
        this.wish = wish;
        this.problems = problems;
    }

    /**
     * @param now null for a new stream
     */
    void check(@Nullable StreamInfo now, Retention next) {
        LocalRetention local = next.local();
        if (local != null) {
            checkLimit("time", local.time(), next.time());
            checkLimit("size", local.size(), next.size());
            checkStream(next);
            checkNodes();
        } else if (next.compact() && now != null && TierUse.hasPacks(state, now.id())) {
            refuse(
                    COMPACT,
                    "a stream cannot be compacted while it has records in the tier",
                    "remove retention.local and wait until those records have expired, or make a new stream");
        }
    }

    private <T extends Comparable<T>> void checkLimit(
            String name, @Nullable T local, @Nullable T total) {
        if (local != null && total != null && local.compareTo(total) > 0) {
            refuse(
                    LOCAL + "." + name,
                    "retention.local.%s is above retention.%s, which covers the disks and the tier together"
                            .formatted(name, name),
                    "lower retention.local.%s, or raise retention.%s".formatted(name, name));
        }
    }

    private void checkStream(Retention next) {
        if (SystemDocuments.isSystem(wish.ref())) {
            refuse(LOCAL, "a system stream cannot be tiered", "remove retention.local");
        } else if (Owned.isOwned(wish.ref().name())) {
            refuse(
                    LOCAL,
                    "a stream of a connector or job cannot be tiered",
                    "remove retention.local");
        } else if (next.compact()) {
            refuse(
                    LOCAL,
                    "a compacted stream cannot be tiered",
                    "remove retention.local or retention.compact");
        }
    }

    private void checkNodes() {
        List<NodeId> without = TierUse.nodesWithout(state);
        if (!without.isEmpty()) {
            refuse(
                    LOCAL,
                    "retention.local needs the setting tier.url, which is missing on "
                            + (without.size() == 1
                                    ? "node " + without.getFirst()
                                    : "nodes " + without),
                    "restart every node with the same tier.url; for a trial: hadron server dev --tier DIR");
        }
    }

    private void refuse(String field, String message, String advice) {
        problems.add(
                new Problem(
                        ProblemCode.INVALID_VALUE,
                        wish.origin().of(field),
                        wish.ref() + ": " + message,
                        advice));
    }
}
