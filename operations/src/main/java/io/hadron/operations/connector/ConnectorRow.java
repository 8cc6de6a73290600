package io.hadron.operations.connector;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.operations.Absent;
import io.hadron.operations.StoredTexts.BadRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A connector: its stored figures, joined with the reports of its workers.
 *
 * @param namespace the namespace of the connector
 * @param name its name in the namespace
 * @param state whether it works
 * @param workers the live workers that can run it
 * @param records the records that it has read or written; for a stage, the finished tasks
 * @param lag the records or tasks that wait
 * @param parked the records or tasks that wait for an operator
 * @param lastProgress null = unknown
 * @param throttledMs how long rate limits have held it back, since its workers started
 * @param error the worst present failure
 * @param lagError why the lag of a source is not measured
 * @param lagMs the wait of the oldest unread record, if the source tells it
 * @param tasks the running tasks, and the first waiting and parked ones; the worst first
 * @param waitsFor the cause of waiting, with advice
 * @param skipped records that left a sink's input before they were sent
 * @param note the last text that its code has reported
 * @param counters those of its code, summed over the workers
 * @param source the type of a source
 * @param sink the type of a sink
 * @param stage pipeline/stage, if it handles a stage
 * @param input the stream that a sink reads
 * @param output the stream that it writes
 * @param account the Account that it uses
 * @param command starts a matching worker; only if waitsFor advises it
 * @param badRecord the first record that stops the source until it is skipped
 */
public record ConnectorRow(
        String namespace,
        String name,
        ConnectorState state,
        List<String> workers,
        long records,
        long lag,
        long parked,
        @Nullable Instant lastProgress,
        long throttledMs,
        @Nullable String error,
        @Absent @Nullable String lagError,
        @Absent @Nullable Long lagMs,
        List<ConnectorTask> tasks,
        @Nullable String waitsFor,
        long skipped,
        @Nullable String note,
        Map<String, Long> counters,
        @Nullable String source,
        @Nullable String sink,
        @Nullable String stage,
        @Nullable String input,
        @Nullable String output,
        @Nullable String account,
        @JsonUnwrapped @Nullable Unparked unparked,
        @Absent @Nullable String command,
        @Absent @Nullable BadRecord badRecord) {}
