package io.hadron.system.durable;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.unchecked;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.core.survival.Hazard;
import io.hadron.launch.FileTrees;
import io.hadron.server.fixture.InProcessBroker;
import io.hadron.server.fixture.InProcessCluster;
import io.hadron.server.fixture.InProcessNode;
import io.hadron.worker.Worker;
import io.hadron.worker.WorkerOptions;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/** The cluster that all users of one play share. The hazard may put another node in its place. */
final class Scene implements AutoCloseable {
    final Hazard hazard;

    /** Whether the streams of the users have dense offsets. */
    final boolean dense;

    final InProcessCluster first;
    final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The specs of the streams on which retention, compaction and the tier act, by name. */
    final Map<String, String> exposed = new ConcurrentHashMap<>();

    /** The output of the commands that have brought the state back. */
    volatile String report = "";

    volatile InProcessNode node;
    private final Deque<AutoCloseable> open = new ConcurrentLinkedDeque<>();
    private @Nullable Worker worker;
    private @Nullable InProcessNode standby;

    Scene(Hazard hazard) {
        this(hazard, false);
    }

    Scene(Hazard hazard, boolean dense) {
        this.dense = dense;
        this.hazard = hazard;
        this.first = closing(new InProcessCluster(hazard == Hazard.RECOVERY ? 3 : 1, settings()));
        this.node = first.node(1);
        startWorker();
    }

    private String[] settings() {
        Path tier = unchecked(() -> Files.createTempDirectory("hadron-tier"));
        open.push(() -> FileTrees.delete(tier));
        return new String[] {
            "kafka.enabled=true", "storage.retentionInterval=1s", "tier.url=" + tier
        };
    }

    /** Returns the second cluster, which starts at the first call. */
    InProcessNode standby() {
        if (standby == null) {
            standby = closing(new InProcessNode(settings()));
        }
        return standby;
    }

    <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    Path files() {
        return unchecked(() -> Files.createDirectories(first.folder.resolve("files")));
    }

    void startWorker() {
        worker = Worker.create(node.client(), new WorkerOptions("default", "w").files(files()));
        worker.start();
    }

    void stopWorker() {
        if (worker != null) {
            worker.close();
            worker = null;
        }
    }

    /** Many users wait at a time, so a long wait asks less and less often. */
    static ConditionFactory patiently() {
        return InProcessBroker.patiently()
                .pollInterval((polls, _) -> Duration.ofMillis(Math.min(25L * polls, 400)));
    }

    static void until(Callable<Boolean> condition) {
        patiently().until(condition);
    }

    static CliRun attempt(InProcessNode at, String line, String input) {
        return CliRun.at(at.url())
                .input(input)
                .run((line + " --timeout " + PATIENCE.toSeconds() + "s").split(" "));
    }

    /** Runs a command that must succeed, and returns all that it has printed. */
    static String run(InProcessNode at, String line) {
        CliRun run = attempt(at, line, "");
        assertThat(run.code()).as("%s: %s", line, run).isZero();
        return run.out() + run.err();
    }

    @Override
    public void close() {
        stopWorker();
        for (AutoCloseable resource : open) {
            unchecked(() -> {
                resource.close();
                return resource;
            });
        }
    }
}
