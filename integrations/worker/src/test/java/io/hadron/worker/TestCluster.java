package io.hadron.worker;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import io.hadron.launch.FileTrees;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.node.HadronNode;
import io.hadron.worker.context.Timing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;

/** A real node in the test's process. Share it in a class, and give each test a {@link Tenant}. */
public final class TestCluster implements AutoCloseable {
    /** Short intervals. The group's ack timeout stays at ten seconds. */
    public static final Timing FAST =
            new Timing(
                    Duration.ofMillis(50),
                    Duration.ofMillis(100),
                    Duration.ofMillis(300),
                    Duration.ofMillis(20),
                    Duration.ofMillis(200),
                    Duration.ofMillis(20),
                    Duration.ofMillis(200),
                    Duration.ofSeconds(30));

    private final Path folder;
    private final AtomicInteger names = new AtomicInteger();
    private final List<Tenant> tenants = new CopyOnWriteArrayList<>();
    private final int port;
    private final int advertised;
    private final HadronClient client;
    private HadronNode node;

    private TestCluster(int wantedPort, int advertised) {
        this.folder = unchecked(() -> Files.createTempDirectory("hadron-workers"));
        this.advertised = advertised;
        this.node = startNode(folder, wantedPort, advertised);
        this.port = node.port();
        this.client = HadronClient.connect(url());
    }

    public static TestCluster start() {
        return new TestCluster(0, 0);
    }

    /** Starts a node whose clients connect through a proxy. */
    public static TestCluster behind(int proxyPort, int port) {
        return new TestCluster(port, proxyPort);
    }

    private static HadronNode startNode(Path folder, int port, int advertised) {
        Map<String, String> settings =
                Map.of(
                        "HADRON_NODE_DATA",
                        folder.resolve("node").toString(),
                        "HADRON_LISTEN_PORT",
                        Integer.toString(port),
                        "HADRON_LISTEN_ADVERTISED_PORT",
                        Integer.toString(advertised),
                        "HADRON_CONTROLLER_PORT",
                        "0",
                        "HADRON_ADMIN_ENABLED",
                        "false");
        return unchecked(() -> HadronNode.start(ConfigLoader.fromEnvironment(settings), "test"));
    }

    /** Stops the node, runs the action, and starts the node with its data and its port. */
    public void withoutNode(Runnable action) {
        node.close();
        try {
            action.run();
        } finally {
            node = startNode(folder, port, advertised);
        }
    }

    public String url() {
        return "hadron://127.0.0.1:" + (advertised == 0 ? port : advertised);
    }

    public HadronClient client() {
        return client;
    }

    /** Creates a namespace. */
    public Tenant namespace() {
        String name = "t" + names.incrementAndGet();
        client.admin()
                .apply(
                        ChangeSet.of(
                                "namespace.yaml",
                                "{kind: Namespace, metadata: {name: " + name + "}}"));
        Tenant tenant = new Tenant(this, name, folder.resolve(name));
        tenants.add(tenant);
        return tenant;
    }

    public static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .dontCatchUncaughtExceptions()
                .atMost(Duration.ofSeconds(Long.getLong("hadron.test.patience", 90)))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    static <T> T unchecked(Callable<T> call) {
        try {
            return call.call();
        } catch (Exception e) {
            throw e instanceof RuntimeException unchecked
                    ? unchecked
                    : new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        tenants.forEach(Tenant::close);
        client.close();
        node.close();
        unchecked(() -> {
            FileTrees.delete(folder);
            return folder;
        });
    }
}
