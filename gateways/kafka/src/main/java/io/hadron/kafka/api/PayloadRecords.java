package io.hadron.kafka.api;

import io.hadron.control.session.Payload;
import java.util.List;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.RecordsSend;

/**
 * Batches in a response, which go to the socket by reference. Holds no reference of its own: pass
 * the payloads to {@link Exchange#answer} as well.
 */
public record PayloadRecords(List<Payload> batches) implements BaseRecords {
    public static final PayloadRecords EMPTY = new PayloadRecords(List.of());

    @Override
    public int sizeInBytes() {
        int bytes = 0;
        for (Payload batch : batches) {
            bytes += batch.size();
        }
        return bytes;
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new UnsupportedOperationException("only the listener writes these records");
    }
}
