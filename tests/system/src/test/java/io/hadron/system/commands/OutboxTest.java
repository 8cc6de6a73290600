package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.cli.CliRun;
import io.hadron.cli.demo.DemoNode;
import io.hadron.client.HadronClient;
import io.hadron.client.StartAt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The connector between a real database and a real node. */
@Tag("e2e")
@Tag("slow")
@Timeout(240)
@ParameterizedClass(name = "{0}")
@MethodSource("dialects")
class OutboxTest extends OutboxCommandFixture {
    private static final String WAITING = "published_at IS NULL AND error IS NULL";

    @TempDir private static Path nodeFolder;

    /** The node that is killed, for all databases. */
    private static DemoNode node;

    private CliProcess connector;

    /** The writers hurry only towards a kill, and leave the processors to the restarts. */
    private volatile boolean hurried;

    OutboxTest(String dialect) {
        super(dialect);
    }

    static String[] dialects() {
        return System.getProperty("hadron.outbox.dialects", "postgres,mariadb,mysql").split(",");
    }

    @AfterEach
    void stopConnector() {
        if (connector != null) {
            connector.close();
        }
    }

    private CliProcess run(String nodeUrl, String config) throws IOException {
        return new CliProcess(nodeUrl, "outbox", "run", "-c", config, "-n", namespace);
    }

    @AfterAll
    static void stopNode() throws Exception {
        if (node != null) {
            node.close();
            node = null;
        }
    }

    @Test
    void aTableOfTheUsersOwnWithTextIdsAndWithoutAColumnForErrors() throws Exception {
        createStream("integer");
        table = "own";
        database.execute(
                "CREATE TABLE own (Uid varchar(40) PRIMARY KEY, payload "
                        + (database.isPostgres() ? "bytea" : "longblob")
                        + ", topic varchar(40))");
        database.execute("INSERT INTO own VALUES ('a', 'bad', 'nowhere'), ('b', 'good', 'texts')");
        NODE.run("stream", "create", namespace + "/texts", "--out-table", "text");
        String config =
                file("table: own\nbatch: 1\ncolumns: {id: uid, data: payload, stream: topic}");
        connector = run(NODE.url(), config);
        awaitRows("true", 1);
        assertThat(NODE.run("outbox", "status", "--config", config).json().path("waiting").asInt())
                .isOne();
        assertThat(NODE.run("peek", namespace + "/texts", "--values").out()).isEqualTo("good\n");
        assertThat(
                        NODE.run(
                                        "outbox",
                                        "run",
                                        "--config",
                                        file(
                                                "table: own\nstream: "
                                                        + stream
                                                        + "\ncolumns: {id: uid, data: payload}"))
                                .err())
                .contains("needs integer ids");
    }

    @Test
    void wrongSettingsAreRefusedAtTheStart() throws Exception {
        usualTable();
        NODE.run("stream", "create", namespace + "/plain");
        Map.of(
                        usual().replace("/events", "/plain"),
                        "is no OutTable stream",
                        usual().replace("/events", "/none"),
                        "none",
                        "table: missing\nstream: " + stream,
                        "missing",
                        usual() + "columns: {key: nope}",
                        "has no column nope",
                        usual() + "bach: 1\npoll: 0s",
                        ".yaml:5")
                .forEach((settings, message) -> assertRefused(settings, message));
    }

    private void assertRefused(String settings, String message) {
        try {
            CliRun run = NODE.run("outbox", "run", "--config", file(settings));
            assertThat(run.err()).contains(message).doesNotContain("secret");
            assertThat(run.code()).isOne();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** More kills: {@code -Dhadron.outbox.kills=N}. */
    @Test
    void killsOfConnectorDatabaseAndBrokerLeaveEachRowOnceInTheOrderOfItsKey() throws Exception {
        usualTable();
        long seed = System.nanoTime();
        Random random = new Random(seed);
        database.execute("CREATE TABLE counters (name int PRIMARY KEY, total int)");
        database.execute(
                "INSERT INTO counters VALUES (0, 0), (1, 0), (2, 0), (3, 0), (4, 0), (5, 0)");
        String config = file("table: " + table + "\nstream: events\nbatch: 50");
        AtomicBoolean writing = new AtomicBoolean(true);

        // The third kill hits the node, which is the same for all databases.
        int kills = Integer.getInteger("hadron.outbox.kills", node == null ? 3 : 2);
        if (node == null) {
            var settings = Map.of("HADRON_STORAGE_RESERVE", "1MiB");
            node = DemoNode.start(nodeFolder.resolve("node"), 1, settings);
        }
        CliRun.at(node.url())
                .input("kind: Namespace\nmetadata: {name: " + namespace + "}")
                .run("apply", "-f", "-");
        CliRun.at(node.url()).run("stream", "create", stream, "--out-table", "integer");
        try (HadronClient client = HadronClient.connect(node.url());
                ExecutorService writers = Executors.newCachedThreadPool()) {
            CliProcess working = null;
            try {
                for (int i = 0; i < 2; i++) {
                    writers.execute(() -> write(writing));
                }
                for (int kill = 0; kill < kills; kill++) {
                    if (kill % 3 == 0) {
                        stopConnector();
                        working = run(node.url(), config);
                        working.awaitMessage("Publishing the rows");
                        connector = run(node.url(), config);
                        connector.awaitMessage("Standing by");
                    }
                    hurried = true;
                    long goal = end(client) + 20 + random.nextInt(200);
                    await().atMost(SOON)
                            .pollInterval(Duration.ofMillis(50))
                            .until(() -> end(client) > goal);
                    switch (kill % 3) {
                        case 0 -> working.close();
                        case 1 -> database.kill();
                        default -> node.kill();
                    }
                    hurried = false;
                    if (kill % 3 == 1) {
                        database.restart();
                    } else if (kill % 3 == 2) {
                        node.restart();
                    }
                }
                writing.set(false);
                writers.shutdown();
                assertThat(writers.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
                awaitRows(WAITING, 0);
                Map<String, List<String>> found =
                        CliRun.at(node.url())
                                .run("peek", stream, "--count", "10000000")
                                .lines()
                                .stream()
                                .collect(
                                        Collectors.groupingBy(
                                                record -> record.path("key").asText(),
                                                Collectors.mapping(
                                                        record -> record.path("value").asText(),
                                                        Collectors.toList())));
                List<String> totals = database.query("SELECT total FROM counters ORDER BY name");
                for (int name = 0; name < totals.size(); name++) {
                    assertThat(found.get("" + name))
                            .as("seed %d", seed)
                            .isEqualTo(
                                    IntStream.rangeClosed(1, Integer.parseInt(totals.get(name)))
                                            .mapToObj(String::valueOf)
                                            .toList());
                }
            } finally {
                writing.set(false);
                if (working != null) {
                    working.close();
                }
            }
        }
    }

    private long end(HadronClient client) {
        return client.admin().offsets(stream, StartAt.first()).getFirst().committedEnd();
    }

    /** Counts up, and writes each new total to the out table in the same transaction. */
    private void write(AtomicBoolean writing) {
        while (writing.get()) {
            try (Connection connection = database.connect();
                    Statement statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                while (writing.get()) {
                    int name = ThreadLocalRandom.current().nextInt(6);
                    statement.execute("UPDATE counters SET total = total + 1 WHERE name = " + name);
                    statement.execute(
                            inDialect(
                                    "INSERT INTO outbox (`key`, data) SELECT name, total FROM counters WHERE name = "
                                            + name));
                    connection.commit();
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(hurried ? 5 : 100));
                }
            } catch (SQLException away) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            }
        }
    }
}
