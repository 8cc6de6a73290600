package io.hadron.bench.page;

import io.hadron.bench.compare.Broker;
import io.hadron.bench.compare.Child;
import io.hadron.bench.compare.Directories;
import io.hadron.bench.compare.KafkaLauncher;
import io.hadron.bench.compare.Launcher;
import io.hadron.bench.compare.Pause;
import io.hadron.bench.compare.Side;
import io.hadron.launch.LocalPorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Starts PostgreSQL, and builds the command of the process that runs DBOS.
 *
 * @param peer the directory {@code bench/dbos-peer}
 * @param postgres the directory of PostgreSQL's programs
 */
record DbosPeer(Path peer, Path libraries, Path postgres) {
    private static final String USER = "bench";
    private static final List<String> PROGRAMS =
            List.of("initdb", "postgres", "pg_isready", "pg_basebackup");
    private static final int LOOK_MS = 100;
    private static final int LOOKS = 600;

    /** PostgreSQL refuses to run as root. */
    private static final boolean ROOT = System.getProperty("user.name").equals("root");

    /** Downloads the jars if they are missing. */
    static DbosPeer resolve(Path home) {
        Path peer = home.resolve("bench/dbos-peer");
        return new DbosPeer(peer, KafkaLauncher.libraries(peer, "DBOS"), findPostgres());
    }

    /** Debian keeps the programs of each version outside the path. */
    private static Path findPostgres() {
        File[] versions = new File("/usr/lib/postgresql").listFiles();
        return Stream.concat(
                        Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                                .map(Path::of),
                        Stream.of(Objects.requireNonNullElse(versions, new File[0]))
                                .sorted(Comparator.reverseOrder())
                                .map(version -> version.toPath().resolve("bin")))
                .filter(dir -> PROGRAMS.stream().map(dir::resolve).allMatch(Files::isExecutable))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException(
                                "the workflow rows need PostgreSQL; install it, or name the other rows with --only"));
    }

    String version() {
        String jar =
                Objects.requireNonNull(
                        libraries.toFile().list((_, name) -> name.startsWith("transact-")))[0];
        String database =
                KafkaLauncher.run(List.of(postgres.resolve("postgres").toString(), "--version"));
        return "DBOS "
                + jar.replaceAll("^transact-|\\.jar$", "")
                + " on PostgreSQL "
                + database.split("\\s+", -1)[2];
    }

    /**
     * Starts a primary, and standbys as the other nodes. A commit waits for one standby.
     *
     * @param workspace the highest directory that an unprivileged user may be unable to enter
     */
    Cluster start(Path dir, int nodes, Path workspace) {
        Path data = Directories.fresh(dir, "data");
        if (ROOT) {
            handOver(data, workspace);
        }
        int port = LocalPorts.free();
        List<Child> started = new ArrayList<>();
        try {
            KafkaLauncher.run(
                    command(
                            "initdb",
                            "-D",
                            data + "/node-0",
                            "-U",
                            USER,
                            "-A",
                            "trust",
                            "-E",
                            "UTF8",
                            "--no-locale",
                            "--no-sync"));
            started.add(launch(dir, 0, port, nodes > 1 ? "ANY 1 (*)" : ""));
            for (int node = 1; node < nodes; node++) {
                KafkaLauncher.run(
                        command(
                                "pg_basebackup",
                                "-D",
                                data + "/node-" + node,
                                "-d",
                                login(port),
                                "-R",
                                "-c",
                                "fast",
                                "--no-sync"));
                started.add(launch(dir, node, LocalPorts.free(), ""));
            }
        } catch (RuntimeException e) {
            started.forEach(Child::close);
            throw e;
        }
        String url = "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
        return new Cluster(version(), new Broker(Side.POSTGRES, started, url, data), "", List.of());
    }

    private static void handOver(Path data, Path workspace) {
        for (Path dir = data; dir != null && dir.startsWith(workspace); dir = dir.getParent()) {
            var _ = dir.toFile().setExecutable(true, false);
        }
        try {
            Files.setOwner(
                    data,
                    data.getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName("nobody"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Child launch(Path dir, int node, int port, String standbys) {
        Child server =
                Child.logged(
                        command(
                                "postgres",
                                "-D",
                                dir + "/data/node-" + node,
                                "--port=" + port,
                                "--listen_addresses=127.0.0.1",
                                "--unix_socket_directories=",
                                // A killed server would leave its segments in /dev/shm.
                                "--dynamic_shared_memory_type=mmap",
                                "--synchronous_standby_names=" + standbys),
                        Map.of(),
                        dir.resolve("postgres-" + node + ".log"));
        for (int look = 0; look < LOOKS && server.isAlive(); look++) {
            try {
                KafkaLauncher.run(command("pg_isready", "-d", login(port)));
                return server;
            } catch (IllegalStateException e) {
                Pause.ms(LOOK_MS);
            }
        }
        server.close();
        throw server.failed("of PostgreSQL did not become ready");
    }

    private static String login(int port) {
        return "postgresql://" + USER + "@127.0.0.1:" + port + "/postgres";
    }

    private List<String> command(String program, String... arguments) {
        List<String> command = new ArrayList<>();
        if (ROOT) {
            command.addAll(
                    List.of(
                            "setpriv",
                            "--reuid=nobody",
                            "--regid=65534",
                            "--clear-groups",
                            "--reset-env"));
        }
        command.add(postgres.resolve(program).toString());
        command.addAll(List.of(arguments));
        return command;
    }

    List<String> loadCommand(Cluster cluster) {
        List<String> command =
                Launcher.java(
                        libraries + "/*:" + System.getProperty("java.class.path"),
                        "-Xms1g",
                        "-Xmx1g",
                        "-XX:+UseParallelGC");
        command.addAll(
                List.of(peer.resolve("DbosStarter.java").toString(), cluster.broker().url()));
        return command;
    }
}
