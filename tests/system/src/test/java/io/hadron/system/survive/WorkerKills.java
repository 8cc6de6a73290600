package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.client.HadronClient;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.fixtures.worker.WorkerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills worker processes and nodes during jobs and files. A subclass chooses the size of the shared
 * cluster.
 */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class WorkerKills {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Work that a fault must interrupt. */
    private interface Race {
        /** Returns false if the work had ended before the fault. */
        boolean run(String name, int length) throws Exception;
    }

    private final int nodes;
    private final List<WorkerProcess> workers = new ArrayList<>();
    private Path folder;
    private Book book;
    private RealCluster cluster;
    private HadronClient client;
    private String namespace;
    private int names;

    WorkerKills(int nodes) {
        this.nodes = nodes;
    }

    @BeforeAll
    void startCluster(@TempDir Path shared) throws Exception {
        folder = shared;
        book = Book.writeTo(folder.resolve("files/books"));
        cluster = RealCluster.start(folder, nodes);
        client = cluster.connect();
    }

    @BeforeEach
    void enterNamespace() throws Exception {
        startKilledNodes();
        namespace = "test-" + ++names;
        apply("{kind: Namespace, metadata: {name: " + namespace + "}}");
    }

    @AfterEach
    void endWorkers() throws IOException {
        for (WorkerProcess worker : workers) {
            worker.kill();
            System.out.print(worker.log());
        }
        workers.clear();
    }

    @AfterAll
    void stopCluster() {
        try (RealCluster _ = cluster) {
            client.close();
        }
    }

    @Test
    @Tag("campaign")
    void aWordCountIsExactAfterAllWorkersAndThenTheControllersLeaderAreKilled() throws Exception {
        untilInterrupted((job, length) -> {
            startWorkers(2);
            submit(job, length + "s");
            awaitDone(job, 1);
            endWorkers();
            await("HALTED", () -> !state(job).equals("IN_PROGRESS"));
            if (done(job) == Book.FILES) {
                return false;
            }
            JsonNode halted = run(5, "job result " + job).json();
            assertThat(halted.path("state").asText()).isEqualTo("HALTED");
            assertThat(halted.path("assignment").asText()).isEqualTo("NONE");
            submitListAndCancel(job);

            startWorkers(1);
            awaitDone(job, halted.at("/tasks/done").asInt() + 1);
            boolean interrupted =
                    finishesWithout(
                            job, Integer.parseInt(client.admin().status().controllerLeader()));

            endWorkers();
            Book counted = Book.of(run(0, "job result " + job).json());
            assertThat(counted).isEqualTo(book);
            System.out.println(counted);
            return interrupted;
        });
    }

    @Test
    @Tag("campaign")
    void aWordCountIsExactWhicheverNodeIsKilled() throws Exception {
        for (int node : IntStream.rangeClosed(1, nodes).toArray()) {
            untilInterrupted((job, length) -> {
                startWorkers(2);
                submit(job, length + "s");
                awaitDone(job, 1);
                return finishesWithout(job, node);
            });
        }
    }

    /**
     * Kills a node, and checks the commands and the result. Returns false if the job had ended
     * before.
     */
    private boolean finishesWithout(String job, int node) throws Exception {
        cluster.node(node).kill();
        Instant killed = Instant.now();
        if (nodes == 1) {
            startKilledNodes();
        }
        submitListAndCancel(job);
        assertThat(Book.of(run(0, "job result " + job + " --wait").json())).isEqualTo(book);
        assertThat(run(0, "job result " + job + " --tasks").lines())
                .map(task -> task.path("input").asText())
                .hasSize(Book.FILES)
                .doesNotHaveDuplicates();
        return Instant.parse(describe(job).path("endedAt").asText()).isAfter(killed);
    }

    private void submitListAndCancel(String running) {
        String spare = "spare-" + ++names;
        submit(spare, "1h");
        assertThat(run(0, "job list").json().findValuesAsText("name")).contains(running, spare);
        run(5, "job result " + spare);
        run(0, "job cancel " + spare);
        assertThat(state(spare)).isEqualTo("CANCELLED");
    }

    @Test
    void aKillWithinAFileThatIsToBeDeletedRepeatsAndStrandsNothing() throws Exception {
        untilInterrupted((name, length) -> {
            List<String> lines =
                    IntStream.range(0, 150_000 * length).mapToObj(Integer::toString).toList();
            Path inbox = Files.createDirectories(folder.resolve("files").resolve(name));
            Files.write(inbox.resolve("a.txt"), lines);
            apply(
                    """
                    {kind: Stream, metadata: {name: NAME}, spec: {partitions: 1}}
                    ---
                    kind: Connector
                    metadata: {name: NAME}
                    spec: {source: directory, config: {path: NAME, settle: 0s, after: delete}, output: NAME}
                    """
                            .replace("NAME", name));
            String output = namespace + "/" + name;
            try (Reader reader = client.reader(output).from(StartAt.first()).open()) {
                startWorkers(1);
                assertThat(reader.poll(PATIENCE)).isNotNull();
                endWorkers();
            }
            if (end(output) >= lines.size()) {
                return false;
            }
            assertThat(inbox.resolve("a.txt")).exists();

            startWorkers(1);
            await("an empty folder", () -> inbox.toFile().list().length == 0);
            assertThat(values(output)).isEqualTo(lines);
            return true;
        });
    }

    @Test
    void sigtermFinishesTheRunningTaskAndTakesNoOther() throws Exception {
        untilInterrupted((job, length) -> {
            startWorkers(1);
            submit(job, 3 * length + "s");
            await(
                    "a running task",
                    () -> describe(job).at("/tasks/running").asInt() + done(job) > 0);
            WorkerProcess worker = workers.getFirst();
            worker.signal("TERM");
            await("the drain", () -> worker.log().contains("Stopping"));
            if (done(job) > 0) {
                run(0, "delete job/" + job + " --allow-data-loss");
                return false;
            }
            assertThat(worker.awaitExit()).isZero();
            assertThat(done(job)).isEqualTo(1);
            assertThat(state(job)).isEqualTo("HALTED");
            return true;
        });
    }

    /**
     * On a busy machine a fault may come too late. The work is then repeated with twice the length.
     */
    private void untilInterrupted(Race race) throws Exception {
        for (int length = 1; ; length *= 2) {
            startKilledNodes();
            if (race.run("work-" + ++names, length)) {
                return;
            }
            assertThat(length).as("the work always ends before the fault").isLessThan(8);
            endWorkers();
        }
    }

    private void startKilledNodes() throws Exception {
        for (int node = 1; node <= nodes; node++) {
            if (!cluster.node(node).isAlive()) {
                cluster.node(node).start();
                cluster.awaitWell();
            }
        }
    }

    /** Starts workers with one slot until this many run. */
    private void startWorkers(int count) throws Exception {
        while (workers.size() < count) {
            workers.add(
                    new WorkerProcess(
                            "w" + ++names,
                            folder,
                            Map.of("HADRON_URL", url()),
                            "--namespace=" + namespace,
                            "--slots=1",
                            "--files=" + folder.resolve("files")));
        }
        for (WorkerProcess worker : workers) {
            worker.awaitReady();
        }
    }

    private void submit(String job, String sleep) {
        run(0, "job submit " + job + " --run wordcount --path books --set sleep=" + sleep);
    }

    private JsonNode describe(String job) {
        return run(0, "job describe " + job).json();
    }

    private String state(String job) {
        return describe(job).path("state").asText();
    }

    private int done(String job) {
        return describe(job).at("/tasks/done").asInt();
    }

    private void awaitDone(String job, int tasks) {
        await(tasks + " finished tasks", () -> done(job) >= tasks);
    }

    private long end(String stream) {
        return client.admin().offsets(stream, StartAt.latest()).getFirst().committedEnd();
    }

    private List<String> values(String stream) {
        List<String> values = new ArrayList<>();
        long end = end(stream);
        try (Reader reader = client.reader(stream).from(StartAt.first()).open()) {
            while (reader.position(0) < end) {
                Optional.ofNullable(reader.poll(Duration.ofMillis(50)))
                        .ifPresent(record -> values.add(record.valueText()));
            }
        }
        return values;
    }

    private void apply(String yaml) {
        client.admin().apply(ChangeSet.of("test.yaml", yaml).withNamespace(namespace));
    }

    private CliRun run(int code, String line) {
        CliRun run = CliRun.at(url()).run((line + " --timeout 2m -n " + namespace).split(" "));
        assertThat(run.code()).as("%s: %s", line, run.err()).isEqualTo(code);
        return run;
    }

    private String url() {
        return "hadron://" + cluster.addresses();
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .until(condition);
    }
}
