package io.hadron.control.pipeline;

import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.partition.Intent;
import io.hadron.proto.TransactionIds;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Notices an open transaction that keeps a pipeline from reading on. Shard thread only. */
final class TransactionHold {
    private static final long PATIENCE_MS = 2_000;

    private final ReadablePartition partition;
    private @Nullable Intent intent;
    private long sinceMs;

    TransactionHold(ReadablePartition partition) {
        this.partition = partition;
    }

    /** Called in each turn, with the offset up to which the pipeline has read. */
    void observe(long position) {
        Intent open = partition.intents().undecidedAt(position);
        if (!Objects.equals(open, intent)) {
            intent = open;
            sinceMs = partition.clock().millis();
        }
    }

    /**
     * Names the transaction if it has held something up for long; otherwise returns null.
     *
     * @param awaited something else than the records behind it waits
     */
    @Nullable String problem(boolean awaited) {
        if (intent == null || partition.clock().millis() - sinceMs <= PATIENCE_MS) {
            return null;
        }
        long own =
                partition.intents().openOf(intent.transaction()).stream()
                        .mapToLong(Intent::count)
                        .sum();
        if (own == 0 || (!awaited && partition.log().committedEnd() - intent.from() <= own)) {
            return null;
        }
        String id = TransactionIds.text(intent.transaction());
        return "the open transaction "
                + id
                + " holds up later events and time limits on "
                + partition.place()
                + ". Let its producer end it, or see: hadron tx describe "
                + id;
    }
}
