package io.hadron.operations.series;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.Report;
import java.time.Duration;
import java.time.Instant;

/** The chart of one subject. It keeps its points, so each sample is read once. Thread-safe. */
public final class Series {
    private static final String METRICS = SystemStreams.METRICS.toString();
    private static final String FIRST_ID = "-m1";
    private static final long MOST_POINTS = 450;
    private static final long CELL_BYTES = 300;
    private static final int BUFFER_BYTES = 256 << 10;
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Subject subject;
    private final Points points;
    private long next;
    private volatile long heapBytes;

    public Series(Subject subject, long stepMs) {
        this.subject = subject;
        this.points = new Points(subject, stepMs);
    }

    /** Returns the step for a range: a multiple of the time between two samples. */
    public static long stepMs(Duration range, Duration period) {
        return Math.max(1, Math.ceilDiv(range.toSeconds(), MOST_POINTS * period.toSeconds()))
                * period.toMillis();
    }

    /**
     * Reads the new samples, and returns the points. After five seconds the report falls short, and
     * the next call goes on.
     */
    public synchronized Report<ChartPoints> update(Call call, Instant from) {
        PartitionOffsets offsets =
                Deadline.after(PATIENCE)
                        .begin(() -> {
                            PartitionOffsets found =
                                    call.admin().offsets(METRICS, StartAt.time(from)).getFirst();
                            subject.requireExists(call);
                            return found;
                        })
                        .get();
        next = Math.max(next, offsets.offset());
        if (next < offsets.committedEnd()) {
            read(call, offsets.committedEnd());
        }
        heapBytes = CELL_BYTES * points.cells();
        boolean partial = next < offsets.committedEnd();
        return Report.of(points.chart(from.toEpochMilli(), System.currentTimeMillis()))
                .withNoteIf(partial, "The newest samples are not read yet; ask again.")
                .withShortfallIf(partial, FailureKind.UNAVAILABLE);
    }

    /** Estimates the heap that the points take. */
    public long heapBytes() {
        return heapBytes;
    }

    private void read(Call call, long end) {
        Deadline deadline = Deadline.after(PATIENCE);
        try (Reader reader =
                call.client()
                        .reader(METRICS)
                        .partitions(0)
                        .from(StartAt.offset(next))
                        .bufferBytes(BUFFER_BYTES)
                        .open()) {
            while (next < end && !deadline.isOver()) {
                Message sample = reader.poll(POLL);
                if (sample == null) {
                    next = Math.max(next, reader.position(0));
                } else {
                    next = sample.offset() + 1;
                    points.add(
                            Json.parse(String.valueOf(sample.valueText())),
                            sample.timestamp(),
                            String.valueOf(sample.id()).endsWith(FIRST_ID));
                }
            }
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a sample of " + METRICS + " is not JSON", e);
        }
    }
}
