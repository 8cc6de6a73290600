package io.hadron.worker;

import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.core.model.Owned;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import io.hadron.operations.work.Report;
import io.hadron.plugin.Factory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A namespace of a {@link TestCluster}, with its folders and its workers. Closing ends the workers.
 */
public final class Tenant implements AutoCloseable {
    private final TestCluster cluster;
    private final String name;
    private final Path folder;
    private final Map<Worker, HadronClient> workers = new ConcurrentHashMap<>();

    Tenant(TestCluster cluster, String name, Path folder) {
        this.cluster = cluster;
        this.name = name;
        this.folder = folder;
    }

    public String name() {
        return name;
    }

    public HadronClient client() {
        return cluster.client();
    }

    public Path files() {
        return TestCluster.unchecked(() -> Files.createDirectories(folder.resolve("files")));
    }

    public Path secrets() {
        return TestCluster.unchecked(() -> Files.createDirectories(folder.resolve("secrets")));
    }

    /** Applies documents in this namespace. Each has its {@code metadata} in braces. */
    public void apply(String yaml) {
        client().admin()
                .apply(
                        ChangeSet.of(
                                "test.yaml",
                                yaml.replaceAll(
                                        "metadata: \\{(?![^}]*namespace:)",
                                        "metadata: {namespace: " + name + ", ")));
    }

    /** The connector or job of this name. */
    public Document document(String named) {
        return new Documents(client().admin(), name)
                .all().stream()
                        .filter(each -> each.name().equals(named) && each.owns(Owned.TASKS))
                        .findFirst()
                        .orElseThrow();
    }

    /** Options with this namespace's folders, short intervals, and memory that never runs low. */
    public WorkerOptions options(String worker) {
        return new WorkerOptions(name, worker)
                .files(files())
                .secrets(secrets())
                .timing(TestCluster.FAST)
                .memoryUse(() -> 0);
    }

    public Worker worker(String worker, int slots, Factory... factories) {
        return worker(options(worker).slots(slots).factories(factories));
    }

    /** Starts a worker with a client of its own, and waits until it is ready. */
    public Worker worker(WorkerOptions options) {
        Worker worker = launch(options, cluster.url());
        return TestCluster.unchecked(() -> {
            worker.awaitReady();
            return worker;
        });
    }

    /** Starts a worker without waiting. */
    public Worker launch(WorkerOptions options, String url) {
        HadronClient own = HadronClient.builder(url).eventLoops(1).lazy(true).connect();
        Worker worker = Worker.start(own, options);
        workers.put(worker, own);
        return worker;
    }

    /** Takes the worker's client away first, so that it neither commits nor says goodbye. */
    public void kill(Worker worker) {
        Objects.requireNonNull(workers.remove(worker)).close();
        worker.close(Duration.ZERO);
    }

    /** The committed records of a stream, by its short or full name. */
    public List<Message> records(String stream) {
        List<Message> found = new ArrayList<>();
        try (Reader reader =
                client().reader(stream.contains("/") ? stream : name + "/" + stream)
                        .from(StartAt.first())
                        .open()) {
            while (!reader.caughtUp() && !Thread.currentThread().isInterrupted()) {
                Optional.ofNullable(reader.poll(Duration.ofMillis(10))).ifPresent(found::add);
            }
        }
        return found;
    }

    public List<String> values(String stream) {
        return records(stream).stream().map(record -> String.valueOf(record.valueText())).toList();
    }

    /** All reports, the oldest first. */
    public List<Report> reports() {
        return records(Documents.reports(name)).stream().map(Report::decode).toList();
    }

    @Override
    public void close() {
        workers.forEach((worker, client) -> {
            worker.close(Duration.ZERO);
            client.close();
        });
        workers.clear();
    }
}
