package io.hadron.control.compaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.ReadResult;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamController;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.CallHeader;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.peer.TransactionMessage;
import io.hadron.proto.wire.peer.TxDecision;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes to the leader, and reads any replica. A record is written "key=value", and a tombstone as
 * its key. In an OutTable stream the key is also the id.
 */
record TrioClient(Trio trio) {
    long publish(String... records) {
        return publish(Compression.NONE, records);
    }

    long publish(Compression compression, String... records) {
        return append(builder -> builder.build(ProducerStamp.NONE, compression), records);
    }

    /** Publishes without waiting for the commit. */
    void offer(String... records) {
        append(
                AckLevel.WRITE,
                builder -> builder.build(ProducerStamp.NONE, Compression.NONE),
                records);
    }

    long idempotent(int sequence, String record) {
        return append(
                builder ->
                        builder.build(new ProducerStamp(5, (short) 0, sequence), Compression.NONE),
                record);
    }

    /** Appends a record as a pipeline does that calls another one. */
    long call(String record) {
        var pipelines = new ProducerStamp((1L << 62) | (1L << 31), (short) 0, 0);
        return append(builder -> builder.build(pipelines, Compression.NONE), record + "=child/");
    }

    long intent(int transaction, String... records) {
        return append(
                builder -> builder.buildIntent(TransactionIds.first(0) + transaction), records);
    }

    void decide(int transaction, List<Long> kept) {
        trio.leader()
                .received(
                        TransactionMessage.newBuilder()
                                .addDecisions(
                                        TxDecision.newBuilder()
                                                .setId(TransactionIds.first(0) + transaction)
                                                .addAllBaseOffsets(kept))
                                .build());
        trio.pass(Duration.ofMillis(500));
    }

    private long append(Function<BatchBuilder, ByteBuffer> build, String... records) {
        return append(AckLevel.MAJORITY, build, records);
    }

    private long append(
            AckLevel level, Function<BatchBuilder, ByteBuffer> build, String... records) {
        BatchBuilder builder =
                new BatchBuilder(new BatchCodec())
                        .begin(ByteBuffer.allocate(100 + 50 * records.length));
        for (String record : records) {
            String[] parts = record.split("=", -1);
            assertThat(
                            builder.tryAppend(
                                    trio.timestampMs,
                                    parts[0].isEmpty() ? null : parts[0].getBytes(UTF_8),
                                    parts.length == 1 ? null : parts[1].getBytes(UTF_8),
                                    headersOf(parts)))
                    .isTrue();
        }
        ByteBuffer bytes = build.apply(builder);
        BatchView view = BatchView.of(bytes, 0);
        var info =
                new BatchInfo(
                        records.length,
                        bytes.limit(),
                        trio.timestampMs,
                        view.producerId(),
                        view.producerEpoch(),
                        view.baseSequence(),
                        view.isTransactional(),
                        false);
        List<Long> offsets = new ArrayList<>();
        ProduceAnswer answer =
                new ProduceAnswer() {
                    @Override
                    public void acked(long baseOffset, long term, boolean duplicate) {
                        offsets.add(baseOffset);
                    }

                    @Override
                    public void failed(Failure failure) {
                        throw new AssertionError(failure.toString());
                    }
                };
        trio.leader()
                .produce(
                        new ProduceCall(
                                info, new HeapPayload(bytes), level, 1_000, answer, () -> {}));
        trio.settle();
        return offsets.getFirst();
    }

    private List<RecordHeader> headersOf(String[] parts) {
        if (parts.length > 2) {
            return List.of(new RecordHeader(CallHeader.NAME, parts[2].getBytes(UTF_8)));
        }
        return trio.leader().ids() == null
                ? List.of()
                : List.of(new RecordHeader(ReservedHeaders.ID, parts[0].getBytes(UTF_8)));
    }

    /** Reads as clients do, so that a cached batch would show. */
    List<BatchView> batches(int node) {
        StreamController partition = trio.node(node).partition;
        List<BatchView> found = new ArrayList<>();
        partition.read(
                partition.log().lowMark(),
                1 << 16,
                result ->
                        ((ReadResult.Batches) result)
                                .batches()
                                .forEach(batch ->
                                        found.add(BatchView.of(batch.payload().bytes(), 0))));
        trio.settle();
        assertThat(found.getLast().nextOffset()).isEqualTo(partition.log().committedEnd());
        return found;
    }

    List<String> records(int node) {
        List<String> found = new ArrayList<>();
        BatchReader reader = new BatchReader(new BatchCodec(), 1 << 20);
        for (BatchView batch : batches(node)) {
            reader.open(batch);
            while (!batch.isControl() && reader.next()) {
                RecordView record = reader.record();
                found.add(
                        record.offset()
                                + " "
                                + text("", record.copyKey())
                                + text("=", record.copyValue()));
            }
        }
        return found;
    }

    private static String text(String prefix, byte @Nullable [] bytes) {
        return bytes == null ? "" : prefix + new String(bytes, UTF_8);
    }
}
