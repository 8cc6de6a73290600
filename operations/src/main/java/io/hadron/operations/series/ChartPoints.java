package io.hadron.operations.series;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The points of the charts of one subject.
 *
 * @param time the end of each step, in milliseconds since 1970
 * @param stepMs the length of a step; the last one may be shorter
 * @param series a value for each time, by the name of the measure, such as {@code recordsIn} or
 *     {@code lag}. Records are per second, and null is a gap
 */
public record ChartPoints(
        List<Long> time, long stepMs, Map<String, List<@Nullable BigDecimal>> series) {}
