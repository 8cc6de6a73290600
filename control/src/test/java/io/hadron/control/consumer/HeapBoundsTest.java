package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.pipeline.PipelineMachine;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.decide.PipelineEffect;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.view.ListHeapBudget;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.wire.Failure;
import io.hadron.storage.memory.MemoryDisk;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/**
 * State that grows until it fills its part of a small heap, and state that a larger heap has left.
 */
class HeapBoundsTest {
    /** Each use gets 1 MiB of this heap. */
    private static final long SMALL = 16L << 20;

    private static final long LARGE = 256L << 20;
    private static final String PLAIN = Schemas.document("Stream", "orders", "");
    private static final MetadataState IDS =
            Schemas.of(Schemas.document("Stream", "orders", "type: OutTable"));
    private static final MetadataState PIPELINE =
            Schemas.of(
                    PLAIN,
                    Schemas.document("Stream", "out", ""),
                    Schemas.document(
                            "Pipeline",
                            "p",
                            "input: orders, start: first, maxParallel: 1000000, stages: [{name: a, outputs: [{name: o, stream: out}]}]"));
    private static final ObjectId ID = PIPELINE.pipelines().iterator().next().id();

    private final MemoryDisk disk = new MemoryDisk();
    private long term;

    private PartitionBench start(MetadataState schema, long heap) {
        if (term > 0) {
            disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
        }
        return new PartitionBench(disk, ++term, schema, heap);
    }

    /** Sends records whose ids begin with the producer's number. */
    private static PartitionBench.Fate send(
            PartitionBench bench, BatchInfo info, boolean followsCommitted) {
        var fate = new PartitionBench.Fate();
        fate.followsCommitted = followsCommitted;
        try (BatchCodec codec = new BatchCodec()) {
            BatchBuilder batch =
                    new BatchBuilder(codec).begin(ByteBuffer.allocate(100 + 60 * info.count()));
            for (int i = 0; i < info.count(); i++) {
                assertThat(
                                batch.tryAppend(
                                        1_000,
                                        null,
                                        new byte[1],
                                        List.of(
                                                new RecordHeader(
                                                        ReservedHeaders.ID,
                                                        (info.producerId() + "-" + i)
                                                                .getBytes(
                                                                        StandardCharsets.UTF_8)))))
                        .isTrue();
            }
            var payload =
                    new CountedPayload(
                            info.transactional()
                                    ? batch.buildIntent(info.producerId())
                                    : batch.build(
                                            new ProducerStamp(
                                                    info.producerId(),
                                                    (short) 0,
                                                    info.baseSequence()),
                                            Compression.NONE));
            bench.on(() ->
                    bench.partition.produce(
                            new ProduceCall(
                                    info,
                                    payload,
                                    AckLevel.MAJORITY,
                                    60_000,
                                    fate,
                                    payload::release)));
        }
        bench.until(() -> fate.acks.get() > 0 || fate.failure != null);
        return fate;
    }

    private static Failure send(PartitionBench bench, long producer, int sequence, int records) {
        return send(bench, BatchInfo.idempotent(records, 100, 1_000, producer, 0, sequence), false)
                .failure;
    }

    private static Failure firstRefusal(int most, IntFunction<Failure> attempt) {
        for (int i = 0; i < most; i++) {
            Failure failure = attempt.apply(i);
            if (failure != null) {
                assertThat(failure.getCode()).isEqualTo(ErrorCode.BACKPRESSURE.number());
                return failure;
            }
        }
        throw new AssertionError("nothing was refused");
    }

    private static long numberAfter(String words, String text) {
        return Long.parseLong(text.replaceAll(".*" + words + "([0-9]+).*", "$1"));
    }

    @Test
    void newIdsAreRefusedAndOldOnesKeptUntilMaxIdsIsLowered() throws InterruptedException {
        try (PartitionBench bench = start(IDS, SMALL)) {
            Failure full = firstRefusal(50, i -> send(bench, i, 0, 1_000));
            assertThat(send(bench, 0, 0, 1).getCode()).isEqualTo(ErrorCode.DUPLICATE_ID.number());
            MetadataState lower =
                    Schemas.of(
                            Schemas.document(
                                    "Stream",
                                    "orders",
                                    "type: OutTable, dedupe: {maxIds: "
                                            + numberAfter("stream to ", full.getAdvice())
                                            + "}"));
            bench.on(() -> bench.partition.configure(lower.streams().iterator().next().spec()));
            assertThat(send(bench, 99, 0, 1_000)).isNull();
        }
    }

    @Test
    void newProducersWaitUntilOldOnesCannotRetry() throws InterruptedException {
        try (PartitionBench bench = start(Schemas.of(PLAIN), SMALL / 64)) {
            assertThat(firstRefusal(200, i -> send(bench, i, 0, 1)).getAdvice()).contains("reuse");
            assertThat(send(bench, 0, 1, 1)).isNull();
            bench.on(bench.partition::enforceRetention);
            assertThat(send(bench, 999, 0, 1)).isNotNull();
            bench.clock.now = StreamClock.of(() -> Instant.now().plusSeconds(3_601));
            bench.on(bench.partition::enforceRetention);
            assertThat(send(bench, 999, 0, 1)).isNull();
        }
    }

    @Test
    void aStartingNodeAdvisesNewProducersToWait() throws InterruptedException {
        try (PartitionBench bench = start(Schemas.of(PLAIN), SMALL / 64)) {
            bench.reader.heap().setPartial(true);
            assertThat(firstRefusal(200, i -> send(bench, i, 0, 1)).getAdvice())
                    .contains("still opens its partitions")
                    .doesNotContain("HADRON_HEAP");
        }
    }

    @Test
    void openBatchesAreRefusedAndPlainOnesPass() throws InterruptedException {
        try (PartitionBench bench = start(Schemas.of(PLAIN), SMALL / 64)) {
            assertThat(
                            firstRefusal(
                                            100,
                                            _ ->
                                                    send(
                                                                    bench,
                                                                    BatchInfo.intent(
                                                                            1, 100, 1_000,
                                                                            1L << 61),
                                                                    false)
                                                            .failure)
                                    .getMessage())
                    .contains("open transactions");
            assertThat(send(bench, 1, 0, 1)).isNull();
        }
    }

    @Test
    void idsOfALargerHeapStopTheirStreamAndStayWhole() throws InterruptedException {
        try (PartitionBench bench = start(IDS, LARGE)) {
            assertThat(send(bench, 0, 0, 5_000)).isNull();
            bench.on(bench.partition::enforceRetention);
            assertThat(send(bench, 1, 0, 1)).isNull();
        }
        try (PartitionBench bench = start(IDS, SMALL)) {
            assertThat(bench.partition.gaveUp()).isEqualTo(StopReason.TOO_LARGE);
            bench.on(bench.partition::enforceRetention);
            bench.on(bench.store::runPending);
        }
        term--; // that term was never established
        try (PartitionBench bench = start(IDS, LARGE)) {
            assertThat(bench.ask(() -> bench.partition.ids().index().entries())).isEqualTo(5_001);
        }
    }

    private static PipelineView view(PartitionBench bench) {
        return bench.consumers.pipelines().view().pipeline(ID);
    }

    @Test
    void instancesOfALargerHeapStopTheirPipelineAndNameTheHeap() throws InterruptedException {
        try (PartitionBench bench = start(PIPELINE, LARGE)) {
            assertThat(send(bench, 0, 0, 5_000)).isNull();
            bench.until(() ->
                    view(bench).counts().open() == 5_000
                            && bench.consumers.log().committedEnd()
                                    == bench.consumers.log().endOffset());
        }
        long advised;
        try (PartitionBench bench = start(PIPELINE, SMALL)) {
            assertThat(bench.consumers.gaveUp()).isEqualTo(StopReason.TOO_LARGE);
            advised = numberAfter("HADRON_HEAP=-Xmx", bench.consumers.notLeading().getMessage());
            assertThat(send(bench, 1, 0, 1)).isNull();
        }
        try (PartitionBench bench = start(PIPELINE, advised << 20)) {
            bench.until(() -> view(bench).counts().open() == 5_001);
        }
    }

    /** Completes all tasks that are ready. Shard thread only. */
    private static void work(PartitionBench bench) {
        PipelineMachine machine = bench.consumers.pipelines().machine();
        long now = bench.clock.millis();
        var joined = machine.step(new PipelineInput.WorkerJoined(ID, "a", "w", 1_000, false), now);
        ConnectedWorker worker = ((PipelineOutcome.Joined) joined.outcome()).worker();
        var targets = List.of(new TargetPartition(bench.partition.place().stream(), 0));
        var outputs = List.of(BatchBuilder.single(now, null, new byte[1], List.of()));
        for (var effect :
                machine.step(new PipelineInput.OfferTasks(1_000, ListHeapBudget.ANY), now)
                        .effects()) {
            if (effect instanceof PipelineEffect.SendTasks(List<AssignedTask> tasks)) {
                for (AssignedTask task : tasks) {
                    var done =
                            new PipelineInput.Complete(worker, task.token(), 0, targets, outputs);
                    assertThat(machine.step(done, now).outcome())
                            .isInstanceOf(PipelineOutcome.Accepted.class);
                }
            }
        }
        machine.step(new PipelineInput.WorkerLeft(worker, false), now);
        bench.consumers.pipelines().queueFlush();
    }

    @Test
    void outputsThatNoStreamTakesHoldNewEventsBack() throws InterruptedException {
        try (PartitionBench bench = start(PIPELINE, SMALL / 16)) {
            List<Boolean> mayFollowGap = new CopyOnWriteArrayList<>();
            FakeDirectory.LetterBox refusing = bench.directory.deadLetters;
            bench.directory.deadLetters =
                    (target, call) -> {
                        mayFollowGap.add(call.answer().followsCommitted());
                        refusing.publish(target, call);
                    };
            assertThat(send(bench, 0, 0, 1_000)).isNull();
            bench.until(() -> view(bench).counts().open() > 0);
            bench.until(() -> {
                work(bench);
                return view(bench).counts().open() == 0
                        && bench.partition.heap().backlogRoom(view(bench).openBytes())
                                < view(bench).instanceBytes();
            });
            bench.until(() -> mayFollowGap.contains(true));
            assertThat(mayFollowGap.getFirst()).isFalse();
            assertThat(bench.ask(() -> view(bench).counts().started())).isBetween(100L, 400L);
        }
    }

    @Test
    void aBatchPassesAGapOnlyIfAllBeforeItWereCommitted() throws InterruptedException {
        try (PartitionBench bench = start(Schemas.of(PLAIN), LARGE)) {
            for (int sequence : List.of(5, 9)) { // of an unknown producer, then of a known one
                BatchInfo later = BatchInfo.idempotent(1, 100, 1_000, 1L << 62, 0, sequence);
                assertThat(send(bench, later, false).failure).isNotNull();
                assertThat(send(bench, later, true).failure).isNull();
                assertThat(send(bench, later, true).duplicate).isTrue();
            }
            assertThat(
                            send(bench, BatchInfo.idempotent(1, 100, 1_000, 1L << 62, 0, 5), true)
                                    .failure)
                    .isNotNull();
        }
    }
}
