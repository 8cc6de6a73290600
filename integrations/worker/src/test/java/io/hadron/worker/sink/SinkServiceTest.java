package io.hadron.worker.sink;

import static io.hadron.worker.OneConnector.withLastRetry;
import static io.hadron.worker.TestCluster.FAST;
import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.PublisherOptions;
import io.hadron.client.StartAt;
import io.hadron.operations.work.Report;
import io.hadron.plugin.Batching;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.RetryAfter;
import io.hadron.plugin.Sink;
import io.hadron.plugin.SinkFactory;
import io.hadron.plugin.Unusable;
import io.hadron.proto.batch.Compression;
import io.hadron.worker.OneConnector;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import io.hadron.worker.Worker;
import io.hadron.worker.WorkerOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SinkServiceTest {
    private final List<String> written = new CopyOnWriteArrayList<>();
    private final AtomicBoolean broken = new AtomicBoolean(true);

    private static final TestCluster CLUSTER = TestCluster.start();
    private final Tenant tenant = CLUSTER.namespace();
    private final OneConnector connector = new OneConnector(tenant);

    @AfterEach
    void stopWorkers() {
        tenant.close();
    }

    @AfterAll
    static void stopNode() {
        CLUSTER.close();
    }

    private record TestSink(Batching batching, Sink code) implements SinkFactory, Sink {
        @Override
        public String name() {
            return "test";
        }

        @Override
        public Sink open(Context context) {
            return this;
        }

        @Override
        public void write(List<Message> batch, Emitter out) throws Exception {
            code.write(batch, out);
        }
    }

    private Worker start(String spec, Batching batching, Sink code) {
        return start(
                tenant.options("w").timing(withLastRetry(Duration.ofSeconds(5))),
                spec,
                batching,
                code);
    }

    private Worker start(WorkerOptions options, String spec, Batching batching, Sink code) {
        connector.apply("sink: test, input: in, " + spec);
        return tenant.worker(options.factories(new TestSink(batching, code)));
    }

    private void store(List<Message> batch) {
        written.addAll(batch.stream().map(message -> "" + message.valueText()).toList());
    }

    @Test
    void idleSinksFlushAndADrainWritesTheOpenBatch() {
        connector.publish("a", "b", "c");
        Worker worker =
                start("", new Batching(2, 1_000, Duration.ofHours(1)), (batch, _) -> store(batch));
        connector.awaitLag(1);
        assertThat(written).containsExactly("a", "b");
        worker.close();
        assertThat(written).containsExactly("a", "b", "c");
        assertThat(connector.group().lag()).isZero();

        start("", new Batching(100, 1_000, Duration.ofMillis(30)), (batch, _) -> store(batch));
        connector.publish("d");
        await("the flush", () -> written.contains("d"));
    }

    @Test
    @Tag("slow")
    void recordsAboveTheLimitOfTheInputTakeAQuarterOfTheHeapAtMost() {
        int bytes = 15 << 20;
        int fitting = (int) (Runtime.getRuntime().maxMemory() / 4 / bytes);
        int count = fitting + 8;
        // Kafka's producers need no higher limit for such records.
        connector.apply("Stream", "in", "maxRecordSize: 16MiB");
        try (var publisher =
                tenant.client()
                        .publisher(
                                tenant.name() + "/in",
                                PublisherOptions.defaults().withCompression(Compression.ZSTD))) {
            Collections.nCopies(count, Event.record(new byte[1], new byte[bytes]))
                    .forEach(publisher::publish);
        }
        connector.apply("Stream", "in", "maxRecordSize: 1MiB");

        List<Integer> sizes = new CopyOnWriteArrayList<>();
        start(
                "parallel: 1, output: out, ordering: none",
                new Batching(count, Integer.MAX_VALUE, Duration.ofSeconds(2)),
                (batch, _) -> sizes.add(batch.size()));
        connector.awaitLag(0);
        assertThat(sizes).allMatch(size -> size <= fitting);
        assertThat(sizes.stream().mapToInt(size -> size).sum()).isGreaterThanOrEqualTo(count);
    }

    @Test
    void parallelCountsOnEachWorkerAndADrainFinishesRunningWrites() throws Exception {
        Semaphore gate = new Semaphore(0);
        Sink sink =
                (batch, _) -> {
                    gate.acquire();
                    store(batch);
                };
        connector.publishNumbers(200);
        String spec = "parallel: 3, ordering: none";
        Worker first = start(spec, Batching.SINGLE, sink);
        start(tenant.options("other"), spec, Batching.SINGLE, sink);
        connector.awaitWork(first, work -> work.note().contains("waits"));
        await("six writes", () -> gate.getQueueLength() == 6);
        Thread drain = Thread.ofVirtual().start(first::close);
        await("the drain", () -> first.report().state() == Report.State.DRAINING);
        gate.release(1_000);
        drain.join();
        connector.awaitLag(0);
        assertThat(written).hasSize(200).doesNotHaveDuplicates();
    }

    @Test
    void keysKeepTheirOrderAndOutputsAreStoredOnceDespiteFailures() {
        Set<Long> failed = ConcurrentHashMap.newKeySet();
        connector.publishNumbers(40);
        start(
                "output: out",
                Batching.SINGLE,
                (batch, out) -> {
                    Message message = batch.getFirst();
                    out.emit(Event.record(message.key(), message.value()));
                    if (message.offset() % 3 == 0 && failed.add(message.offset())) {
                        throw new IOException("not now");
                    }
                    store(batch);
                });
        connector.awaitLag(0);
        await("the outputs", () -> tenant.values("out").size() >= 40);
        assertThat(tenant.values("out")).hasSize(40).doesNotHaveDuplicates();
        assertThat(
                        written.stream()
                                .map(Integer::valueOf)
                                .collect(Collectors.groupingBy(i -> i % 5))
                                .values())
                .hasSize(5)
                .allSatisfy(ofKey -> assertThat(ofKey).isSorted());
    }

    @Test
    void aFatalRecordIsParkedAloneAndRetriedWithItsOriginalPosition() {
        List<Message> mended = new CopyOnWriteArrayList<>();
        connector.publish(
                Stream.of("a", "b", "bad", "c")
                        .map(value ->
                                Event.record(value, value)
                                        .header("hadron-dl-stream", "older/stream")));
        start(
                "",
                Batching.DEFAULT,
                (batch, _) -> {
                    if (!broken.get()) {
                        mended.addAll(batch);
                    } else if (batch.stream()
                            .anyMatch(message -> "bad".equals(message.valueText()))) {
                        throw new Fatal("No bad ones.");
                    }
                    store(batch);
                });
        connector.awaitLag(0);
        assertThat(written).containsExactlyInAnyOrder("a", "b", "c");
        assertThat(connector.parked())
                .extracting(parked -> parked.header("hadron-dl-reason"))
                .containsExactly("No bad ones.");

        connector.retry();
        await("the second parking", () -> connector.parked().size() == 1);
        broken.set(false);
        connector.retry();
        await("the retry", () -> !mended.isEmpty());
        assertThat(mended.getFirst()).hasToString(tenant.records("in").get(2).toString());
        assertThat(mended.getFirst().timestamp())
                .isEqualTo(tenant.records("in").get(2).timestamp());
        assertThat(mended.getFirst().headers()).hasSize(1);
        assertThat(tenant.values("in")).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOutageOrAnUnusableSinkParksNoRecordAndEndsUnaided(boolean unusable) {
        AtomicInteger calls = new AtomicInteger();
        connector.publishNumbers(30);
        Worker worker =
                start(
                        "parallel: 1",
                        Batching.DEFAULT,
                        (batch, _) -> {
                            calls.incrementAndGet();
                            if (broken.get()) {
                                throw unusable
                                        ? new Unusable("The queue is gone.")
                                        : new IOException("gone");
                            }
                            store(batch);
                        });
        connector.awaitError(
                worker, unusable ? Report.Health.PARKED : Report.Health.RETRYING, "gone");
        await("further attempts", () -> calls.get() > 3);
        broken.set(false);
        connector.awaitLag(0);
        connector.awaitError(worker, Report.Health.RUNNING, "");
        assertThat(written).hasSize(30);
        assertThat(connector.parked()).isEmpty();
    }

    @Test
    void aRecordIsParkedAfterSixtyOfTheLongestDelays() {
        connector.publish("a");
        long begun = System.nanoTime();
        start(
                tenant.options("w").timing(withLastRetry(Duration.ofMillis(5))),
                "",
                Batching.SINGLE,
                (_, _) -> {
                    throw new IOException("down");
                });
        connector.awaitLag(0);
        assertThat(Duration.ofNanos(System.nanoTime() - begun))
                .isGreaterThan(Duration.ofMillis(300));
        assertThat(connector.parked())
                .extracting(parked -> parked.header("hadron-dl-attempts"))
                .containsExactly("1");
    }

    @Test
    void moreFailingRecordsThanTheWindowHoldsBlockNoOther() {
        connector.publishNumbers(100);
        start(
                tenant.options("w").timing(withLastRetry(Duration.ofHours(1))),
                "parallel: 1, ordering: none",
                Batching.SINGLE,
                (batch, _) -> {
                    if (batch.getFirst().offset() % 4 == 0) {
                        throw new IOException("500");
                    }
                    store(batch);
                });
        await("the good records", () -> written.size() == 75);
        assertThat(connector.parked()).isEmpty();
    }

    @Test
    void aWriteThatSwallowsItsTimeoutIsRepeated() {
        connector.publish("a");
        start(
                "timeout: 1s",
                Batching.SINGLE,
                (batch, _) -> {
                    if (broken.getAndSet(false)) {
                        assertThatThrownBy(new CountDownLatch(1)::await)
                                .isInstanceOf(InterruptedException.class);
                    } else {
                        store(batch);
                    }
                });
        connector.awaitLag(0);
        assertThat(written).contains("a");
    }

    @Test
    void aWriteThatIgnoresItsInterruptLosesItsMessages() {
        Semaphore gate = new Semaphore(0);
        connector.publish("a");
        start(
                tenant.options("w").timing(FAST.withDrain(Duration.ofMillis(50))),
                "timeout: 1s, parallel: 1",
                Batching.SINGLE,
                (batch, _) -> {
                    if (broken.getAndSet(false)) {
                        gate.acquireUninterruptibly();
                    }
                    store(batch);
                });
        connector.awaitLag(0);
        assertThat(written).contains("a");
        gate.release();
    }

    @Test
    void aPauseAlsoStopsFetchedMessagesThatWaitForTheRate() {
        connector.publishNumbers(20);
        start("rate: 0.001, ordering: none", Batching.SINGLE, (batch, _) -> store(batch));
        await("a write", () -> !written.isEmpty());
        connector.pause();
        connector.awaitMembers(0);
        assertThat(written).hasSizeLessThan(16);
        connector.apply("sink: test, input: in, ordering: none");
        connector.resume();
        connector.awaitLag(0);
        assertThat(written).hasSize(20).doesNotHaveDuplicates();
    }

    @Test
    void lowMemoryGivesTheWindowBackAndTheSinkResumes() {
        AtomicBoolean low = new AtomicBoolean();
        connector.publishNumbers(20);
        start(
                tenant.options("w").memoryUse(() -> low.get() ? 0.9 : 0),
                "",
                Batching.DEFAULT,
                (batch, _) -> {
                    if (broken.get()) {
                        low.set(true);
                        throw new RetryAfter("Slow.", Duration.ofHours(1));
                    }
                    store(batch);
                });
        await("a write", low::get);
        connector.awaitMembers(0);
        broken.set(false);
        low.set(false);
        connector.awaitLag(0);
        assertThat(written).hasSize(20);
    }

    @Test
    void messagesThatTheGroupHasTakenBackAreNotWrittenLater() {
        connector.publish("old");
        Worker worker =
                start(
                        "",
                        Batching.SINGLE,
                        (_, _) -> {
                            throw new RetryAfter("Later.", Duration.ofHours(1));
                        });
        connector.awaitError(worker, Report.Health.RETRYING, "Later.");
        tenant.client().admin().seek(tenant.document("c").group(), StartAt.latest());
        connector.awaitError(worker, Report.Health.RUNNING, "");
    }

    @Test
    @Tag("slow")
    void aMessageOf100MibPassesInAWindowThatFitsTheHeap() {
        int size = 100 << 20;
        connector.apply("Stream", "in", "maxRecordSize: 100MiB");
        start(
                "",
                Batching.DEFAULT,
                (batch, _) ->
                        written.add(
                                ""
                                        + Objects.requireNonNull(batch.getFirst().valueBuffer())
                                                .remaining()));
        connector.awaitMembers(1);
        assertThat(connector.group().partitions().getFirst().members().getFirst().credit())
                .isBetween(1L, Math.max(1, Runtime.getRuntime().maxMemory() / 4 / size));
        assertThatThrownBy(
                        () -> connector.publish(Stream.of(Event.record(null, new byte[size + 1]))))
                .hasCauseInstanceOf(HadronException.Invalid.class);
        connector.publish(Stream.of(Event.record(null, new byte[size])));
        connector.awaitLag(0);
        assertThat(written).containsExactly("" + size);
    }

    @ParameterizedTest
    @ValueSource(strings = {"parallel: 1", "parallel: 1, ordering: none"})
    void smallRecordsFillALargeBatchWhateverTheInputAllows(String spec) {
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        connector.apply("Stream", "in", "maxRecordSize: 100MiB");
        connector.publish(IntStream.range(0, 1_001).mapToObj(i -> Event.record(null, "" + i)));
        start(
                spec,
                new Batching(1_000, 1 << 20, Duration.ofHours(1)),
                (batch, _) -> {
                    sizes.add(batch.size());
                    if (batch.stream().anyMatch(message -> "0".equals(message.valueText()))) {
                        throw new Fatal("Not the first.");
                    }
                });
        connector.awaitLag(1);
        assertThat(sizes).startsWith(1_000);
        assertThat(connector.parked()).extracting(Message::valueText).containsExactly("0");
    }

    @Test
    void aSinkThatNeedsOrderingGetsItWithoutTheField() {
        Sink sink =
                new Sink() {
                    @Override
                    public void write(List<Message> batch, Emitter out) {
                        store(batch);
                    }

                    @Override
                    public boolean needsOrdering() {
                        return true;
                    }
                };
        SinkFactory factory =
                new SinkFactory() {
                    @Override
                    public String name() {
                        return "ordered";
                    }

                    @Override
                    public Sink open(Context context) {
                        return sink;
                    }
                };
        connector.apply("sink: ordered, input: in");
        connector.publish("a");
        tenant.worker("w", 1, factory);

        connector.awaitLag(0);
        assertThat(written).contains("a");
    }
}
