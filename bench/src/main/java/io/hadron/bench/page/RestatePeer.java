package io.hadron.bench.page;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.bench.compare.Broker;
import io.hadron.bench.compare.Child;
import io.hadron.bench.compare.Directories;
import io.hadron.bench.compare.KafkaLauncher;
import io.hadron.bench.compare.Pause;
import io.hadron.bench.compare.Side;
import io.hadron.bench.output.Json;
import io.hadron.bench.workflow.RestateStarter;
import io.hadron.launch.LocalPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts Restate, and the service that has its workflow. They run in a network namespace that has
 * only loopback: the server asks GitHub for a newer release at each start, and no setting stops
 * that.
 *
 * @param peer the directory {@code bench/restate-peer}
 */
record RestatePeer(Path peer) {
    private static final int LOOK_MS = 20;
    private static final String LOOPBACK_UP =
            "PATH=$PATH:/usr/sbin:/sbin ip link set lo up && exec \"$@\"";
    private static final int LOOKS = 300;

    /** Installs the packages if they are missing, without their scripts, which send statistics. */
    static RestatePeer resolve(Path home) {
        Path peer = home.resolve("bench/restate-peer");
        if (peer.resolve("node_modules/.package-lock.json").toFile().lastModified()
                <= peer.resolve("package-lock.json").toFile().lastModified()) {
            System.err.println("downloading Restate with npm (only once) ...");
            KafkaLauncher.run(
                    List.of(
                            "npm",
                            "ci",
                            "--prefix",
                            peer.toString(),
                            "--ignore-scripts",
                            "--no-audit",
                            "--no-fund"));
        }
        return new RestatePeer(peer);
    }

    String version() {
        try {
            return "Restate "
                    + Json.parse(Files.readString(server().resolve("package.json")), JsonNode.class)
                            .path("version")
                            .asText();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path server() {
        String processor = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "x64";
        return peer.resolve("node_modules/@restatedev/restate-server-linux-" + processor);
    }

    /** Returns a cluster whose URL lists the ingress ports. */
    Cluster start(Path dir, int nodes) {
        List<Integer> fabric = ports(nodes);
        List<Integer> admin = ports(nodes);
        List<Integer> ingress = ports(nodes);
        List<Child> started = new ArrayList<>();
        try {
            for (int node = 0; node < nodes; node++) {
                Path config = dir.resolve("restate-" + node + ".toml");
                Directories.write(
                        config, config(dir, node, fabric, admin.get(node), ingress.get(node)));
                List<String> command =
                        List.of(
                                server().resolve("bin/restate-server").toString(),
                                "--no-logo",
                                "--config-file",
                                config.toString());
                Path log = dir.resolve("restate-" + node + ".log");
                started.add(
                        node == 0
                                ? isolated(command, log)
                                : Child.logged(beside(started.getFirst(), command), Map.of(), log));
            }
        } catch (RuntimeException e) {
            started.forEach(Child::kill);
            throw e;
        }
        String url = ingress.stream().map(String::valueOf).collect(Collectors.joining(","));
        return new Cluster(
                version(), new Broker(Side.RESTATE, started, url, dir.resolve("data")), "", admin);
    }

    private static List<Integer> ports(int count) {
        return Stream.generate(LocalPorts::free).limit(count).toList();
    }

    /** Restate syncs its log by default. Two copies are its setting for a cluster of three. */
    private static String config(Path dir, int node, List<Integer> fabric, int admin, int ingress) {
        return """
        node-name = "bench-%1$s"
        base-dir = "%2$s"
        auto-provision = %3$s
        default-num-partitions = %4$s
        default-replication = %5$s
        disable-telemetry = true
        log-filter = "warn"
        listen-mode = "tcp"
        bind-address = "127.0.0.1:%6$s"
        advertised-address = "http://127.0.0.1:%6$s"

        [metadata-client]
        addresses = [%7$s]

        [admin]
        listen-mode = "tcp"
        bind-address = "127.0.0.1:%8$s"
        advertised-address = "http://127.0.0.1:%8$s"
        disable-web-ui = true

        [ingress]
        listen-mode = "tcp"
        bind-address = "127.0.0.1:%9$s"
        advertised-address = "http://127.0.0.1:%9$s"
        """
                .formatted(
                        node,
                        dir.resolve("data"),
                        node == 0,
                        fabric.size(),
                        fabric.size() / 2 + 1,
                        fabric.get(node),
                        fabric.stream()
                                .map(port -> "\"http://127.0.0.1:" + port + "\"")
                                .collect(Collectors.joining(", ")),
                        admin,
                        ingress);
    }

    /** Starts a command in a new namespace, and waits until others can enter that. */
    private static Child isolated(List<String> command, Path log) {
        List<String> whole =
                new ArrayList<>(
                        List.of(
                                "unshare",
                                "--map-root-user",
                                "--net",
                                "sh",
                                "-c",
                                LOOPBACK_UP,
                                "sh"));
        whole.addAll(command);
        Child child = Child.logged(whole, Map.of(), log);
        for (int look = 0; look < LOOKS && child.isAlive(); look++) {
            if (ProcessHandle.of(child.pid())
                    .flatMap(process -> process.info().command())
                    .filter(program -> program.endsWith("/restate-server"))
                    .isPresent()) {
                return child;
            }
            Pause.ms(LOOK_MS);
        }
        child.kill();
        throw child.failed(
                "of Restate did not start; it needs the program ip, and the right to create user namespaces");
    }

    /** Returns a command that runs in the namespace of a node. */
    private static List<String> beside(Child node, List<String> command) {
        List<String> whole =
                new ArrayList<>(
                        List.of(
                                "nsenter",
                                "--target",
                                Long.toString(node.pid()),
                                "--user",
                                "--net",
                                "--preserve-credentials"));
        whole.addAll(command);
        return whole;
    }

    Child serve(Cluster cluster, int port, Path log) {
        return Child.logged(
                beside(
                        cluster.broker().nodes().getFirst(),
                        List.of(
                                "node",
                                peer.resolve("service.js").toString(),
                                Integer.toString(port))),
                Map.of("RESTATE_LOGGING", "WARN", "NODE_ENV", "production"),
                log);
    }

    /** Returns the command of the starter, for a service on this port. */
    static List<String> loadCommand(Cluster cluster, List<String> java, int port) {
        List<String> command = beside(cluster.broker().nodes().getFirst(), java);
        command.addAll(
                List.of(
                        RestateStarter.class.getName(),
                        cluster.adminPorts().getFirst().toString(),
                        cluster.broker().url(),
                        Integer.toString(port)));
        return command;
    }
}
