package io.hadron.server.api.batch;

import io.hadron.control.session.Payload;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.server.api.calls.RequestFailure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Cuts a payload into its batches of one record, the form of outputs and of topic messages. */
public final class SingleRecordBatches {
    private SingleRecordBatches() {}

    /** Copies a payload to the heap, so that the memory of its request is free at once. */
    public static ByteBuffer copy(Payload payload) {
        return ByteBuffer.allocate(payload.size()).put(payload.bytes()).flip();
    }

    /** Returns the batches by their lengths, without checking their content. */
    public static List<ByteBuffer> split(ByteBuffer bytes, int count) throws RequestFailure {
        List<ByteBuffer> batches = new ArrayList<>();
        int at = 0;
        while (bytes.limit() - at >= RecordBatchLayout.HEADER_SIZE) {
            long size = BatchView.sizeAt(bytes, at);
            if (size < RecordBatchLayout.HEADER_SIZE || size > bytes.limit() - at) {
                break;
            }
            batches.add(bytes.slice(at, (int) size));
            at += (int) size;
        }
        if (at != bytes.limit() || batches.size() != count) {
            throw new RequestFailure(
                    ErrorCode.INVALID_BATCH,
                    "the payload does not consist of " + count + " batches");
        }
        return batches;
    }
}
