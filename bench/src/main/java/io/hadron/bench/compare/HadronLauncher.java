package io.hadron.bench.compare;

import io.hadron.launch.Jvm;
import io.hadron.launch.LocalPorts;
import io.hadron.launch.NodeCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Starts Hadron the way its users do. */
public final class HadronLauncher implements Launcher {
    private static final String[] LOAD_JVM = {
        "-Xms1g",
        "-Xmx1g",
        // 500 clients in one process need more than the default, which is the size of the heap.
        "-XX:MaxDirectMemorySize=3g",
        "-XX:+UseParallelGC"
    };

    private static final String REPLICAS = "3";

    /** The default of 10,000 would leave no room beside the idle connections. */
    private static final String MOST_CONNECTIONS = "11000";

    private final Path launcher;
    private final String moreConfig;
    private final int nodes;
    private final IntFunction<Map<String, String>> variables;

    /**
     * Creates a launcher.
     *
     * @param launcher the script {@code hadron}
     * @param moreConfig additional settings for the section {@code storage}
     * @param nodes number of nodes; 1 = a single node without a cluster
     */
    public HadronLauncher(Path launcher, String moreConfig, int nodes) {
        this(launcher, moreConfig, nodes, Map.of());
    }

    /** Creates a launcher whose nodes get further settings as environment variables. */
    public HadronLauncher(
            Path launcher, String moreConfig, int nodes, Map<String, String> variables) {
        this(launcher, moreConfig, nodes, _ -> variables);
    }

    /** Creates a launcher with variables for each node. The first node has the number 1. */
    public HadronLauncher(
            Path launcher,
            String moreConfig,
            int nodes,
            IntFunction<Map<String, String>> variables) {
        this.variables = variables;
        this.launcher = launcher;
        this.moreConfig = moreConfig;
        this.nodes = nodes;
    }

    /** Returns the script {@code hadron} that has started this process. */
    public static Path script() {
        return Path.of(
                System.getProperty(
                        "hadron.launcher", System.getProperty("hadron.home", ".") + "/hadron"));
    }

    @Override
    public Side side() {
        return Side.HADRON;
    }

    @Override
    public String version() {
        String version = HadronLauncher.class.getPackage().getImplementationVersion();
        return "Hadron " + (version == null ? "development build" : version);
    }

    @Override
    public Broker start(Path dir, boolean fsync) {
        List<Child> started = new ArrayList<>();
        List<String> addresses = new ArrayList<>();
        try {
            for (int node = 1; node <= nodes; node++) {
                int port = LocalPorts.free();
                started.add(start(dir, node, config(dir, node, port, addresses, fsync)));
                addresses.add("127.0.0.1:" + port);
            }
        } catch (RuntimeException e) {
            started.forEach(Child::close);
            throw e;
        }
        return new Broker(
                Side.HADRON,
                started,
                "hadron://" + String.join(",", addresses),
                dir.resolve("data"));
    }

    /** Starts an additional node, which joins the cluster. */
    public Child join(Path dir, int node, Broker broker, boolean fsync) {
        String members = broker.url().substring(broker.url().indexOf("//") + 2);
        return start(
                dir,
                node,
                config(dir, node, LocalPorts.free(), List.of(members.split(",")), fsync));
    }

    private String config(Path dir, int node, int port, List<String> members, boolean fsync) {
        String text =
                """
                node: {id: bench-%d, data: "%s"}
                listen: {host: 127.0.0.1, port: %d}
                admin: {port: 0}
                controller: {port: %d}
                storage: {sync: %s%s}
                """
                        .formatted(
                                node,
                                data(dir, node),
                                port,
                                nodes == 1 ? 0 : LocalPorts.free(),
                                fsync ? "always" : "os",
                                moreConfig);
        return nodes == 1 ? text : text + cluster(members);
    }

    /** Returns the data directory of a node that was started in this directory. */
    public static Path data(Path dir, int node) {
        return dir.resolve("data").resolve("node-" + node);
    }

    private static Path configFile(Path dir, int node) {
        return dir.resolve("hadron-" + node + ".yaml");
    }

    private static String cluster(List<String> members) {
        return """
        peer: {port: %d}
        cluster: {secret: bench-secret-of-the-comparison%s}
        """
                .formatted(
                        LocalPorts.free(),
                        members.isEmpty() ? "" : ", join: \"" + members.getFirst() + "\"");
    }

    private Child start(Path dir, int node, String text) {
        Directories.write(configFile(dir, node), text);
        return restart(dir, node);
    }

    /** Starts a node with the configuration and the data that it has in this directory. */
    public Child restart(Path dir, int node) {
        return Child.node(
                NodeCommand.launcher(launcher)
                        .arguments("start", "--config", configFile(dir, node).toString())
                        .set("HADRON_HEAP", String.join(" ", HEAP))
                        .set(variables.apply(node))
                        .set("HADRON_LIMITS_MAX_CONNECTIONS", MOST_CONNECTIONS),
                dir.resolve("broker-" + node + ".log"));
    }

    @Override
    public List<String> loadCommand() {
        return new ArrayList<>(
                Jvm.command(Jvm.flags(LOAD_JVM), Jvm.ownClasses(), "io.hadron.bench.BenchMain"));
    }

    @Override
    public List<String> loadArguments(Broker broker, boolean fsync) {
        List<String> arguments = new ArrayList<>(List.of("--url", broker.url()));
        if (nodes > 1) {
            arguments.addAll(List.of("--replicas", REPLICAS, "--acks", "majority"));
        }
        return arguments;
    }
}
