package io.hadron.server.system;

import io.hadron.core.model.JsonText;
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

    private static final Comparator<Row> FURTHEST_BEHIND_FIRST =
            Comparator.<Row>comparingLong(row -> sum(row.gauges()))
                    .reversed()
                    .thenComparing(BUSIEST_FIRST);

    private Map<String, Row> before = Map.of();

    JsonText sample(NodeFigures figures, long timeMs, long intervalMs) {
        Map<String, Row> now = new HashMap<>();
        JsonText sample =
                new JsonText()
                        .put("time", Instant.ofEpochMilli(timeMs).toString())
                        .put("intervalMs", intervalMs)
                        .put("totals", json(growth(figures.totals(), now)))
                        .putObjects("streams", busiest(figures.streams(), BUSIEST_FIRST, now))
                        .putObjects("groups", busiest(figures.groups(), FURTHEST_BEHIND_FIRST, now))
                        .putObjects("stages", busiest(figures.stages(), BUSIEST_FIRST, now))
                        .putObjects("pipelines", busiest(figures.pipelines(), BUSIEST_FIRST, now));
        before = now;
        return sample;
    }

    private List<JsonText> busiest(List<Row> rows, Comparator<Row> rank, Map<String, Row> now) {
        List<Row> grown = new ArrayList<>();
        rows.forEach(row -> grown.add(growth(row, now)));
        return grown.stream()
                .filter(row -> !row.gauges().isEmpty() || sum(row.counters()) > 0)
                .sorted(rank)
                .limit(BUSIEST)
                .map(MetricsSampler::json)
                .toList();
    }

    private Row growth(Row row, Map<String, Row> now) {
        now.put(row.object(), row);
        Row old = before.getOrDefault(row.object(), new Row("", Map.of(), Map.of()));
        Map<String, Long> grown = new HashMap<>();
        row.counters()
                .forEach((name, value) -> {
                    long since = value - old.counters().getOrDefault(name, 0L);
                    grown.put(name, since < 0 ? value : since);
                });
        for (var partition : row.replicated().entrySet()) {
            // A partition that is new here brings the counts of its earlier leaders.
            Map<String, Long> earlier = old.replicated().getOrDefault(partition.getKey(), Map.of());
            earlier.forEach((name, value) ->
                    grown.merge(
                            name,
                            Math.max(0, partition.getValue().getOrDefault(name, 0L) - value),
                            Long::sum));
        }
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
