package io.hadron.simulation.broker;

import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.StreamSpec;
import io.hadron.history.Rule;
import io.hadron.history.Violation;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.simulation.controller.SimController;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Checks rules N1 and N2, the promises of dense streams. */
final class DenseChecker {
    private final SimController controller;
    private final Consumer<String> problems;
    private final Map<Long, Long> ends = new HashMap<>();

    /** The partitions with an accepted loss. Only they and copies may have gaps. */
    private final Set<Long> excused = new HashSet<>();

    /** The highest answered deletion in the plain load's stream, by term. */
    private final NavigableMap<Long, Long> deletions = new TreeMap<>();

    DenseChecker(SimController controller, Consumer<String> problems) {
        this.controller = controller;
        this.problems = problems;
    }

    /** Takes each batch of each log at its first commit. */
    void committed(ControlGroup group, ByteBuffer bytes) {
        var stream = Objects.requireNonNull(controller.state().stream(group.stream()));
        StreamSpec spec = stream.spec();
        if (group.kind() != ControlGroupKind.SPC || !spec.isDense()) {
            return;
        }
        long id = group.id().value();
        BatchView batch = BatchView.of(bytes, 0);
        boolean mayHaveGaps =
                excused.contains(id) || spec.isMirror() || stream.copy().promotedFrom() != null;
        if (batch.baseOffset() != ends.getOrDefault(id, 0L) || !isAllowed(batch, mayHaveGaps)) {
            broken(
                    Rule.N1_NO_GAPS,
                    "%s has a batch of type %d with %d records at the offsets %d to %d"
                            .formatted(
                                    stream.name(),
                                    ControlBatch.typeOf(batch),
                                    batch.recordCount(),
                                    batch.baseOffset(),
                                    batch.lastOffset()));
        }
        ends.put(id, batch.nextOffset());
    }

    private static boolean isAllowed(BatchView batch, boolean mayHaveGaps) {
        if (!batch.isControl()) {
            return mayHaveGaps || batch.recordCount() == batch.nextOffset() - batch.baseOffset();
        }
        return switch (ControlBatch.typeOf(batch)) {
            case ControlBatch.MARKER, ControlBatch.KAFKA_MARKER -> batch.lastOffsetDelta() == 0;
            case ControlBatch.GAP, ControlBatch.LOST -> mayHaveGaps;
            default -> false;
        };
    }

    void lost(long group, long end) {
        excused.add(group);
        ends.put(group, end);
    }

    void deleted(long term, long before) {
        deletions.merge(term, before, Math::max);
    }

    /**
     * A leader has served an offset, or named it as its first. A deposed one may be out of date.
     */
    void served(long term, long offset) {
        deletions
                .headMap(term, true)
                .forEach((since, before) -> {
                    if (offset < before) {
                        broken(
                                Rule.N2_DELETED_FOR_GOOD,
                                "term %d serves offset %d, but term %d has deleted all below %d"
                                        .formatted(term, offset, since, before));
                    }
                });
    }

    private void broken(Rule rule, String text) {
        problems.accept(new Violation(rule, text).toString());
    }
}
