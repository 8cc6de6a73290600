package io.hadron.cli.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A database server of the machine's packages, with its own data and port. Started by root, it runs
 * as the package's user. Its time zone is China's, whose short name CST is ambiguous. It never
 * syncs: the tests kill only processes.
 */
final class TestDatabase {
    private static final Path PGBOUNCER = Path.of("/usr/sbin/pgbouncer");
    private static final Map<String, TestDatabase> STARTED = new HashMap<>();

    private final String dialect;
    private final Path programs;
    private final Path folder;
    private final int port = freePort();
    private Process server;
    private Process pooler;
    private Connection kept;

    private TestDatabase(String dialect, Path programs) throws IOException {
        this.dialect = dialect;
        this.programs = programs;
        this.folder = Files.createTempDirectory("hadron-" + dialect);
        if (isRoot()) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName(owner()));
        }
    }

    /**
     * Returns the server of this kind, which ends with this process. It has a database and a user
     * "shop", who is no superuser. Skips the test if the server is not installed.
     */
    static synchronized TestDatabase shared(String dialect) throws Exception {
        if (STARTED.containsKey(dialect)) {
            return STARTED.get(dialect);
        }
        Path programs = programsOf(dialect);
        assumeTrue(
                programs != null,
                "needs the server of "
                        + dialect
                        + ": apt-get install postgresql mariadb-server; for MySQL, HADRON_TEST_MYSQL names the folder with mysqld");
        TestDatabase database = new TestDatabase(dialect, programs);
        Runtime.getRuntime().addShutdownHook(new Thread(database::remove));
        database.install();
        STARTED.put(dialect, database);
        return database;
    }

    private static Path programsOf(String dialect) throws IOException {
        if (dialect.equals("mysql")) {
            String folder = System.getenv("HADRON_TEST_MYSQL");
            return folder != null && Files.isExecutable(Path.of(folder, "mysqld"))
                    ? Path.of(folder)
                    : null;
        }
        if (dialect.equals("mariadb")) {
            return Files.isExecutable(Path.of("/usr/sbin/mariadbd")) ? Path.of("/usr/sbin") : null;
        }
        Path versions = Path.of("/usr/lib/postgresql");
        try (Stream<Path> found =
                Files.isDirectory(versions) ? Files.list(versions) : Stream.empty()) {
            return found.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
                    .max(Comparator.naturalOrder())
                    .orElse(null);
        }
    }

    /** Below the ports of outgoing connections, so that none takes it while the server is down. */
    private static int freePort() {
        IOException last = null;
        for (int attempt = 0; attempt < 100; attempt++) {
            try (ServerSocket probe =
                    new ServerSocket(
                            ThreadLocalRandom.current().nextInt(14_000, 16_000),
                            1,
                            InetAddress.getLoopbackAddress())) {
                return probe.getLocalPort();
            } catch (IOException taken) {
                last = taken;
            }
        }
        throw new AssertionError("no free port", last);
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    boolean isPostgres() {
        return dialect.equals("postgres");
    }

    private String owner() {
        return isPostgres() ? "postgres" : "mysql";
    }

    private Process run(String... command) throws IOException {
        List<String> line =
                new ArrayList<>(
                        isRoot()
                                ? List.of(
                                        "setpriv",
                                        "--reuid",
                                        owner(),
                                        "--regid",
                                        owner(),
                                        "--clear-groups")
                                : List.of());
        line.addAll(List.of("env", "TZ=Asia/Shanghai"));
        line.addAll(List.of(command));
        return new ProcessBuilder(line)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start();
    }

    private Process mysql(String... options) throws IOException {
        List<String> line =
                new ArrayList<>(
                        List.of(
                                programs + "/mysqld",
                                "--no-defaults",
                                "--datadir=" + folder + "/data",
                                "--innodb-redo-log-capacity=32M",
                                "--innodb-buffer-pool-size=32M",
                                "--innodb-flush-method=nosync",
                                "--innodb-doublewrite=off",
                                "--skip-log-bin",
                                "--performance-schema=off"));
        line.addAll(List.of(options));
        return run(line.toArray(String[]::new));
    }

    private void install() throws Exception {
        Process installing =
                dialect.equals("mysql")
                        ? mysql("--initialize-insecure")
                        : isPostgres()
                                ? run(
                                        programs + "/initdb",
                                        "-N",
                                        "-A",
                                        "trust",
                                        "-U",
                                        "admin",
                                        "-E",
                                        "UTF8",
                                        "--no-locale",
                                        "data")
                                : run(
                                        "mariadb-install-db",
                                        "--no-defaults",
                                        "--datadir=" + folder + "/data",
                                        "--auth-root-authentication-method=normal",
                                        "--skip-test-db",
                                        "--debug-no-sync",
                                        "--innodb-flush-log-at-trx-commit=2",
                                        "--innodb-log-file-size=8M");
        assertThat(installing.waitFor()).as(Files.readString(folder.resolve("log"))).isZero();
        restart();
        try (Connection admin = admin();
                Statement statement = admin.createStatement()) {
            for (String sql :
                    isPostgres()
                            ? List.of(
                                    "CREATE USER shop PASSWORD 'secret'",
                                    "CREATE DATABASE shop OWNER shop")
                            : List.of(
                                    "CREATE DATABASE shop",
                                    "CREATE USER shop@'127.0.0.1' IDENTIFIED BY 'secret'",
                                    "GRANT ALL ON shop.* TO shop@'127.0.0.1'")) {
                statement.execute(sql);
            }
        }
    }

    /** Creates a user who may open one connection, and has the least privileges on a table. */
    void createLimitedUser(String user, String table) throws SQLException {
        String grant = "GRANT SELECT, UPDATE, DELETE ON ";
        try (Connection admin = admin();
                Statement statement = admin.createStatement()) {
            if (isPostgres()) {
                statement.execute("CREATE USER " + user + " CONNECTION LIMIT 1");
                execute(grant + table + " TO " + user);
            } else {
                String account = user + "@'127.0.0.1'";
                statement.execute(
                        "CREATE USER "
                                + account
                                + " IDENTIFIED BY 'secret' WITH MAX_USER_CONNECTIONS 1");
                statement.execute(grant + "shop." + table + " TO " + account);
            }
        }
    }

    private Connection admin() throws SQLException {
        return isPostgres()
                ? DriverManager.getConnection(url().replace("/shop", "/postgres"), "admin", "")
                : DriverManager.getConnection(url().replace("/shop", "/"), "root", "");
    }

    void restart() throws IOException {
        server =
                dialect.equals("mysql")
                        ? mysql(
                                "--port=" + port,
                                "--bind-address=127.0.0.1",
                                "--socket=" + folder + "/socket",
                                "--mysqlx=off")
                        : isPostgres()
                                ? run(
                                        programs + "/postgres",
                                        "-D",
                                        "data",
                                        "-p",
                                        "" + port,
                                        "-h",
                                        "127.0.0.1",
                                        "-k",
                                        "",
                                        "-c",
                                        "dynamic_shared_memory_type=mmap",
                                        "-F")
                                : run(
                                        programs + "/mariadbd",
                                        "--no-defaults",
                                        "--datadir=" + folder + "/data",
                                        "--port=" + port,
                                        "--bind-address=127.0.0.1",
                                        "--socket=" + folder + "/socket",
                                        "--skip-name-resolve",
                                        "--debug-no-sync",
                                        "--innodb-flush-log-at-trx-commit=2",
                                        "--innodb-log-file-size=8M");
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> {
                    admin().close();
                    return true;
                });
    }

    /**
     * Starts PgBouncer in transaction mode, with one session for all clients, and returns its URL.
     * Skips the test if it is not installed.
     */
    String startPooler() throws IOException {
        assumeTrue(Files.isExecutable(PGBOUNCER), "needs PgBouncer: apt-get install pgbouncer");
        int poolPort = freePort();
        Files.writeString(folder.resolve("users"), "\"shop\" \"secret\"\n");
        Files.write(
                folder.resolve("pool.ini"),
                List.of(
                        "[databases]",
                        "shop = host=127.0.0.1 port=" + port + " pool_size=1",
                        "[pgbouncer]",
                        "pool_mode = transaction",
                        "listen_addr = 127.0.0.1",
                        "listen_port = " + poolPort,
                        "unix_socket_dir =",
                        "auth_type = plain",
                        "auth_file = users",
                        "ignore_startup_parameters = extra_float_digits"));
        pooler = run(PGBOUNCER.toString(), "pool.ini");
        return url().replace(":" + port, ":" + poolPort);
    }

    /** Sends SIGKILL to the server and its processes. */
    void kill() throws InterruptedException {
        List<ProcessHandle> children = server.descendants().toList();
        server.destroyForcibly().waitFor();
        children.forEach(ProcessHandle::destroyForcibly);
        // An orphan may never be reaped, but it loses its command when it ends.
        await().atMost(Duration.ofMinutes(1))
                .until(() -> children.stream().allMatch(child -> child.info().command().isEmpty()));
    }

    String url() {
        return "jdbc:"
                + (isPostgres() ? "postgresql" : "mariadb")
                + "://127.0.0.1:"
                + port
                + "/shop";
    }

    Connection connect() throws SQLException {
        return connect("shop");
    }

    Connection connect(String user) throws SQLException {
        String options = isPostgres() ? "" : "?allowMultiQueries=true&allowPublicKeyRetrieval=true";
        return DriverManager.getConnection(url() + options, user, "secret");
    }

    private Statement statement() throws SQLException {
        if (kept == null || !kept.isValid(0)) {
            kept = connect();
        }
        return kept.createStatement();
    }

    synchronized void execute(String sql) throws SQLException {
        try (Statement statement = statement()) {
            statement.execute(sql);
        }
    }

    synchronized List<String> query(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = statement();
                ResultSet result = statement.executeQuery(sql)) {
            while (result.next()) {
                values.add(result.getString(1));
            }
        }
        return values;
    }

    private void remove() {
        try {
            if (pooler != null) {
                pooler.destroyForcibly().waitFor();
            }
            if (server != null) {
                // SIGQUIT lets PostgreSQL end its processes and free its shared memory.
                if (isPostgres() && server.isAlive()) {
                    run(programs + "/pg_ctl", "kill", "QUIT", "" + server.pid()).waitFor();
                    server.waitFor(10, TimeUnit.SECONDS);
                }
                server.destroyForcibly().waitFor();
            }
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("cannot remove " + folder, e);
        }
    }
}
