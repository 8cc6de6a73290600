package io.hadron.control.schedule;

import io.hadron.core.partition.ProducerRecord;
import io.hadron.core.schedule.Timetable;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the skipped times behind the latest events of a schedule. Counting them for all
 * schedules takes seconds after an outage, which is too long for each scrape. Thread-safe.
 */
public final class PastDecisions {
    private record Span(long revision, long fromMs, long toMs) {}

    private final SequencedMap<Span, Timetable.Due> counted = new LinkedHashMap<>();

    synchronized Timetable.@Nullable Due due(
            long revision, Timetable times, long fromMs, long toMs) {
        Span span = new Span(revision, fromMs, toMs);
        Timetable.Due due = counted.containsKey(span) ? counted.get(span) : times.due(fromMs, toMs);
        if (due != null && due.skipped() > 0) {
            counted.putLast(span, due);
            if (counted.size() > ProducerRecord.WINDOW) {
                counted.pollFirstEntry();
            }
        }
        return due;
    }
}
