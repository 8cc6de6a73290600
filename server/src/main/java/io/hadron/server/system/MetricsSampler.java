package io.hadron.server.system;

import io.hadron.server.audit.JsonText;
import io.hadron.server.metrics.NodeFigures;
import io.hadron.server.metrics.NodeFigures.Row;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Makes the data of {@code _hadron/metrics}. Counters become their growth since the last sample, so
 * a reader can sum them over nodes and restarts. One thread.
 */
final class MetricsSampler {
    static final int BUSIEST = 100;

    private static final Comparator<Row> BUSIEST_FIRST =
            Comparator.<Row>comparingLong(row -> sum(row.counters()))
                    .thenComparingLong(row -> sum(row.gauges()))
                    .reversed()
                    .thenComparing(Row::object);

    private Map<String, Map<String, Long>> before = Map.of();

    JsonText sample(NodeFigures figures, long timeMs, long intervalMs) {
        Map<String, Map<String, Long>> now = new HashMap<>();
        JsonText sample =
                new JsonText()
                        .put("time", Instant.ofEpochMilli(timeMs).toString())
                        .put("intervalMs", intervalMs)
                        .put("totals", json(growth(figures.totals(), now)))
                        .putObjects("streams", busiest(figures.streams(), now))
                        .putObjects("groups", busiest(figures.groups(), now))
                        .putObjects("stages", busiest(figures.stages(), now));
        before = now;
        return sample;
    }

    private List<JsonText> busiest(List<Row> rows, Map<String, Map<String, Long>> now) {
        List<Row> grown = new ArrayList<>();
        rows.forEach(row -> grown.add(growth(row, now)));
        return grown.stream()
                .filter(row -> !row.gauges().isEmpty() || sum(row.counters()) > 0)
                .sorted(BUSIEST_FIRST)
                .limit(BUSIEST)
                .map(MetricsSampler::json)
                .toList();
    }

    private Row growth(Row row, Map<String, Map<String, Long>> now) {
        now.put(row.object(), row.counters());
        Map<String, Long> old = before.getOrDefault(row.object(), Map.of());
        Map<String, Long> grown = new HashMap<>();
        row.counters()
                .forEach((name, value) -> {
                    long since = value - old.getOrDefault(name, 0L);
                    grown.put(name, since < 0 ? value : since);
                });
        return new Row(row.object(), grown, row.gauges());
    }

    private static JsonText json(Row row) {
        JsonText json =
                row.object().isEmpty()
                        ? new JsonText()
                        : new JsonText().put("object", row.object());
        new TreeMap<>(row.counters()).forEach(json::put);
        new TreeMap<>(row.gauges()).forEach(json::put);
        return json;
    }

    private static long sum(Map<String, Long> figures) {
        return figures.values().stream().mapToLong(Long::longValue).sum();
    }
}
