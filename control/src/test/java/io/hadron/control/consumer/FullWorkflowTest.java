package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.storage.memory.MemoryDisk;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Without rows, waiting orders fill the heap, and their approvals lie behind unread orders. */
class FullWorkflowTest {
    private static final long HEAP = 1 << 20;
    private static final int ORDERS = 220;
    private static final MetadataState SCHEMA =
            Schemas.atLevel(
                    FeatureLevel.JOURNAL - 1,
                    Schemas.document("Stream", "orders", ""),
                    Schemas.document(
                            "Pipeline",
                            "p",
                            "input: orders, start: first, triggers: [order], unique: key, maxParallel: 1, stages: [{name: a, await: {types: [ok], timeout: 1h}}]"));

    private long producer;

    @Test
    void approvalsPassUnreadOrdersAndDuplicatesStayDuplicates() throws InterruptedException {
        try (PartitionBench bench = new PartitionBench(new MemoryDisk(), 1, SCHEMA, HEAP)) {
            fill(bench);
            send(bench, "order", 10);
            send(bench, "ok", ORDERS);
            bench.until(() -> view(bench).head() == bench.partition.log().committedEnd());
            assertThat(bench.ask(() -> view(bench).counts().done())).isEqualTo(ORDERS);
            assertThat(bench.ask(() -> view(bench).flowCounts()))
                    .isEqualTo(new PipelineView.FlowCounts(0, 0, 10, 0));
        }
    }

    @Test
    void timeLimitsEndOnlyTheWaitsWithoutAnEvent() throws InterruptedException {
        try (PartitionBench bench = new PartitionBench(new MemoryDisk(), 1, SCHEMA, HEAP)) {
            fill(bench);
            send(bench, "ok", 3);
            bench.clock.now = StreamClock.of(() -> Instant.now().plusSeconds(3_601));
            bench.on(bench.consumers.pipelines()::queueFlush);
            bench.until(() -> view(bench).counts().parked() > 100);
            assertThat(bench.ask(() -> view(bench).counts().done())).isEqualTo(3);
        }
    }

    private void fill(PartitionBench bench) {
        send(bench, "order", ORDERS);
        bench.until(() ->
                bench.partition.heap().backlogRoom(view(bench).openBytes())
                        < view(bench).instanceBytes());
        assertThat(bench.ask(() -> view(bench).head())).isLessThan(ORDERS);
    }

    private static PipelineView view(PartitionBench bench) {
        return bench.consumers
                .pipelines()
                .view()
                .pipeline(SCHEMA.pipelines().iterator().next().id());
    }

    /** Sends one event for each of the first keys. */
    private void send(PartitionBench bench, String type, int keys) {
        send(bench, ++producer, type, 0, keys);
    }

    static void send(PartitionBench bench, long producer, String type, int from, int keys) {
        send(bench, producer, _ -> type, from, keys);
    }

    static void send(
            PartitionBench bench, long producer, IntFunction<String> types, int from, int keys) {
        var fate = new PartitionBench.Fate();
        try (BatchCodec codec = new BatchCodec()) {
            BatchBuilder batch =
                    new BatchBuilder(codec).begin(ByteBuffer.allocate(100 + 60 * keys));
            for (int key = from; key < from + keys; key++) {
                var headers =
                        List.of(
                                new RecordHeader(
                                        ReservedHeaders.TYPE,
                                        types.apply(key).getBytes(StandardCharsets.UTF_8)));
                assertThat(
                                batch.tryAppend(
                                        1_000,
                                        new byte[] {(byte) key, (byte) (key >> 8)},
                                        new byte[1],
                                        headers))
                        .isTrue();
            }
            BatchInfo info = BatchInfo.idempotent(keys, 100, 1_000, producer, 0, 0);
            var payload =
                    new CountedPayload(
                            batch.build(
                                    new ProducerStamp(producer, (short) 0, 0), Compression.NONE));
            var call =
                    new ProduceCall(
                            info, payload, AckLevel.MAJORITY, 60_000, fate, payload::release);
            bench.on(() -> bench.partition.produce(call));
        }
        bench.until(() -> fate.acks.get() > 0);
    }
}
