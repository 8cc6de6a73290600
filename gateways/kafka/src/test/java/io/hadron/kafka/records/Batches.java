package io.hadron.kafka.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Makes and reads batches with Kafka's own classes. */
final class Batches {
    private Batches() {}

    static MemoryRecords batchOf(String... values) {
        return MemoryRecords.withRecords(
                Compression.NONE,
                Stream.of(values).map(Batches::record).toArray(SimpleRecord[]::new));
    }

    static MemoryRecords stamped(long... timestamps) {
        return MemoryRecords.withRecords(
                Compression.NONE,
                LongStream.of(timestamps)
                        .mapToObj(time -> new SimpleRecord(time, new byte[1]))
                        .toArray(SimpleRecord[]::new));
    }

    static MemoryRecords sequenced(long producer, int epoch, int sequence) {
        return MemoryRecords.withIdempotentRecords(
                Compression.NONE, producer, (short) epoch, sequence, record("x"));
    }

    static SimpleRecord record(String value) {
        return new SimpleRecord(System.currentTimeMillis(), value.getBytes(UTF_8));
    }

    /** Returns the batches of a successful answer, after a check of their CRCs. */
    static List<RecordBatch> batches(PartitionData answer) {
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.NONE);
        assertThat(answer.abortedTransactions()).isEmpty();
        List<RecordBatch> all = new ArrayList<>();
        ((MemoryRecords) answer.records()).batches().forEach(all::add);
        all.forEach(RecordBatch::ensureValid);
        return all;
    }

    /** Returns the offsets of the records that an application gets. */
    static List<Long> offsets(PartitionData answer) {
        List<Long> offsets = new ArrayList<>();
        List<RecordBatch> all = batches(answer);
        for (RecordBatch batch : all) {
            assertThat(batch.countOrNull()).isPositive();
            if (batch.isControlBatch()) {
                assertThat(batch).isSameAs(all.getLast());
                assertThat(ControlRecordType.parse(batch.iterator().next().key()))
                        .isEqualTo(ControlRecordType.COMMIT);
            } else {
                batch.forEach(record -> offsets.add(record.offset()));
            }
        }
        return offsets;
    }

    /** Returns a consumer's position after this answer. */
    static long next(PartitionData answer) {
        return batches(answer).getLast().nextOffset();
    }
}
