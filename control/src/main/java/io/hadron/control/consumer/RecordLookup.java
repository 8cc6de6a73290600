package io.hadron.control.consumer;

import io.hadron.control.log.ReadResult;
import io.hadron.control.session.Failures;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.control.stream.RecordAudience;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.wire.Failure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads single records for reports to operators. Shard thread only. */
final class RecordLookup {
    private static final int SHOWN_KEY_BYTES = 200;

    private RecordLookup() {}

    /**
     * The parts of a record that a report needs.
     *
     * @param key for display; empty if there is none, or if the record cannot be read now
     * @param dueMs the end of its delay, or 0
     * @param absent whether the log has the offset, but no record at it
     * @param unmatched whether the record is not for the audience of the lookup
     */
    record Found(String key, long dueMs, boolean absent, boolean unmatched) {
        static final Found NOTHING = new Found("", 0, false, false);
        static final Found ABSENT = new Found("", 0, true, false);
    }

    /** Whether records may have been removed from the middle of the log. The tier removes none. */
    static boolean mayLackRecords(ReadablePartition partition) {
        return partition.spec().isEverCompacted() || partition.visible().mayHaveLost();
    }

    static void find(
            ReadablePartition partition,
            long offset,
            Consumer<Found> then,
            Consumer<Failure> failed) {
        find(partition, offset, RecordAudience.ANY, then, failed);
    }

    static void find(
            ReadablePartition partition,
            long offset,
            RecordAudience audience,
            Consumer<Found> then,
            Consumer<Failure> failed) {
        read(
                partition,
                offset,
                1,
                batches ->
                        then.accept(
                                batches.isEmpty()
                                        ? Found.NOTHING
                                        : found(batches.getFirst(), offset, audience)),
                failed);
    }

    /**
     * Lends the batches from an offset on to the action. There are none at the end of the log, and
     * below its start.
     */
    static void read(
            ReadablePartition partition,
            long from,
            int maxBytes,
            Consumer<List<StoredBatch>> action,
            Consumer<Failure> failed) {
        ReadRules reads = new ReadRules(partition);
        boolean _ =
                partition.read(
                        from,
                        maxBytes,
                        reads.ownTeam(),
                        result -> {
                            switch (result) {
                                case ReadResult.Batches(List<StoredBatch> batches) -> {
                                    try {
                                        action.accept(batches);
                                    } finally {
                                        batches.forEach(batch -> batch.payload().release());
                                    }
                                }
                                case ReadResult.Deleted _ -> action.accept(List.of());
                                case ReadResult.Overloaded busy ->
                                        failed.accept(
                                                Failures.of(ErrorCode.OVERLOADED, busy.what()));
                                case ReadResult.TierWait wait -> failed.accept(reads.failure(wait));
                                case ReadResult.Damaged bad -> failed.accept(reads.failure(bad));
                            }
                        });
    }

    private static Found found(StoredBatch batch, long offset, RecordAudience audience) {
        RecordView record = BatchRecords.at(batch, offset);
        return record == null
                ? Found.ABSENT
                : new Found(
                        shown(record.key()),
                        KeyAndDelayReader.dueMs(BatchRecords.view(batch), record),
                        false,
                        !audience.takes(BatchRecords.view(batch), record));
    }

    /** Returns the start of a key as text, or in hexadecimal if it is not printable. */
    private static String shown(@Nullable ByteBuffer key) {
        if (key == null) {
            return "";
        }
        byte[] start = new byte[Math.min(key.remaining(), SHOWN_KEY_BYTES)];
        key.get(start);
        String text = new String(start, StandardCharsets.UTF_8);
        if (key.hasRemaining()) {
            // The cut may have split a character.
            text = text.substring(0, text.length() - 1);
        }
        boolean printable = text.chars().noneMatch(c -> Character.isISOControl(c) || c == '\uFFFD');
        return (printable ? text : "0x" + HexFormat.of().formatHex(start))
                + (key.hasRemaining() ? "..." : "");
    }
}
