package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.LogCleaning;
import io.hadron.control.session.Reply;
import io.hadron.control.share.Team;
import io.hadron.control.stream.BatchRecords;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.OnFailure;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchThinner;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.GapBatch;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.Settlement;
import io.hadron.proto.wire.Verdict;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.memory.MemoryDisk;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups and pipelines on a log with gaps, thinned batches and emptied ones. */
class ThinnedLogTest extends OnePartition {
    private static final long BILLION = 1_000_000_000;
    private static final MetadataState SCHEMA =
            Schemas.of(
                    Schemas.document("Stream", "orders", "retention: {compact: true}"),
                    Schemas.document(
                            "Pipeline", "p", "input: orders, start: first, stages: [{name: a}]"));

    /** Returns a compressed batch with a key for each letter, and a removed record for each dot. */
    private static ByteBuffer batch(long base, String keys) {
        try (BatchCodec codec = new BatchCodec()) {
            BatchBuilder builder = new BatchBuilder(codec).begin(ByteBuffer.allocate(1 << 17));
            for (byte key : keys.getBytes(StandardCharsets.US_ASCII)) {
                assertThat(builder.tryAppend(1_000, new byte[] {key}, new byte[40], List.of()))
                        .isTrue();
            }
            ByteBuffer built = builder.build(ProducerStamp.NONE, Compression.LZ4);
            ByteBuffer whole = ByteBuffer.allocate(built.remaining()).put(built).flip();
            BatchView.setBaseOffset(whole, 0, base);
            BatchView.setLeaderEpoch(whole, 0, 1);
            ByteBuffer thinned =
                    new BatchThinner(codec, 1 << 20)
                            .thin(BatchView.of(whole, 0), record -> record.key().get() != '.');
            return thinned == null ? whole : thinned;
        }
    }

    private static ByteBuffer gap(long from, long to) {
        return GapBatch.of(from, to, 1, 1_000);
    }

    private PartitionBench start(ByteBuffer... log) throws InterruptedException {
        try (PartitionBench first = new PartitionBench(disk, 1, SCHEMA, 1 << 30)) {
            List<StoreOp> ops = new ArrayList<>();
            for (ByteBuffer bytes : log) {
                BatchView view = BatchView.of(bytes, 0);
                ops.add(
                        new StoreOp.Append(
                                PartitionBench.STREAM_GROUP,
                                view.baseOffset(),
                                view.lastOffset(),
                                bytes));
            }
            AtomicBoolean written = new AtomicBoolean();
            first.on(() -> first.store.submit(new StoreWrite(ops, () -> written.set(true))));
            first.until(written::get);
        }
        disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
        return new PartitionBench(disk, 2, SCHEMA, 1 << 30);
    }

    private static long join(PartitionBench bench, int maxInFlight, boolean byKey) {
        var settings =
                new GroupSettings(
                        maxInFlight,
                        10,
                        Backoff.DEFAULT,
                        new TargetPartition(new ObjectId(11), 0),
                        0,
                        10_000,
                        byKey ? OnFailure.HOLD : null);
        bench.directory.groups.put(GROUP, settings);
        bench.on(() ->
                bench.consumers
                        .leader()
                        .step(new ConsumerInput.GroupConfigured(GROUP, 1, settings, 0)));
        return bench.subscribe(GROUP, CHANNEL, maxInFlight);
    }

    private static List<Long> offsets(PartitionBench bench, int push) {
        bench.until(() -> bench.session.pushes.size() > push);
        return bench.session.deliveries().get(push).getRangesList().stream()
                .flatMap(range ->
                        LongStream.range(0, range.getCount()).mapToObj(i -> range.getFirst() + i))
                .toList();
    }

    private static void answer(PartitionBench bench, long member, int push, Verdict verdict) {
        Settlement.Builder settlement =
                whole(bench.session.deliveries().get(push)).setVerdict(verdict).setDelayMs(1);
        offsets(bench, push).forEach(offset -> settlement.addRanges(offset).addRanges(1));
        settle(bench, member, push, SettleRequest.newBuilder().addSettlements(settlement));
    }

    private static void clean(PartitionBench bench, ByteBuffer replacement) {
        AtomicBoolean written = new AtomicBoolean();
        LogCleaning log = bench.partition.log().cleaning();
        assertThat(bench.ask(() -> log.replace(List.of(replacement), () -> written.set(true))))
                .isTrue();
        bench.until(written::get);
        bench.on(() -> log.endPass(BatchView.of(replacement, 0).nextOffset(), 200));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGroupWithOneCreditPassesABillionOffsetsInOneStep(boolean byKey) throws Exception {
        try (PartitionBench bench =
                start(batch(1, ".a."), batch(4, ".."), gap(6, BILLION), batch(BILLION, "..bc."))) {
            long member = join(bench, 1, byKey);
            List<Long> kept = List.of(2L, BILLION + 2, BILLION + 3);
            for (int push = 0; push < kept.size(); push++) {
                assertThat(offsets(bench, push)).containsExactly(kept.get(push));
                answer(bench, member, push, Verdict.ACK);
            }
            bench.until(() -> bench.consumers.machine().status(GROUP).progress().lag() == 0);
            assertThat(bench.ask(() -> bench.consumers.machine().entriesSinceSnapshot()))
                    .isLessThan(20);
            assertThat(bench.ask(() -> bench.consumers.log().endOffset())).isLessThan(30);
            assertThat(
                            bench.ask(() ->
                                    bench.consumers.machine().status(GROUP).counters().trimmed()))
                    .isZero();
        }
    }

    @Test
    void aDeliveryIsFilledWithRecordsNotOffsets() throws Exception {
        try (PartitionBench bench = start(batch(1, "..a."), gap(5, 500), batch(500, "b..cde"))) {
            join(bench, 4, false);
            assertThat(offsets(bench, 0)).containsExactly(3L, 500L, 503L, 504L);
        }
    }

    @Test
    void scatteredRecordsKeepTheLimitOnRanges() throws Exception {
        try (PartitionBench bench = start(batch(1, "a.".repeat(1_000)))) {
            join(bench, 5_000, false);
            bench.until(() -> bench.session.delivered() == 1_000);
            assertThat(bench.session.deliveries())
                    .allMatch(push -> push.getRangesCount() <= ConsumerLimits.MAX_DELIVERY_RANGES);
        }
    }

    @Test
    void aRemovedMessageIsSkippedAndFreesItsKey() throws Exception {
        try (PartitionBench bench = start(batch(1, "aaa"))) {
            long member = join(bench, 10, true);
            assertThat(offsets(bench, 0)).containsExactly(1L);
            clean(bench, batch(1, "..a"));
            answer(bench, member, 0, Verdict.NACK);
            assertThat(offsets(bench, 1)).containsExactly(3L);
        }
        disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
        groups.groups.put(GROUP, settings(true));
        try (PartitionBench bench = new PartitionBench(disk, groups, 3)) {
            assertThat(
                            bench.ask(() ->
                                    bench.consumers.machine().status(GROUP).counters().trimmed()))
                    .isEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".a", "..", "gap"})
    void theDeadLetterOfARemovedRecordSaysSo(String left) throws Exception {
        try (PartitionBench bench = start(batch(1, "aa"))) {
            List<String> letters = new CopyOnWriteArrayList<>();
            bench.directory.deadLetters =
                    (_, call) -> {
                        BatchReader reader =
                                BatchRecords.open(BatchView.of(call.payload().bytes(), 0));
                        assertThat(reader.next()).isTrue();
                        letters.add(
                                reader.record().key()
                                        + ", "
                                        + StandardCharsets.UTF_8.decode(
                                                reader.record().header(DeadLetterCopy.LOST)));
                        call.release().run();
                    };
            long member = join(bench, 1, false);
            assertThat(offsets(bench, 0)).containsExactly(1L);
            clean(bench, left.equals("gap") ? gap(1, 3) : batch(1, left));
            answer(bench, member, 0, Verdict.REJECT);
            bench.until(() -> !letters.isEmpty());
            assertThat(letters.getFirst()).startsWith("null, key compaction removed");
        }
    }

    @Test
    void aSearchByTimeFindsAKeptRecord() throws Exception {
        try (PartitionBench bench = start(batch(1, ".."), gap(3, BILLION), batch(BILLION, "..a"))) {
            AtomicLong found = new AtomicLong(-1);
            bench.on(() ->
                    bench.partition.offsetForTime(
                            1_000, Team.UNLIMITED, Reply.of(found::set, _ -> {})));
            bench.until(() -> found.get() >= 0);
            assertThat(found).hasValue(BILLION + 2);
        }
    }

    @Test
    void aPipelineStartsOnlyTheKeptEvents() throws Exception {
        try (PartitionBench bench =
                start(batch(1, ".a"), batch(3, ".."), gap(5, BILLION), batch(BILLION, "b."))) {
            ObjectId id = SCHEMA.pipelines().iterator().next().id();
            Supplier<PipelineView> view = () -> bench.consumers.pipelines().view().pipeline(id);
            bench.until(() -> view.get() != null && view.get().head() > BILLION);
            assertThat(bench.ask(() -> view.get().counts().started())).isEqualTo(2);
        }
    }
}
