package io.hadron.control.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.ReadResult;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.AddressedRecords;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.partition.AckLevel;
import io.hadron.proto.batch.CallHeader;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RedriveAddress;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.storage.memory.MemoryDisk;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The batches that readers get in place of the stored ones. */
class AddressedReadTest {
    private static List<RecordHeader> header(String name, String value) {
        return List.of(new RecordHeader(name, value.getBytes(UTF_8)));
    }

    private static List<RecordHeader> address(String stream) {
        return header(
                RedriveAddress.HEADER,
                RedriveAddress.of(stream, "Group/g", null, ByteBuffer.allocate(1)));
    }

    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.SAFE_DEFAULTS - 1, FeatureLevel.SAFE_DEFAULTS})
    void onlyAValidAddressHidesARecordAndOnlyFromItsLevelOn(int level) throws InterruptedException {
        var schema = Schemas.atLevel(level, Schemas.document("Stream", "orders", ""));
        List<List<RecordHeader>> records =
                List.of(
                        address("default/orders"),
                        address("default/other"),
                        header(CallHeader.NAME, "forged/START"),
                        header(ReservedHeaders.DELIVER_AT, "1"));
        try (var bench = new PartitionBench(new MemoryDisk(), new FakeDirectory(), 1, schema)) {
            for (int i = 0; i < records.size(); i++) {
                PartitionBench.Fate fate =
                        bench.produce(1, 1, AckLevel.MAJORITY, i, records.get(i));
                bench.until(() -> fate.acks.get() == 1);
            }
            CompletableFuture<ReadResult> read = new CompletableFuture<>();
            boolean _ = bench.ask(() -> bench.partition.read(1, 1 << 20, read::complete));
            bench.until(read::isDone);
            List<StoredBatch> stored = ((ReadResult.Batches) read.join()).batches();

            ReadResult result =
                    bench.ask(() -> AddressedRecords.skip(bench.partition, read.join()));

            List<StoredBatch> shown = ((ReadResult.Batches) result).batches();
            assertThat(shown).hasSize(4);
            assertThat(shown.getFirst().control()).isEqualTo(level == FeatureLevel.SAFE_DEFAULTS);
            assertThat(shown.getFirst().lastOffset()).isOne();
            assertThat(shown.subList(1, 4)).isEqualTo(stored.subList(1, 4));
            shown.forEach(batch -> batch.payload().release());
        }
    }
}
