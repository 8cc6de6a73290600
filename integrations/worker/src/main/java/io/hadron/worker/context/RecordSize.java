package io.hadron.worker.context;

import io.hadron.client.Event;
import io.hadron.plugin.Fatal;
import io.hadron.proto.batch.BatchBuilder;
import java.util.List;

/** The size of a record, as a stream compares it with its {@code maxRecordSize}. */
public final class RecordSize {
    private static final long EMPTY = BatchBuilder.singleRecordBound(0, 0, List.of());

    private RecordSize() {}

    public static long of(Event record) {
        byte[] key = record.key();
        byte[] value = record.value();
        return BatchBuilder.singleRecordBound(
                        key == null ? 0 : key.length,
                        value == null ? 0 : value.length,
                        record.headers())
                - EMPTY;
    }

    /** Throws {@link Fatal} above the limit. */
    public static long checked(Event record, String stream, int limit) {
        long size = of(record);
        if (size > limit) {
            throw new Fatal(
                    "A record has "
                            + size
                            + " bytes, but "
                            + stream
                            + " takes at most "
                            + limit
                            + ". Raise the stream's maxRecordSize.");
        }
        return size;
    }
}
