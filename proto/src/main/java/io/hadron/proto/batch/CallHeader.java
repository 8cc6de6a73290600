package io.hadron.proto.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The header of the records between a calling pipeline and its child. Its value begins with the
 * only pipeline that reads the record, and a slash. It counts only in a batch of pipelines, which
 * remove it from the outputs of stages, so no producer can forge it.
 */
public final class CallHeader {
    /** The name of the header. Brokers look for it only in batches with the flag of delays. */
    public static final String NAME = "hadron-call";

    private static final int GROUP_SHIFT = 31;

    /**
     * Dead letters have the id of a consumer group in the lowest bits, and such ids are below this.
     */
    private static final long FIRST_RENEWAL = 1L << 30;

    private CallHeader() {}

    /** Returns the header's value, or null if the record has none that counts. */
    public static @Nullable String read(BatchView batch, RecordView record) {
        ByteBuffer value =
                batch.hasDelays() && isOfPipelines(batch.producerId()) ? record.header(NAME) : null;
        return value == null ? null : StandardCharsets.UTF_8.decode(value.duplicate()).toString();
    }

    /** Returns the pipeline that a value names. */
    public static String addressee(String value) {
        return value.substring(0, Math.max(0, value.indexOf('/')));
    }

    /**
     * Clients cannot use the ids from 2^62 on. The ids of schedules have no control group in their
     * middle bits.
     */
    private static boolean isOfPipelines(long producerId) {
        long low = producerId & Integer.MAX_VALUE;
        return producerId >= 1L << 62
                && ((producerId >> GROUP_SHIFT) & Integer.MAX_VALUE) != 0
                && (low == 0 || low >= FIRST_RENEWAL);
    }
}
