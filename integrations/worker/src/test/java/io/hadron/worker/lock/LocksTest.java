package io.hadron.worker.lock;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.hadron.client.*;
import io.hadron.operations.lock.LockOperations;
import io.hadron.operations.lock.LockRecord;
import io.hadron.operations.lock.LockRow;
import io.hadron.plugin.*;
import io.hadron.testkit.LocalHadron;
import io.hadron.worker.*;
import io.hadron.worker.load.Pushes;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class LocksTest {
    private static final TestCluster CLUSTER = TestCluster.start();

    private final Tenant tenant = CLUSTER.namespace();
    private final OneConnector connector = new OneConnector(tenant);
    private final CompletableFuture<Boolean> gate = new CompletableFuture<>();

    private interface Code {
        void run(Context context) throws Exception;
    }

    /**
     * The sink {@code code}, which runs one piece of code when it opens, and one for each write.
     */
    private record SinkCode(Code opening, Code writing) implements SinkFactory {
        @Override
        public String name() {
            return "code";
        }

        @Override
        public Sink open(Context context) throws Exception {
            opening.run(context);
            return (_, _) -> writing.run(context);
        }
    }

    private record SourceCode(Code opening, Code listing) implements SourceFactory {
        @Override
        public String name() {
            return "code";
        }

        @Override
        public Source open(Context context) throws Exception {
            opening.run(context);
            return new Source() {
                @Override
                public void list(Splits found) throws Exception {
                    listing.run(context);
                }

                @Override
                public Next read(Split split, byte[] checkpoint, Emitter out) {
                    return Next.done();
                }
            };
        }
    }

    private record StageCode(Code handling) implements StageFactory {
        @Override
        public String name() {
            return "code";
        }

        @Override
        public StageHandler open(Context context) {
            return _ -> {
                handling.run(context);
                return StageOutcome.done();
            };
        }
    }

    private record ListenerCode(Code running) implements ListenerFactory {
        @Override
        public String name() {
            return "code";
        }

        @Override
        public Listener open(Context context) {
            return _ -> running.run(context);
        }
    }

    @AfterEach
    void stopWorkers() {
        gate.complete(true);
        tenant.close();
    }

    @AfterAll
    static void stopNode() {
        CLUSTER.close();
    }

    private record Opened(Worker worker, Context context) {}

    /**
     * Starts a worker with a sink of the same name, whose context the test uses as a plugin's
     * thread would.
     */
    private static Opened open(Tenant in, String name) throws Exception {
        CompletableFuture<Context> context = new CompletableFuture<>();
        new OneConnector(in)
                .apply("Connector", name, "sink: code, input: in, workers: {name: " + name + "}");
        Worker worker = in.worker(name, 1, new SinkCode(context::complete, _ -> {}));
        return new Opened(worker, context.get());
    }

    private static Future<HeldLock> later(ClusterLock lock) {
        FutureTask<HeldLock> task = new FutureTask<>(lock::acquire);
        Thread.startVirtualThread(task);
        return task;
    }

    private List<LockRow> rows() {
        return LockOperations.list(new Pushes(tenant.client(), tenant.name()), tenant.name());
    }

    @Test
    void aLockPassesBetweenWorkersAndOperatorsSeeWhoHoldsItAndWhoWaits() throws Exception {
        Opened a = open(tenant, "a");
        Opened b = open(tenant, "b");
        assertThat(rows()).isEmpty();
        HeldLock first = a.context().lock("ledger").acquire();
        assertThat(b.context().lock("ledger").tryAcquire(Duration.ZERO)).isEmpty();
        assertThat(b.context().lock("other").tryAcquire(Duration.ZERO).orElseThrow())
                .satisfies(HeldLock::close);

        Future<HeldLock> second = later(b.context().semaphore("ledger", 2));
        connector.awaitWork(
                b.worker(),
                work ->
                        work.note()
                                .equals(
                                        "Still waiting for the lock ledger: it is held by Connector/a on worker a; another caller has given it the size 1"));
        assertThat(rows())
                .extracting(LockRow::lock, LockRow::worker, LockRow::held)
                .containsExactly(tuple("ledger", "a", true), tuple("ledger", "b", false));
        assertThat(rows().getFirst().fencingNumber()).isEqualTo(first.fencingNumber());

        first.close();
        assertThat(second.get().fencingNumber()).isGreaterThan(first.fencingNumber());
        assertThatThrownBy(first::ensureHeld).hasMessageContaining("ledger is no longer held");
        assertThat(b.worker().report().work().getFirst().note()).isEmpty();

        b.worker().close();
        assertThat(second.get().isHeld()).isFalse();
        assertThatThrownBy(() -> b.context().lock("ledger").acquire())
                .isInstanceOf(CancellationException.class);
        assertThat(a.context().lock("ledger").acquire().isHeld()).isTrue();
    }

    @Test
    void anotherNamespaceHasOtherLocksAndForeignRecordsAreSkipped() throws Exception {
        try (Tenant other = CLUSTER.namespace()) {
            HeldLock own = open(tenant, "a").context().lock("x").acquire();
            try (Publisher publisher =
                    tenant.client().publisher(LockOperations.stream(other.name()))) {
                publisher.publish(Event.record(null, "no claim"));
            }
            assertThat(open(other, "a").context().lock("x").acquire().isHeld()).isTrue();
            assertThat(own.isHeld()).isTrue();
        }
    }

    @Test
    @Tag("slow")
    void namesSizesAndTheNumberOfLocksAreBoundedForEachConnector() throws Exception {
        Context context = open(tenant, "a").context();
        for (String name : List.of("", "x".repeat(201), "a\nb", "\ud83d")) {
            assertThatThrownBy(() -> context.lock(name))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> context.semaphore("x", 0)).hasMessageContaining("1 or more");

        ClusterLock longest = context.semaphore("\u20ac".repeat(200), Integer.MAX_VALUE);
        List<Future<HeldLock>> all =
                Stream.generate(() -> later(longest)).limit(Locks.MAX_CLAIMS).toList();
        for (Future<HeldLock> each : all) {
            each.get();
        }
        assertThatThrownBy(longest::acquire).hasMessageContaining("Release each lock");
        assertThat(open(tenant, "b").context().lock("y").acquire().isHeld()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "sink, returns",
        "sink, throws",
        "sink, hangs",
        "source, returns",
        "source, hangs",
        "stage, throws",
        "stage, hangs",
        "listener, throws",
        "listener, hangs"
    })
    @Tag("slow")
    void aCallThatDoesNotReleaseItsLockLosesIt(String use, String end) throws Exception {
        CompletableFuture<HeldLock> taken = new CompletableFuture<>();
        Code code =
                context -> {
                    if (!taken.isDone()) {
                        taken.complete(context.lock("x").acquire());
                        switch (end) {
                            case "throws" -> throw new IllegalStateException("planted");
                            case "hangs" -> gate.join();
                            default -> {}
                        }
                    }
                };
        Context other = open(tenant, "other").context();
        other.lock("x").acquire().close();
        run(use, end.equals("hangs") ? "1s" : "1m", code);
        HeldLock left = taken.get();
        if (use.equals("listener") && end.equals("hangs")) {
            connector.pause();
        }
        assertThat(other.lock("x").acquire().fencingNumber()).isGreaterThan(left.fencingNumber());
        assertThat(left.isHeld()).isFalse();
    }

    private void run(String use, String timeout, Code code) {
        connector.apply(
                "Pipeline", "flow", "input: in, stages: [{name: s, timeout: " + timeout + "}]");
        String spec =
                switch (use) {
                    case "sink" -> "sink: code, input: in, timeout: " + timeout;
                    case "stage" -> "stage: flow/s, run: code";
                    default -> "source: code, output: out, timeout: " + timeout;
                };
        connector.apply(spec + ", workers: {name: w}");
        connector.publish("1");
        tenant.worker(
                "w",
                1,
                new SinkCode(_ -> {}, code),
                new StageCode(code),
                use.equals("listener") ? new ListenerCode(code) : new SourceCode(_ -> {}, code));
    }

    @Test
    void aCallThatWouldWaitForItselfIsTold() throws Exception {
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        run(
                "sink",
                "1m",
                context -> {
                    context.lock("x").acquire();
                    failure.complete(
                            Assertions.assertThrows(
                                    IllegalStateException.class, context.lock("x")::acquire));
                });
        assertThat(failure.get()).hasMessageContaining("wait for itself");
    }

    @Test
    void aLockOfOpenOutlastsTheTurnThatHasOpenedTheCode() throws Exception {
        CompletableFuture<HeldLock> taken = new CompletableFuture<>();
        CountDownLatch listings = new CountDownLatch(2);
        connector.apply("source: code, output: out, config: {poll: 10ms}");
        tenant.worker(
                "w",
                1,
                new SourceCode(
                        context -> taken.complete(context.lock("x").acquire()),
                        _ -> listings.countDown()));
        listings.await();
        assertThat(taken.get().isHeld()).isTrue();

        connector.apply("source: code, output: out, workers: {name: elsewhere}");
        await("the release", () -> rows().isEmpty());
        assertThat(taken.get().isHeld()).isFalse();
    }

    @Test
    void aPluginIsOpenedAgainWhenALockOfItsOpenIsLost() throws Exception {
        BlockingQueue<HeldLock> taken = new LinkedBlockingQueue<>();
        connector.apply("sink: code, input: in");
        tenant.worker(
                "w", 1, new SinkCode(context -> taken.add(context.lock("x").acquire()), _ -> {}));
        HeldLock first = taken.take();

        // Another worker writes such a record when the holder has been silent for a lease.
        var other = new LockRecord.Session("other", "v", "Connector", "c");
        try (Publisher publisher =
                tenant.client().publisher(LockOperations.stream(tenant.name()))) {
            publisher.publish(new LockRecord(other, 1, Long.MAX_VALUE, 0, List.of()).event());
        }

        assertThat(taken.take().fencingNumber()).isGreaterThan(first.fencingNumber());
        assertThat(first.isHeld()).isFalse();
    }

    @Test
    void onlyAnOpenThatHoldsNoLockMayWaitBeyondItsTimeLimit() throws Exception {
        HeldLock leader = open(tenant, "a").context().lock("x").acquire();
        CompletableFuture<HeldLock> standby = new CompletableFuture<>();
        AtomicInteger standbys = new AtomicInteger();
        CountDownLatch deadlocks = new CountDownLatch(2);
        Code opening =
                context -> {
                    if (context.name().equals("standby")) {
                        standbys.incrementAndGet();
                        standby.complete(context.lock("x").acquire());
                    } else {
                        context.lock("y").acquire();
                        deadlocks.countDown();
                        context.lock("x").acquire();
                    }
                };
        String spec = "sink: code, input: in, timeout: 1s, workers: {name: b}";
        connector.apply("Connector", "standby", spec);
        tenant.worker(
                tenant.options("b")
                        .timing(TestCluster.FAST.withDrain(Duration.ofMillis(50)))
                        .factories(new SinkCode(opening, _ -> {})));
        await("the standby", () -> rows().size() == 2);
        int begun = standbys.get();

        connector.apply("Connector", "holder", spec);
        deadlocks.await();
        leader.close();

        assertThat(standby.get().fencingNumber()).isGreaterThan(leader.fencingNumber());
        assertThat(standbys).hasValue(begun);
    }

    @Test
    void theSourceThatMeasuresTheLagKeepsNoLock() throws Exception {
        BlockingQueue<HeldLock> ofLag = new LinkedBlockingQueue<>();
        Code opening =
                context -> {
                    if (Thread.currentThread().getName().equals("worker-lag")) {
                        ofLag.add(context.lock("x").acquire());
                    }
                };
        connector.apply("source: code, output: out");
        tenant.worker(
                "w",
                1,
                new SourceFactory() {
                    @Override
                    public String name() {
                        return "code";
                    }

                    @Override
                    public boolean measuresLag() {
                        return true;
                    }

                    @Override
                    public Source open(Context context) throws Exception {
                        opening.run(context);
                        return new Source() {
                            @Override
                            public void list(Splits found) {
                                found.add(Split.endless("a"));
                            }

                            @Override
                            public Next read(Split split, byte[] checkpoint, Emitter out) {
                                throw new Fatal("planted");
                            }
                        };
                    }
                });

        HeldLock held = ofLag.take();
        await("the release", () -> !held.isHeld());
    }

    @Test
    void theTestkitHasLocks() throws Exception {
        CompletableFuture<Context> context = new CompletableFuture<>();
        WorkerOptions options =
                new WorkerOptions("default", "w")
                        .memoryUse(() -> 0)
                        .factories(new SinkCode(context::complete, _ -> {}));
        try (LocalHadron hadron = LocalHadron.start()) {
            hadron.applyYaml(
                    "{kind: Stream, metadata: {name: in}}\n---\n{kind: Connector, metadata: {name: c}, spec: {sink: code, input: in}}");
            try (Worker _ = Worker.start(hadron, options)) {
                HeldLock held = context.get().lock("x").acquire();
                assertThat(context.get().lock("x").tryAcquire(Duration.ZERO)).isEmpty();
                hadron.advance(Duration.ofHours(1));
                assertThat(held.isHeld()).isTrue();
            }
        }
    }
}
