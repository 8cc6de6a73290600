package io.hadron.worker;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.HadronException;
import io.hadron.client.admin.Admin;
import io.hadron.operations.work.Report;
import io.hadron.plugin.Context;
import io.hadron.plugin.Listener;
import io.hadron.plugin.ListenerFactory;
import io.hadron.worker.context.Timing;
import io.hadron.worker.turn.Slots;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WorkersTest extends WithWorkers {
    private final Map<String, Integer> running = new ConcurrentHashMap<>();

    private ScriptedSource holding(String worker) {
        return ScriptedSource.of(read -> {
            running.merge(worker, 1, Integer::sum);
            calls.incrementAndGet();
            gate.await();
            return read.emit(worker).done();
        });
    }

    @Test
    void workersNeverExceedTheirSlotsAndRunningTasksStayWhenOthersJoinOrLeave() {
        connect("config: {shards: 6}");
        tenant.worker("w1", 2, holding("w1"));
        awaitCalls(2);
        Worker leaving = tenant.worker("w2", 3, holding("w2"));
        awaitCalls(5);
        leaving.close(Duration.ZERO);
        tenant.worker("w3", 8, holding("w3"));
        awaitCalls(9);
        assertThat(running).isEqualTo(Map.of("w1", 2, "w2", 3, "w3", 4));
        gate.countDown();
        await("all tasks", () -> tenant.values("out").size() == 6);
        assertThat(tenant.values("out"))
                .containsExactlyInAnyOrder("w1", "w1", "w3", "w3", "w3", "w3");
    }

    /** A worker that stalls for longer than the spread loses its share, so a longer one follows. */
    @Test
    void newTasksSpreadWithinOne() {
        List<Integer> even = List.of(2, 2, 2);
        List<Integer> shares = List.of();
        for (long ms = 250; ms <= 16_000 && !shares.equals(even); ms *= 4) {
            shares = shares(Duration.ofMillis(ms));
        }
        assertThat(shares).isEqualTo(even);
    }

    private List<Integer> shares(Duration spread) {
        List<String> names = List.of("w1", "w2", "w3");
        List<String> takers = new CopyOnWriteArrayList<>();
        try (Tenant own = cluster.namespace()) {
            ScriptedSource.connect(own, "c", "config: {shards: 6, poll: 1h}");
            String group = own.document("c").group();
            Admin admin = own.client().admin();
            admin.pause(group);
            for (String name : names) {
                ScriptedSource source =
                        ScriptedSource.of(read -> {
                            takers.add(name);
                            gate.await();
                            return read.done();
                        });
                own.worker(
                        own.options(name)
                                .slots(6)
                                .factories(source)
                                .timing(TestCluster.FAST.withSpread(spread)));
            }
            await(
                    "three members",
                    () -> admin.group(group).partitions().getFirst().members().size() == 3);
            admin.resume(group);
            await("six tasks", () -> takers.size() >= 6);
            return names.stream().map(name -> Collections.frequency(takers, name)).toList();
        }
    }

    @Test
    void aFullWorkerGivesATaskBackAndServesItsConnectorAtTheNextFreeSlot() {
        Semaphore turns = new Semaphore(0);
        connect("");
        worker(
                "w1",
                1,
                read -> {
                    if (read.context().name().equals("greedy")) {
                        turns.acquire();
                    } else {
                        calls.incrementAndGet();
                    }
                    return read.again();
                });
        awaitCalls(1);
        ScriptedSource.connect(tenant, "greedy", "config: {shards: 5}");
        await("a full worker", () -> turns.hasQueuedThreads() && group().members().isEmpty());
        int before = calls.get();
        await(
                "a turn between the greedy ones",
                () -> {
                    turns.release(turns.hasQueuedThreads() ? 1 : 0);
                    return calls.get() > before;
                });
    }

    @Test
    void aTaskThatWaitedForASlotDoesNotBeginAfterAPause() {
        Timing fast = TestCluster.FAST;
        Timing patient =
                new Timing(
                        fast.poll(),
                        fast.report(),
                        fast.lease(),
                        fast.spread(),
                        Duration.ofHours(1),
                        fast.firstRetry(),
                        fast.lastRetry(),
                        fast.drain());
        connect("config: {poll: 1h}");
        Worker worker =
                tenant.worker(
                        tenant.options("w1")
                                .slots(1)
                                .timing(patient)
                                .factories(
                                        ScriptedSource.of(read -> {
                                            if (read.context().name().equals("blocker")) {
                                                gate.await();
                                                return read.done();
                                            }
                                            calls.incrementAndGet();
                                            return read.again();
                                        })));
        awaitCalls(3);
        ScriptedSource.connect(tenant, "blocker", "");
        awaitWork(
                worker,
                work ->
                        work.name().equals("blocker")
                                && work.tasks().stream().anyMatch(task -> task.id().equals("s0")));
        await("a waiting task", () -> group().counts().inFlight() == 1);
        // The runner counts the age of a task only from when it has polled it.
        await("its wait for the slot", WorkersTest::waitsForASlot);
        tenant.client().admin().pause(tenant.document("c").group());
        int reports = tenant.reports().size();
        await("time to pass", () -> tenant.reports().size() > reports + 2);
        int before = calls.get();
        gate.countDown();
        await("its return", () -> group().counts().inFlight() == 0);
        assertThat(calls).hasValue(before);
    }

    private static boolean waitsForASlot() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(each -> each.getKey().getName().equals("worker-turn-c"))
                .flatMap(each -> Arrays.stream(each.getValue()))
                .anyMatch(frame ->
                        frame.getClassName().equals(Slots.class.getName())
                                && frame.getMethodName().equals("acquire"));
    }

    @Test
    void workersRefuseDocumentsOfOtherLabelsOtherTenantsOrUnknownCode() {
        gate.countDown();
        connect("workers: {zone: a}");
        try (Tenant other = cluster.namespace()) {
            Worker stranger =
                    other.worker(
                            other.options("stranger")
                                    .label("zone", "a")
                                    .factories(holding("stranger")));
            Worker elsewhere =
                    tenant.worker(tenant.options("b").label("zone", "b").factories(holding("b")));
            Worker bare = tenant.worker(tenant.options("bare").label("zone", "a"));
            assertThat(awaitWork(bare, work -> work.health() == Report.Health.REFUSED).error())
                    .contains("script");
            assertThat(stranger.report().work()).isEmpty();
            assertThat(elsewhere.report().work()).isEmpty();
            connect("workers: {name: b}");
            awaitOutput("b");
            await("the withdrawal", () -> bare.report().work().isEmpty());
        }
    }

    @Test
    void changedSettingsAndAccountsApplyAtTheNextTurn() {
        tenant.apply("{kind: Account, metadata: {name: a}, spec: {region: north}}");
        connect("account: a, config: {word: old}");
        worker(
                "w1",
                2,
                read ->
                        read.emit(
                                        read.position()
                                                + " "
                                                + read.context().config().text("word")
                                                + " "
                                                + read.context().account().text("region"))
                                .again());
        await("a turn", () -> !tenant.values("out").isEmpty());
        connect("account: a, config: {word: new}");
        await("the setting", () -> tenant.values("out").getLast().endsWith("new north"));
        tenant.apply("{kind: Account, metadata: {name: a}, spec: {region: south}}");
        await("the Account", () -> tenant.values("out").getLast().endsWith("new south"));
        List<String> values = tenant.values("out");
        for (int i = 0; i < values.size(); i++) {
            assertThat(values.get(i)).startsWith(i + " ");
        }
    }

    @Test
    void deletingInterruptsTheTurnAndANewDocumentOfTheNameStartsAfresh() {
        connect("");
        worker(
                "w1",
                1,
                read -> {
                    if (calls.incrementAndGet() == 2) {
                        gate.await();
                    }
                    read.emit("at " + read.position());
                    return calls.get() == 1 ? read.again() : read.done();
                });
        awaitCalls(2);
        tenant.client().admin().delete(List.of(tenant.document("c").ref()), true);
        connect("");
        awaitOutput("at 0", "at 0");
    }

    @Test
    void aWorkerWithLowMemoryTakesNothingAndResumes() {
        AtomicInteger percent = new AtomicInteger();
        connect("");
        Worker worker =
                tenant.worker(
                        tenant.options("w1")
                                .memoryUse(() -> percent.get() / 100.0)
                                .factories(
                                        ScriptedSource.of(read -> {
                                            calls.incrementAndGet();
                                            return read.again();
                                        })));
        awaitCalls(1);
        percent.set(81);
        await(
                "the pause",
                () ->
                        tenant.reports().getLast().state() == Report.State.LOW_MEMORY
                                && group().members().isEmpty());
        assertThat(worker.obstacle()).contains("memory is low");
        int before = calls.get();
        percent.set(70);
        awaitCalls(before + 1);
    }

    @Test
    void aDrainFinishesTheRunningTurnTakesNoOtherAndEndsWithAReport() throws InterruptedException {
        connect("config: {shards: 2}");
        Worker worker = tenant.worker("w1", 1, holding("w1"));
        awaitCalls(1);
        Thread closing = Thread.ofPlatform().start(worker::close);
        await("the drain", () -> tenant.reports().getLast().state() == Report.State.DRAINING);
        // The report can show the drain before the runners have stopped taking tasks.
        await("the wait for the turn", () -> closing.getState() == Thread.State.TIMED_WAITING);
        gate.countDown();
        closing.join();
        awaitOutput("w1");
        await("the last report", () -> tenant.reports().getLast().state() == Report.State.STOPPED);
    }

    @Test
    void twoWorkersOfOneNameBothWorkAndReportApart() {
        connect("config: {shards: 2}");
        tenant.worker("twin", 1, holding("first"));
        tenant.worker("twin", 1, holding("second"));
        awaitCalls(2);
        assertThat(tenant.reports().stream().map(Report::instance).distinct()).hasSize(2);
    }

    @Test
    void aNamespaceThatDoesNotExistEndsTheStart() {
        assertThatThrownBy(() -> tenant.worker(new WorkerOptions("nowhere", "w1")))
                .isInstanceOf(HadronException.NotFound.class)
                .hasMessageContaining("nowhere");
    }

    @Test
    void aServiceRestartsAfterFailuresAndEndsBeforeItsNextVersionStarts() {
        List<String> events = new CopyOnWriteArrayList<>();
        connect("config: {word: old}");
        Worker worker =
                tenant.worker(
                        "w1",
                        1,
                        new ListenerFactory() {
                            @Override
                            public String name() {
                                return "script";
                            }

                            @Override
                            public Listener open(Context context) {
                                return _ -> {
                                    if (gate.getCount() > 0) {
                                        throw new NoClassDefFoundError("a library");
                                    }
                                    events.add(context.config().text("word"));
                                    try {
                                        new CountDownLatch(1).await();
                                    } finally {
                                        events.add("end");
                                    }
                                };
                            }
                        });
        awaitWork(
                worker,
                work ->
                        work.health() == Report.Health.RETRYING
                                && work.error().contains("a library"));
        gate.countDown();
        awaitWork(worker, work -> work.health() == Report.Health.RUNNING && !events.isEmpty());
        connect("config: {word: new}");
        await("the next version", () -> events.contains("new"));
        worker.close();
        assertThat(events).containsExactly("old", "end", "new", "end");
    }
}
