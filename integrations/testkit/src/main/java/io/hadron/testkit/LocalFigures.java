package io.hadron.testkit;

import io.hadron.control.session.TrafficObserver;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.model.ObjectId;
import io.hadron.server.metrics.NodeFigures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Counts the traffic of streams for {@code _hadron/metrics}, without a library of meters. */
final class LocalFigures implements TrafficObserver {
    private static final Map<String, Long> NOTHING =
            Map.of(
                    "recordsIn",
                    0L,
                    "bytesIn",
                    0L,
                    "recordsOut",
                    0L,
                    "bytesOut",
                    0L,
                    "deadLetters",
                    0L);

    private final Supplier<MetadataView> metadata;
    private final Map<String, Long> totals = new HashMap<>(NOTHING);
    private final Map<String, Map<String, Long>> streams = new HashMap<>();

    LocalFigures(Supplier<MetadataView> metadata) {
        this.metadata = metadata;
    }

    @Override
    public void appended(ObjectId stream, int records, int bytes) {
        add(stream, "recordsIn", records);
        add(stream, "bytesIn", bytes);
    }

    @Override
    public void delivered(ObjectId stream, long records, long bytes) {
        add(stream, "recordsOut", records);
        add(stream, "bytesOut", bytes);
    }

    @Override
    public void deadLettered(ObjectId stream) {
        add(stream, "deadLetters", 1);
    }

    private synchronized void add(ObjectId id, String counter, long count) {
        var stream = metadata.get().stream(id);
        if (stream != null
                && !SystemStreams.contains(stream.name())
                && !stream.name().name().isOwned()) {
            totals.merge(counter, count, Long::sum);
            streams.computeIfAbsent(stream.ref().toString(), _ -> new HashMap<>(NOTHING))
                    .merge(counter, count, Long::sum);
        }
    }

    synchronized NodeFigures sample() {
        List<NodeFigures.Row> rows = new ArrayList<>();
        streams.forEach((name, counters) -> rows.add(row(name, counters)));
        return new NodeFigures(row("", totals), rows, List.of(), List.of(), List.of());
    }

    private static NodeFigures.Row row(String object, Map<String, Long> counters) {
        return new NodeFigures.Row(object, Map.copyOf(counters), Map.of());
    }
}
