package io.hadron.operations.series;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Spreads samples over equal steps. The point at a time covers the step before it. Nodes sample at
 * different moments, so a sample counts for each step that its interval touches. One thread.
 */
final class Points {
    /** A longer interval is a stall: its average fits no moment. */
    private static final long LONGEST_INTERVAL_MS = 25_000;

    private final Subject subject;
    private final List<Measure> measures;
    private final long stepMs;
    private final TreeMap<Long, Map<String, Cell>> steps = new TreeMap<>();
    private final Map<String, Long> lastSampleMs = new HashMap<>();

    /** The figures of one node in one step. */
    private final class Cell {
        private final double[] values = new double[measures.size()];
        private final long[] coveredMs = new long[measures.size()];
        private boolean listed;

        void add(int index, double value, long overlapMs) {
            coveredMs[index] += overlapMs;
            values[index] =
                    switch (measures.get(index).form()) {
                        case RATE ->
                                values[index]
                                        + (value - values[index]) * overlapMs / coveredMs[index];
                        case LEVEL -> value;
                        case PEAK, LATENCY -> Math.max(values[index], value);
                    };
        }
    }

    Points(Subject subject, long stepMs) {
        this.subject = subject;
        this.measures = subject.measures();
        this.stepMs = stepMs;
    }

    /**
     * The first sample of a process has the traffic since its start, and counts only for its own
     * step.
     */
    void add(JsonNode sample, long timeMs, boolean first) {
        String node = sample.path("node").asText();
        if (!subject.concerns(node)) {
            return;
        }
        lastSampleMs.put(node, timeMs);
        long intervalMs = Math.max(1, sample.path("intervalMs").asLong());
        boolean stalled = !first && intervalMs > LONGEST_INTERVAL_MS;
        long beginMs = stalled || first ? endOfStep(timeMs) - stepMs : timeMs - intervalMs;
        JsonNode listed = subject.rowIn(sample);
        JsonNode row = listed == null ? subject.withoutRowIn(sample) : listed;
        for (long end = endOfStep(beginMs + 1); end <= endOfStep(timeMs); end += stepMs) {
            Cell cell =
                    steps.computeIfAbsent(end, _ -> new TreeMap<>())
                            .computeIfAbsent(node, _ -> new Cell());
            cell.listed |= listed != null;
            for (int i = 0; i < measures.size(); i++) {
                double value = measures.get(i).read(row, intervalMs);
                if (!Double.isNaN(value)
                        && !(stalled && measures.get(i).form() == Measure.Form.RATE)) {
                    cell.add(i, value, Math.min(end, timeMs) - Math.max(end - stepMs, beginMs));
                }
            }
        }
    }

    /** Returns the points from a time on, and forgets all that lie outside. */
    ChartPoints chart(long fromMs, long nowMs) {
        steps.headMap(fromMs).clear();
        steps.tailMap(endOfStep(nowMs + LONGEST_INTERVAL_MS), false).clear();
        // A step that only some running nodes have reported would look like a drop.
        long reportedMs =
                lastSampleMs.values().stream()
                        .filter(time -> time > nowMs - LONGEST_INTERVAL_MS)
                        .reduce(nowMs, Math::min);
        List<Long> times = new ArrayList<>();
        Map<String, List<@Nullable BigDecimal>> series = new LinkedHashMap<>();
        measures.forEach(measure -> series.put(measure.name(), new ArrayList<>()));
        List<List<@Nullable BigDecimal>> lines = List.copyOf(series.values());
        for (long end = endOfStep(fromMs); end <= endOfStep(reportedMs); end += stepMs) {
            times.add(Math.min(end, reportedMs));
            for (int i = 0; i < lines.size(); i++) {
                lines.get(i).add(number(joined(steps.getOrDefault(end, Map.of()).values(), i)));
            }
        }
        return new ChartPoints(times, stepMs, series);
    }

    private static @Nullable BigDecimal number(double value) {
        if (Double.isNaN(value)) {
            return null;
        }
        return value >= 1_000
                ? BigDecimal.valueOf(Math.round(value))
                : BigDecimal.valueOf(Math.rint(value * 1_000) / 1_000);
    }

    private double joined(Collection<Cell> nodes, int index) {
        int known = 0;
        boolean listed = false;
        double value = 0;
        for (Cell cell : nodes) {
            if (cell.coveredMs[index] > 0) {
                known++;
                listed |= cell.listed;
                value = measures.get(index).join(value, cell.values[index]);
            }
        }
        // Without any row, the value is zero only if no node can have left the subject out.
        return listed || (known > 0 && known == nodes.size()) ? value : Double.NaN;
    }

    int cells() {
        return steps.size() * lastSampleMs.size();
    }

    private long endOfStep(long timeMs) {
        return Math.ceilDiv(timeMs, stepMs) * stepMs;
    }
}
