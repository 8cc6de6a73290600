package io.hadron.worker;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.StartAt;
import io.hadron.client.Transaction;
import io.hadron.core.model.Owned;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.Json;
import io.hadron.operations.NotingCall;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.connector.ConnectorOperations;
import io.hadron.operations.connector.ConnectorOrders;
import io.hadron.operations.connector.ConnectorRow;
import io.hadron.operations.finding.Findings;
import io.hadron.operations.schema.ObjectOperations;
import io.hadron.operations.schema.Waiting;
import io.hadron.operations.schema.WantedState;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import io.hadron.operations.work.Report;
import io.hadron.operations.work.Task;
import io.hadron.operations.worker.WorkerOperations;
import io.hadron.plugin.Context;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Sink;
import io.hadron.plugin.SinkFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Status, orders and findings, with real workers. */
@Tag("slow")
class OperatorTest extends WithWorkers {
    private record Operator(HadronClient client, Duration timeout, ZoneId zone) implements Call {
        @Override
        public void say(String text) {}
    }

    private final Call call = new Operator(tenant.client(), Duration.ofMinutes(1), ZoneOffset.UTC);
    private final AtomicBoolean broken = new AtomicBoolean(true);

    private ConnectorRow status(String name) {
        return ConnectorOperations.status(call, tenant.document(name));
    }

    private ConnectorRow awaitField(String name, String field, Object value) {
        AtomicReference<ConnectorRow> last = new AtomicReference<>();
        await(
                field + " " + value,
                () ->
                        Json.tree(last.updateAndGet(_ -> status(name)))
                                .path(field)
                                .asText()
                                .equals(value.toString()));
        return Objects.requireNonNull(last.get());
    }

    private void awaitFindings(String... kinds) {
        await(
                "the findings " + List.of(kinds),
                () ->
                        new Findings()
                                .check(call, tenant.name(), false).json().stream()
                                        .map(finding -> finding.kind().toString())
                                        .toList()
                                        .equals(List.of(kinds)));
    }

    private void drop(String name, String text) throws IOException {
        Path file = Files.writeString(tenant.files().resolve(name), text);
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(60)));
        Files.move(file, Files.createDirectories(tenant.files().resolve("in")).resolve(name));
    }

    @Test
    void theStatusNamesItsWorkersAndOutlivesThem() {
        connect("workers: {zone: a}");
        assertThat(status("c").waitsFor())
                .endsWith("hadron worker run -n " + tenant.name() + " --label zone=a");
        awaitFindings("halted-connector");
        connect("");
        tenant.worker("bare", 1);
        await(
                "the refusal",
                () ->
                        String.valueOf(status("c").waitsFor())
                                .matches("Worker bare cannot run it: .*script.*"));

        Worker able = worker("able", 2, read -> read.emit("x").done());
        assertThat(awaitField("c", "records", 1).workers()).containsExactly("able");
        awaitFindings();
        able.close(Duration.ofMinutes(1));

        ConnectorRow halted = awaitField("c", "state", "HALTED");
        assertThat(halted.records()).isOne();
        assertThat(halted.lastProgress()).isNotNull();
        awaitFindings("halted-connector");
    }

    @Test
    void aHungSourceIsNotRunning() throws Exception {
        connect("timeout: 1s");
        worker(
                "w",
                2,
                read -> {
                    gate.await();
                    return read.done();
                });
        assertThat(awaitField("c", "state", "RETRYING").error()).contains("timeout");
        awaitFindings("failing-connector");
        gate.countDown();
        new Waiting(call, WantedState.RUNNING)
                .await(new ObjectNames(tenant::name, null), "Connector/c", _ -> {});
    }

    @Test
    void lowMemoryAndSkippedRecordsAreFindings() {
        tenant.client().admin().createStream(tenant.name() + "/in");
        tenant.apply(
                "{kind: Connector, metadata: {name: c}, spec: {sink: other, input: in, workers: {zone: a}}}");
        try (Publisher input = tenant.client().publisher(tenant.name() + "/in")) {
            input.publish(Event.record("k", "lost"));
            call.admin()
                    .trim(
                            tenant.name() + "/in",
                            0,
                            input.publish(Event.record("k", "kept")).offset());
        }
        tenant.worker(tenant.options("w").memoryUse(() -> 1));
        awaitFindings("low-memory", "halted-connector", "skipped-records");
    }

    @Test
    void theErrorOfATaskInBackOffIsShownWithoutAWorker() {
        connect("");
        submit(
                Task.of("read", "s7", new byte[0])
                        .failed("down")
                        .event()
                        .deliverAfter(Duration.ofHours(1)));
        assertThat(status("c").error()).isEqualTo("s7: down");
    }

    @Test
    void aVeryLargeParkedRecordIsCountedButNotKept() {
        connect("");
        try (Publisher parked =
                tenant.client().publisher(tenant.document("c").owned(Owned.PARKED))) {
            parked.publish(Task.of("read", "large", new byte[9 << 20]).event());
        }
        assertThat(awaitField("c", "parked", 1).tasks()).isEmpty();
    }

    @Test
    void aParkedShardCannotBeDiscardedAndGoesOnFromItsCheckpoint() {
        connect("");
        worker(
                "w",
                2,
                read -> {
                    if (read.position() == 0) {
                        return read.emit("first").again();
                    }
                    if (broken.get()) {
                        throw new Fatal("gone");
                    }
                    return read.emit("second").done();
                });
        awaitField("c", "error", "s0: gone");
        awaitFindings("parked-connector");
        broken.set(false);
        assertThat(ConnectorOrders.discard(call, tenant.document("c")).unparked().retried())
                .isOne();
        awaitOutput("first", "second");
        awaitField("c", "state", "RUNNING");
    }

    @Test
    void aBadFileIsNamedAndDiscardedAndAResetReadsAllAgain() throws IOException {
        drop("good.csv", "a\n1\n");
        drop("bad.csv", "a\n\"open\n");
        tenant.client().admin().createStream(tenant.name() + "/out");
        tenant.apply(
                "{kind: Connector, metadata: {name: c}, spec: {source: directory, output: out, config: {path: in, format: csv, poll: 100ms, settle: 0s}}}");
        tenant.worker("w", 2);
        awaitParked();
        assertThat(awaitField("c", "parked", 1).error()).contains("bad.csv", "line");
        awaitField("c", "records", 1);

        ConnectorRow after = ConnectorOrders.discard(call, tenant.document("c"));
        assertThat(after.unparked().discarded()).isOne();
        assertThat(after.parked()).isZero();

        ConnectorOrders.reset(call, tenant.document("c"), StartAt.first());
        await("the file again", () -> tenant.values("out").size() == 2);
    }

    @Test
    void theExampleOfTheGuideObeysEachOrderAndRacingRetriesSendOnce() throws IOException {
        List<String> posted = new CopyOnWriteArrayList<>();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/events",
                exchange -> {
                    try (exchange) {
                        boolean refuses = broken.get();
                        if (!refuses) {
                            posted.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
                        }
                        exchange.sendResponseHeaders(refuses ? 400 : 204, -1);
                    }
                });
        server.start();
        try {
            Files.writeString(tenant.secrets().resolve("crm-token"), "Bearer example\n");
            drop("a.txt", "line\n".repeat(20));
            tenant.apply(
                    Files.readString(Path.of("../../docs/guide/connectors.md"))
                            .split("```(yaml)?", 3)[1]
                            .replace("8080", Integer.toString(server.getAddress().getPort())));
            steer(tenant.document("hook"), posted);
        } finally {
            server.stop(0);
        }
    }

    private void steer(Document hook, List<String> posted) {
        assertThat(ConnectorOrders.toAll(call, tenant.name(), ConnectorOrders.PAUSE).json())
                .extracting(row -> row.state().toString())
                .containsExactly("PAUSED", "PAUSED");
        tenant.apply("{kind: Stream, metadata: {name: lines}, spec: {partitions: 4}}");
        tenant.worker("w", 2);
        ConnectorOrders.resume(call, tenant.document("inbox"));
        assertThat(awaitField("hook", "lag", 20).parked()).isZero();
        assertThat(status("hook").state().toString()).as("with new partitions").isEqualTo("PAUSED");
        assertThat(tenant.client().admin().group(hook.group()).partitions())
                .allMatch(partition -> partition.members().isEmpty());
        ConnectorOrders.resume(call, hook);
        awaitField("hook", "parked", 20);

        assertThat(ConnectorOrders.retry(call, hook).unparked().retried())
                .as("a retry ends although its records are parked again")
                .isEqualTo(20);
        awaitField("hook", "parked", 20);
        List<String> places =
                ConnectorOperations.parked(call, hook.ref(), 100).json().stream()
                        .map(row -> row.task().id())
                        .toList();

        broken.set(false);
        Deadline deadline = Deadline.after(call.timeout());
        var racing =
                Stream.generate(() -> deadline.begin(() -> ConnectorOrders.retry(call, hook)))
                        .limit(3)
                        .toList();
        assertThat(racing.stream().mapToLong(retry -> retry.get().unparked().retried()).sum())
                .isEqualTo(20);
        awaitField("hook", "lag", 0);
        var lines = tenant.records("lines");
        assertThat(lines)
                .map(line -> line.stream() + "/" + line.partition() + "/" + line.offset())
                .containsExactlyInAnyOrderElementsOf(places);
        assertThat(posted)
                .as("records that were parked twice keep their keys")
                .hasSize(20)
                .containsExactlyInAnyOrderElementsOf(
                        lines.stream().map(line -> "hook/" + line.workId()).toList());
        assertThat(tenant.values("lines")).hasSize(20);

        ConnectorOrders.reset(call, hook, StartAt.first());
        await("all records again", () -> posted.size() >= 40);

        ConnectorOrders.pause(call, hook);
        try (Publisher publisher = tenant.client().publisher(tenant.name() + "/lines")) {
            publisher.publish(
                    Event.record(null, "later").deliverAt(Instant.now().plusSeconds(3600)));
        }
        for (boolean drop : List.of(false, true)) {
            ConnectorOrders.reset(call, hook, StartAt.latest(), drop);
            assertThat(call.admin().group(hook.group()).partitions())
                    .filteredOn(partition -> partition.heldBack().delayed() > 0)
                    .hasSize(drop ? 0 : 1);
        }
    }

    @Test
    void anOrderToAllPassesOverADeletedConnectorAndReachesAResetOne() {
        List.of("a", "deleted", "reset").forEach(name -> ScriptedSource.connect(tenant, name, ""));
        var paused =
                ConnectorOrders.toAll(
                        call,
                        tenant.name(),
                        (_, connector) -> {
                            if (connector.name().equals("a")) {
                                call.admin()
                                        .delete(List.of(tenant.document("deleted").ref()), true);
                                ConnectorOrders.reset(
                                        call, tenant.document("reset"), StartAt.first());
                            }
                            return ConnectorOrders.PAUSE.act(call, connector);
                        });
        assertThat(paused.notes()).isEmpty();
        assertThat(paused.json())
                .extracting(row -> row.name() + " " + row.state())
                .containsExactly("a PAUSED", "reset PAUSED");
        var late =
                ConnectorOperations.list(
                        call, tenant.name(), Deadline.after(Duration.ZERO), _ -> {});
        assertThat(late.notes()).hasSize(2);
        assertThat(late.shortfall()).isNotNull();
    }

    @Test
    void aSinkTrimsItsFinishedTasksAndAPauseAwaitsItsWorkers() {
        tenant.client().admin().createStream(tenant.name() + "/in");

        tenant.apply("{kind: Connector, metadata: {name: c}, spec: {sink: quiet, input: in}}");
        String tasks = tenant.document("c").owned(Owned.TASKS);
        // Without the headers of a parked record they are rejected.
        try (Transaction transaction = tenant.client().begin()) {
            for (int i = 0; i < 300; i++) {
                transaction.publish(tasks, Event.record("k" + i, "v"));
            }
            transaction.commit();
        }
        tenant.worker(
                "w",
                1,
                new SinkFactory() {
                    @Override
                    public String name() {
                        return "quiet";
                    }

                    @Override
                    public Sink open(Context context) {
                        return (_, _) -> {};
                    }
                });
        awaitField("c", "parked", 300);
        // A trim keeps whole batches, so it may take only the first one.
        await(
                "the trim",
                () -> call.admin().group(tasks).partitions().getFirst().offsets().lowMark() > 1);

        NotingCall noting = new NotingCall(call);
        ConnectorOrders.pause(noting, tenant.document("c"));
        assertThat(
                        group().members().isEmpty()
                                || noting.notes().toString().contains("may still finish"))
                .isTrue();
    }

    @Test
    void silenceMeansDeathAndARestartedWorkerIsListedOnce() {
        long now = System.currentTimeMillis();
        try (Publisher reports = tenant.client().publisher(Documents.reports(tenant.name()))) {
            reports.publish(report("gone", "1").timestamp(now - 11_000));
            for (String process : List.of("again:2", "again:3", "twins:4", "twins:5", "twins:4")) {
                // Ahead of time, so that a slow machine cannot make them dead.
                reports.publish(
                        report(process.substring(0, 5), process.substring(6))
                                .timestamp(now + 50_000));
            }
        }
        assertThat(WorkerOperations.list(call, tenant.name(), Duration.ofMinutes(10)))
                .extracting(row -> row.instance() + " " + row.state())
                .containsExactly("3 ALIVE", "1 DEAD", "4 ALIVE", "5 ALIVE");
        assertThat(WorkerOperations.list(call, tenant.name(), Duration.ZERO)).hasSize(3);
        awaitFindings("worker-down");
    }

    private static Event report(String name, String instance) {
        return new Report(name, instance, Report.State.ALIVE, Map.of(), 1, 0, 1, List.of()).event();
    }

    @Test
    void aJobWithoutWorkersIsAFindingAndAWaitEndsWithTheJob() throws Exception {
        drop("a.txt", "a b\n");
        tenant.apply(
                "{kind: Job, metadata: {name: j}, spec: {run: wordcount, source: directory, config: {path: in}}}");
        tenant.apply(
                "{kind: Job, metadata: {name: bad}, spec: {run: wordcount, source: directory, config: {path: missing}}}");
        awaitFindings("halted-job", "halted-job");
        tenant.worker("w", 2);
        ObjectNames names = new ObjectNames(tenant::name, null);
        Waiting done = new Waiting(call, WantedState.DONE);
        done.await(names, "Job/j", _ -> {});
        assertThat(
                        Json.tree(ObjectOperations.describe(call, names.parse("Job/j")))
                                .at("/status/state")
                                .asText())
                .isEqualTo("DONE");
        assertThatThrownBy(() -> done.await(names, "Job/bad", _ -> {}))
                .hasMessageContaining("has failed");
        awaitFindings();
    }
}
