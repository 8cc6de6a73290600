package io.hadron.server.metrics;

import java.util.List;
import java.util.Map;

/** The main meters of a node at one moment, by the names that {@code _hadron/metrics} uses. */
public record NodeFigures(
        Row totals, List<Row> streams, List<Row> groups, List<Row> stages, List<Row> pipelines) {
    /**
     * @param object such as {@code Stream/shop/orders}; empty for the totals
     * @param counters only grow, until their object is created again
     * @param replicated counters by partition, which move with its leadership
     */
    public record Row(
            String object,
            Map<String, Long> counters,
            Map<String, Long> gauges,
            Map<Integer, Map<String, Long>> replicated) {
        public Row(String object, Map<String, Long> counters, Map<String, Long> gauges) {
            this(object, counters, gauges, Map.of());
        }
    }
}
