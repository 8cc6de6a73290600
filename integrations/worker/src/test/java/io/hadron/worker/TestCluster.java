package io.hadron.worker;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.launch.LocalPorts;
import io.hadron.server.fixture.InProcessCluster;
import io.hadron.worker.context.Timing;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;

/** A real node in the test's process. Share it in a class, and give each test a {@link Tenant}. */
public final class TestCluster extends InProcessCluster {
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

    private final AtomicInteger names = new AtomicInteger();
    private final List<Tenant> tenants = new CopyOnWriteArrayList<>();
    private final int advertised;

    private TestCluster(int port, int advertised) {
        super(
                1,
                "admin.enabled=false",
                "listen.port=" + port,
                "listen.advertisedPort=" + advertised);
        this.advertised = advertised;
    }

    public static TestCluster start() {
        return new TestCluster(LocalPorts.free(), 0);
    }

    /** Starts a node whose clients connect through a proxy. */
    public static TestCluster behind(int proxyPort, int port) {
        return new TestCluster(port, proxyPort);
    }

    /** Stops the node, runs the action, and starts the node with its data and its port. */
    public void withoutNode(Runnable action) {
        stop(1);
        try {
            action.run();
        } finally {
            restart(1);
        }
    }

    @Override
    public String url() {
        return "hadron://127.0.0.1:" + (advertised == 0 ? port(1) : advertised);
    }

    /** Keeps the usual time limits, so that a client meets an outage as it would in production. */
    @Override
    public ClientBuilder builder() {
        return HadronClient.builder(url());
    }

    /** Creates a namespace. */
    public Tenant namespace() {
        String name = "t" + names.incrementAndGet();
        apply("{kind: Namespace, metadata: {name: " + name + "}}");
        Tenant tenant = new Tenant(this, name, folder.resolve(name));
        tenants.add(tenant);
        return tenant;
    }

    /** A long wait asks less often, since many conditions read a whole stream. */
    public static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .dontCatchUncaughtExceptions()
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval((polls, _) -> Duration.ofMillis(polls < 50 ? 20 : 100))
                .until(condition);
    }

    @Override
    public synchronized void close() {
        tenants.forEach(Tenant::close);
        super.close();
    }
}
