package io.hadron.server;

import io.hadron.server.config.ConfigLoader;
import io.hadron.server.dev.DevCluster;
import io.hadron.server.dev.DevLayout;
import io.hadron.server.dev.DevSecurity;
import io.hadron.server.dev.DevWorker;
import io.hadron.server.node.VirtualTime;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hadron server dev}. */
@Command(
        name = "dev",
        description =
                "A node, or a cluster of several, for development, without a configuration file.",
        mixinStandardHelpOptions = true)
final class DevCommand implements Callable<Integer> {
    @Option(
            names = "--data",
            description =
                    "Data directory (default: .hadron/dev; of a cluster: .hadron/dev-cluster).")
    private @Nullable Path data;

    @Option(
            names = "--port",
            description =
                    "Broker port, 0 for any (default: ${DEFAULT-VALUE}). Of a cluster: the first node's.",
            defaultValue = "7400")
    private int port;

    @Option(
            names = "--http-port",
            description =
                    "Admin HTTP port, 0 for any (default: ${DEFAULT-VALUE}). Of a cluster: the first node's.",
            defaultValue = "7480")
    private int httpPort;

    @Option(
            names = "--kafka-port",
            description =
                    "Serve Kafka's clients on this port, 0 for any. Of a cluster: the first node's.")
    private @Nullable Integer kafkaPort;

    @Option(
            names = "--nodes",
            description = "Nodes, each a process of its own (default: ${DEFAULT-VALUE}).",
            defaultValue = "1")
    private int nodes;

    @Option(
            names = "--secure",
            description =
                    "Demand TLS and a token, and print the variables for clients. The default data directory ends in -secure.")
    private boolean secure;

    @Option(
            names = "--worker",
            description =
                    "Also run a worker for connectors and jobs. Its folders lie beside the data directory.")
    private boolean withWorker;

    @Option(
            names = "--tier",
            paramLabel = "DIR",
            description =
                    "Directory for the old records of streams with retention.local (tier.url). It is created if needed.")
    private @Nullable Path tier;

    @Option(
            names = "--virtual-time",
            description =
                    "Let tests skip time, with POST /api/v1/clock/advance?by=7d. The default data directory ends in -virtual.")
    private boolean virtualTime;

    @Option(
            names = "--end-with-input",
            hidden = true,
            description = "Stop when standard input ends.")
    private boolean endWithInput;

    @Option(names = "--after", hidden = true, description = "Begin when this file exists.")
    private @Nullable Path after;

    @Override
    public Integer call() throws InterruptedException, IOException {
        if (nodes < 1 || nodes > DevLayout.MAX_NODES) {
            System.err.println("error: --nodes must be 1 to " + DevLayout.MAX_NODES);
            return ServerMain.USAGE;
        }
        if (tier != null && !createTier(tier)) {
            return ServerMain.USAGE;
        }
        Path folder = orElse(nodes == 1 ? ".hadron/dev" : ".hadron/dev-cluster").toAbsolutePath();
        String refusal = virtualTime ? prepareVirtualTime(folder) : null;
        if (refusal != null) {
            System.err.println("error: " + refusal);
            return ServerMain.USAGE;
        }
        DevSecurity security = null;
        if (secure) {
            try {
                security =
                        DevSecurity.prepare(
                                folder,
                                nodes == 1 ? folder : DevLayout.firstNode(folder),
                                System.getenv());
            } catch (IllegalArgumentException e) {
                System.err.println("error: " + e.getMessage());
                return ServerMain.USAGE;
            } catch (IOException e) {
                System.err.println(
                        "error: the folder for keys, "
                                + DevSecurity.folder(folder)
                                + ", cannot be used: "
                                + e);
                System.err.println(
                        "Delete it if it is damaged, or give --data a directory whose parent may be written.");
                return ServerMain.FAILED;
            }
        }
        DevWorker worker = withWorker ? new DevWorker(folder, security, System.getenv()) : null;
        return nodes == 1 ? node(folder, security, worker) : cluster(folder, security, worker);
    }

    private static boolean createTier(Path directory) {
        if (directory.toString().matches("|[A-Za-z0-9]+:/.*")) {
            System.err.println(
                    "error: --tier takes a directory. For a bucket, set HADRON_TIER_URL.");
            return false;
        }
        try {
            Files.createDirectories(directory);
            return true;
        } catch (IOException e) {
            System.err.println(
                    "error: the tier's directory " + directory + " cannot be used: " + e);
            System.err.println("Check that it may be written, or name another one with --tier.");
            return false;
        }
    }

    /** Returns why virtual time cannot be used, or null. */
    private @Nullable String prepareVirtualTime(Path folder) {
        Map<String, String> variables = System.getenv();
        if (nodes > 1 || !variables.getOrDefault("HADRON_CLUSTER_SECRET", "").isEmpty()) {
            return "--virtual-time is for a single node; leave out --nodes and HADRON_CLUSTER_SECRET";
        }
        if (secure || !variables.getOrDefault("HADRON_SECURITY_MODE", "open").equals("open")) {
            return "--virtual-time is for an open node, since tokens and certificates follow the real time";
        }
        try {
            VirtualTime.useIn(folder);
            return null;
        } catch (IOException e) {
            return "data directory "
                    + folder
                    + " cannot be used: "
                    + (e instanceof FileSystemException ? e : e.getMessage());
        }
    }

    private Map<String, String> tierSettings() {
        return tier == null
                ? Map.of()
                : Map.of("HADRON_TIER_URL", tier.toAbsolutePath().toString());
    }

    private int node(Path folder, @Nullable DevSecurity security, @Nullable DevWorker worker)
            throws InterruptedException {
        Map<String, String> settings = new HashMap<>(ConfigLoader.ownVariables(System.getenv()));
        settings.put("HADRON_NODE_DATA", folder.toString());
        settings.put("HADRON_LISTEN_PORT", Integer.toString(port));
        settings.put("HADRON_ADMIN_PORT", Integer.toString(httpPort));
        ServerMain.putKafkaPort(settings, kafkaPort);
        settings.putAll(tierSettings());
        settings.putIfAbsent("HADRON_KAFKA_AUTO_CREATE", "true");
        settings.putIfAbsent("HADRON_KAFKA_INITIAL_REBALANCE_DELAY", "0s");
        // With a secret, other nodes may join and later look for this node at the same address.
        boolean alone = settings.getOrDefault("HADRON_CLUSTER_SECRET", "").isEmpty();
        int controllerPort = alone ? 0 : DevLayout.controllerPort(httpPort, 0);
        settings.putIfAbsent("HADRON_CONTROLLER_PORT", Integer.toString(controllerPort));
        settings.putIfAbsent(
                "HADRON_PEER_PORT", Integer.toString(DevLayout.peerPort(controllerPort)));
        if (virtualTime) {
            // A dormant partition has no deadline at which the time could stop.
            settings.put("HADRON_CLUSTER_DORMANT_AFTER", "off");
        }
        if (endWithInput) {
            Thread.ofPlatform().name("input").daemon(true).start(DevCommand::endWithInput);
        }
        while (after != null && !Files.exists(after)) {
            TimeUnit.MILLISECONDS.sleep(5);
        }

        if (security != null) {
            settings.putAll(security.settings());
        }
        long begun = System.nanoTime();
        return ServerMain.run(
                () -> ConfigLoader.fromEnvironment(settings),
                config -> {
                    if (!virtualTime) {
                        ServerMain.requireRealTime(config);
                    }
                    return ServerMain.serve(config, begun, security, worker);
                });
    }

    private int cluster(Path folder, @Nullable DevSecurity security, @Nullable DevWorker worker)
            throws InterruptedException, IOException {
        DevLayout layout;
        try {
            layout =
                    DevLayout.open(
                            folder,
                            nodes,
                            port,
                            httpPort,
                            kafkaPort,
                            security == null ? null : security.clusterSecret());
        } catch (IllegalArgumentException e) {
            System.err.println("error: " + e.getMessage());
            return ServerMain.USAGE;
        } catch (IOException e) {
            return unusableData(folder, e);
        }
        ServerMain.STOP.disarm();
        return new DevCluster(layout, tierSettings(), security, worker).run();
    }

    private static int unusableData(Path folder, Exception cause) {
        System.err.println(
                "error: data directory " + folder.toAbsolutePath() + " cannot be used: " + cause);
        System.err.println("Check that it may be written, or name another one with --data.");
        return ServerMain.FAILED;
    }

    /** A secured node refuses a later open start, so it does not take the open node's data. */
    private Path orElse(String directory) {
        String suffix = secure ? "-secure" : virtualTime ? "-virtual" : "";
        return data == null ? Path.of(directory + suffix) : data;
    }

    /** Ends the process when standard input ends: the parent process is gone. */
    private static void endWithInput() {
        try {
            while (System.in.read() >= 0) {
                // Ignore all input.
            }
        } catch (IOException e) {
            System.err.println("standard input: " + e);
        }
        System.exit(0);
    }
}
