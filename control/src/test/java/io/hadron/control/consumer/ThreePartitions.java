package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.pipeline.PipelineOperations;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamClock;
import io.hadron.control.stream.TransactionPost;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.PipelineFigures;
import io.hadron.proto.wire.peer.EventMessage;
import io.hadron.proto.wire.peer.TransactionMessage;
import io.hadron.storage.SpaceState;
import io.hadron.storage.StoreOp;
import io.hadron.storage.memory.MemoryDisk;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** The partitions of a pipeline's input, each on a node of its own, with a post that can fail. */
final class ThreePartitions implements TransactionPost, AutoCloseable {
    /** Tells which messages get through. Each of them arrives twice. */
    volatile Predicate<EventMessage> passes = _ -> true;

    /** The id of the events that are produced; empty = none. */
    String id = "";

    /** If set, events are produced in the structured mode of CloudEvents. */
    boolean structured;

    private volatile MetadataView schema;
    private final long heapBytes;
    private final List<MemoryDisk> disks =
            List.of(new MemoryDisk(), new MemoryDisk(), new MemoryDisk());
    private final Map<Integer, PartitionBench> up = new ConcurrentHashMap<>();
    private final long[] terms = new long[3];
    private long producer;

    ThreePartitions(String spec, long heapBytes) {
        this(spec, heapBytes, FeatureLevel.NEWEST);
    }

    ThreePartitions(String spec, long heapBytes, int level) {
        this.heapBytes = heapBytes;
        this.schema =
                Schemas.atLevel(
                        level,
                        Schemas.document("Stream", "orders", "partitions: 3"),
                        Schemas.document(
                                "Pipeline",
                                "p",
                                "input: orders, start: first, triggers: [order], " + spec));
        IntStream.range(0, 3).forEach(this::start);
    }

    void start(int index) {
        up.put(index, new PartitionBench(disks.get(index), ++terms[index], this, index, heapBytes));
    }

    /** Ends a node without its unwritten entries. */
    void kill(int index) throws InterruptedException {
        up.remove(index).close();
        disks.get(index).crash(MemoryDisk.Crash.PROCESS, new Random(terms[index]));
    }

    /** Returns the ends of a partition's input and of its pipeline's log. */
    long[] ends(int index) {
        PartitionBench bench = up.get(index);
        return bench.ask(() ->
                new long[] {bench.partition.log().endOffset(), bench.consumers.log().endOffset()});
    }

    /** Changes the pipeline's metadata as a forced recovery of any partition does. */
    void announceLoss() {
        var editor = new MetadataEditor((MetadataState) schema, schema.version() + 1);
        editor.put(schema.pipelines().iterator().next().withLossId(editor.nextObjectId().value()));
        schema = editor.state();
        up.values().forEach(bench -> bench.on(bench.consumers.pipelines()::queueFlush));
    }

    /** Goes on by force with a copy whose logs end here. {@link Long#MAX_VALUE} keeps a log. */
    void recover(int index, long inputEnd, long logEnd) throws InterruptedException {
        PartitionBench bench = up.get(index);
        bench.cut(inputEnd, logEnd);
        kill(index);
        schema = Schemas.afterLoss(schema, index, terms[index] + 1);
        start(index);
    }

    @Override
    public void send(TransactionMessage message) {
        PartitionBench to =
                up.get(schema.controlGroup(new ControlGroupId(message.getTo())).partition());
        if (to != null && passes.test(message.getEvents())) {
            to.shard.execute(() -> to.consumers.received(message));
            to.shard.execute(() -> to.consumers.received(message));
        }
    }

    @Override
    public void publish(long group, ProduceCall call) {
        throw new AssertionError("unexpected intent");
    }

    @Override
    public MetadataView metadata() {
        return schema;
    }

    /** Produces one event for each key of a range. A negative key or an empty type is left out. */
    void produce(int index, String type, int from, int to) {
        var fate = new PartitionBench.Fate();
        var headers =
                structured
                        ? List.of(
                                new RecordHeader(
                                        "content-type",
                                        "application/cloudevents+json"
                                                .getBytes(StandardCharsets.UTF_8)))
                        : List.of(
                                new RecordHeader(
                                        ReservedHeaders.ID, id.getBytes(StandardCharsets.UTF_8)),
                                new RecordHeader(
                                        type.isEmpty() ? "other" : ReservedHeaders.TYPE,
                                        type.getBytes(StandardCharsets.UTF_8)));
        try (BatchCodec codec = new BatchCodec()) {
            BatchBuilder batch =
                    new BatchBuilder(codec).begin(ByteBuffer.allocate(100 + 100 * (to - from)));
            for (int key = from; key < to; key++) {
                assertThat(
                                batch.tryAppend(
                                        1_000,
                                        key < 0
                                                ? null
                                                : ("k" + key).getBytes(StandardCharsets.UTF_8),
                                        structured
                                                ? ("{\"type\":\"" + type + "\"}")
                                                        .getBytes(StandardCharsets.UTF_8)
                                                : new byte[1],
                                        headers))
                        .isTrue();
            }
            BatchInfo info = BatchInfo.idempotent(to - from, 100, 1_000, ++producer, 0, 0);
            var payload =
                    new CountedPayload(
                            batch.build(
                                    new ProducerStamp(producer, (short) 0, 0), Compression.NONE));
            PartitionBench bench = up.get(index);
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
        until(() -> fate.acks.get() > 0);
    }

    /** Lets further pipelines take their parts of a node's heap, until it ends. */
    void shareHeap(int index, int pipelines) {
        up.get(index).reader.heap().addPipelines(pipelines);
    }

    void pause(int index, boolean paused) {
        PartitionBench bench = up.get(index);
        var input = new PipelineInput.SetPaused(schema.pipelines().iterator().next().id(), paused);
        bench.on(() -> {
            bench.consumers.pipelines().machine().step(input, bench.clock.millis());
            bench.consumers.pipelines().queueFlush();
        });
    }

    void fillDisk(int index, boolean full) {
        PartitionBench bench = up.get(index);
        bench.on(() -> {
            disks.get(index).limitCapacity(full ? 128 << 20 : Long.MAX_VALUE);
            bench.shard.write(new StoreOp.DeleteState(9, new byte[1])); // the store then looks
        });
        bench.until(() -> bench.store.health().space() == (full ? SpaceState.FULL : SpaceState.OK));
    }

    /** Sets the clock of a node this far ahead. */
    void skip(int index, Duration time) {
        PartitionBench bench = up.get(index);
        bench.clock.now = StreamClock.of(() -> Instant.now().plus(time));
        bench.on(bench.consumers.pipelines()::queueFlush);
    }

    /** Makes calls in one turn of a leader. */
    void call(int index, BiConsumer<PipelineOperations, PipelineAt> calls) {
        PartitionBench bench = up.get(index);
        PipelineAt at =
                PipelineAt.newBuilder()
                        .setPipeline(schema.pipelines().iterator().next().id().value())
                        .build();
        bench.on(() -> calls.accept(bench.consumers.pipelines().operations(), at));
    }

    void endTerm(int index) {
        PartitionBench bench = up.get(index);
        bench.on(() -> bench.consumers.close(StopReason.DEPOSED));
    }

    PipelineFigures figures(int index) {
        PartitionBench bench = up.get(index);
        return bench.ask(() -> bench.consumers.pipelines().operations().sample().get("default/p"));
    }

    long sum(ToLongFunction<PipelineFigures> figure) {
        return up.keySet().stream().map(this::figures).mapToLong(figure).sum();
    }

    /** Waits until all is read, and no offer is left. */
    void settle() {
        ObjectId id = schema.pipelines().iterator().next().id();
        until(() ->
                up.values().stream()
                        .allMatch(bench ->
                                bench.ask(() ->
                                        bench.consumers
                                                        .pipelines()
                                                        .view()
                                                        .pipeline(id)
                                                        .strays()
                                                        .nextOffer(0)
                                                == bench.partition.log().committedEnd())));
    }

    void step() {
        for (PartitionBench bench : up.values()) {
            bench.on(bench.store::runPending);
            assertThat(bench.defects).isEmpty();
        }
    }

    void until(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            step();
            assertThat(System.nanoTime()).as("in time").isLessThan(deadline);
        }
    }

    @Override
    public void close() throws InterruptedException {
        for (int index : List.copyOf(up.keySet())) {
            kill(index);
        }
    }
}
