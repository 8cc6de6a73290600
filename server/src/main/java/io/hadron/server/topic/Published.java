package io.hadron.server.topic;

import io.hadron.control.stream.BatchRecords;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Messages of one topic.
 *
 * @param records a valid, uncompressed batch on the heap, from position 0
 */
public record Published(String topic, ByteBuffer records) {
    int count() {
        return BatchView.of(records, 0).recordCount();
    }

    /** Returns a batch for each message, so that the members of a queue share them. */
    List<Published> each() {
        if (count() == 1) {
            return List.of(this);
        }
        List<Published> single = new ArrayList<>();
        BatchReader reader = BatchRecords.open(BatchView.of(records, 0));
        while (reader.next()) {
            RecordView record = reader.record();
            single.add(
                    new Published(
                            topic,
                            BatchBuilder.single(
                                    record.timestamp(),
                                    record.copyKey(),
                                    record.copyValue(),
                                    record.headers())));
        }
        return single;
    }
}
