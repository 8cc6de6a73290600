package io.hadron.cli.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.cli.demo.DemoNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The connector as a process, between a real database and a real node. */
@Tag("e2e")
@Tag("slow")
@Timeout(240)
@ParameterizedClass(name = "{0}")
@ValueSource(strings = {"postgres", "mariadb", "mysql"})
class OutboxTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int KILLS = Integer.getInteger("hadron.outbox.kills", 3);
    private static final TestNode NODE = TestNode.shared();
    private static TestDatabase database;

    private final String dialect;
    private final String namespace = NODE.namespace();
    private final String table = namespace.replace('-', '_');
    private final String stream = namespace + "/events";
    private final String key;

    @TempDir private Path folder;

    OutboxTest(String dialect) {
        this.dialect = dialect;
        this.key = dialect.equals("postgres") ? "key" : "`key`";
    }

    @BeforeEach
    void createTable() throws Exception {
        if (database == null) {
            database = TestDatabase.start(dialect);
        }
        database.execute(
                CliRun.offline()
                        .run("outbox", "sql", "--dialect", dialect, "--table", table)
                        .out());
        NODE.run("stream", "create", stream, "--out-table", "integer");
    }

    @AfterParameterizedClassInvocation
    static void stopDatabase() throws Exception {
        if (database != null) {
            database.close();
            database = null;
        }
    }

    private String config(String settings) throws IOException {
        return Files.writeString(
                        Files.createTempFile(folder, "outbox", ".yaml"),
                        "database: {url: '"
                                + database.url()
                                + "', user: shop, password: secret}\n"
                                + settings)
                .toString();
    }

    private String usual() {
        return "table: " + table + "\nstream: " + stream + "\n";
    }

    private String insert(String values) {
        return "INSERT INTO " + table + " (" + key + ", type, data, stream) VALUES " + values;
    }

    private void awaitWaiting(String config, int rows) {
        await().atMost(SOON)
                .until(() ->
                        NODE.run("outbox", "status", "--config", config)
                                        .json()
                                        .path("waiting")
                                        .asInt()
                                == rows);
    }

    @Test
    void aRowThatCommitsLateIsPublishedAndARefusedOneStopsNothing() throws Exception {
        String config = config(usual() + "after: mark\nmetrics: {port: 0}");
        NODE.run("stream", "create", namespace + "/plain");
        try (CliProcess connector =
                        new CliProcess(NODE.url(), "outbox", "run", "--config", config);
                Connection slow = database.connect();
                Statement early = slow.createStatement()) {
            URI metrics =
                    URI.create(
                            connector
                                    .awaitMessage("Metrics at ")
                                    .substring("Metrics at ".length()));
            slow.setAutoCommit(false);
            early.execute(insert("('a', null, 'late', null)"));
            database.execute(
                    insert(
                            "('b', 'paid', 'Zürich', null), ('b', null, repeat('x', 2000000), null), ('b', null, 'lost', 'nowhere'), ('b', null, 'twice', '"
                                    + namespace
                                    + "/plain'), ('b', null, 'last', null)"));
            awaitWaiting(config, 0);
            slow.commit();
            awaitWaiting(config, 0);
            List<JsonNode> records = NODE.run("peek", stream).lines();
            assertThat(records)
                    .extracting(record -> record.path("value").asText())
                    .containsExactly("Zürich", "last", "late");
            assertThat(records.getFirst().path("headers").toString())
                    .contains("\"ce_type\":\"paid\"", "\"ce_id\":\"2\"", "ce_time");
            assertThat(
                            String.join(
                                    "|",
                                    database.query(
                                            "SELECT error FROM "
                                                    + table
                                                    + " WHERE published_at IS NULL ORDER BY id")))
                    .matches("RECORD_TOO_LARGE.*\\|.*nowhere.*\\|.*is no OutTable.*");
            database.execute(
                    "UPDATE " + table + " SET data = 'other', published_at = NULL WHERE id = 1");
            awaitWaiting(config, 0);
            assertThat(database.query("SELECT error FROM " + table + " WHERE id = 1").getFirst())
                    .contains("another record has this id");
            try (InputStream page = metrics.toURL().openStream()) {
                assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
                        .contains(
                                "outbox_published_total 3",
                                "rows_waiting 0",
                                "rows_refused 4",
                                "oldest_age_seconds 0");
            }
            connector.interrupt();
            assertThat(connector.exitCode()).isZero();
        }
    }

    @Test
    void aTableOfTheUsersOwnWithTextIdsAndWithoutAColumnForErrors() throws Exception {
        database.execute(
                "CREATE TABLE own (Uid varchar(40) PRIMARY KEY, payload "
                        + (database.isPostgres() ? "bytea" : "longblob")
                        + ", topic varchar(40))");
        database.execute("INSERT INTO own VALUES ('a', 'bad', 'nowhere'), ('b', 'good', 'texts')");
        NODE.run("stream", "create", namespace + "/texts", "--out-table", "text");
        String config =
                config("table: own\nbatch: 1\ncolumns: {id: uid, data: payload, stream: topic}");
        try (CliProcess _ =
                new CliProcess(NODE.url(), "outbox", "run", "--config", config, "-n", namespace)) {
            awaitWaiting(config, 1);
        }
        assertThat(NODE.run("peek", namespace + "/texts", "--values").out()).isEqualTo("good\n");
        assertThat(
                        NODE.run(
                                        "outbox",
                                        "run",
                                        "--config",
                                        config(
                                                "table: own\nstream: "
                                                        + stream
                                                        + "\ncolumns: {id: uid, data: payload}"))
                                .err())
                .contains("needs integer ids");
    }

    @Test
    void ofTwoRowsWithOneIdTheSecondStays() throws Exception {
        database.execute(
                "CREATE TABLE twins (tenant int, id bigint, data text, error text, published_at int NOT NULL DEFAULT 1, PRIMARY KEY (tenant, id))");
        database.execute(
                "INSERT INTO twins (tenant, id, data) VALUES (1, 1, 'same'), (2, 1, 'same')");
        String config = config("table: twins\nbatch: 1\nstream: " + stream);
        try (CliProcess _ = new CliProcess(NODE.url(), "outbox", "run", "--config", config)) {
            awaitWaiting(config, 0);
        }
        assertThat(NODE.run("peek", stream, "--values").out()).isEqualTo("same\n");
        assertThat(database.query("SELECT error FROM twins"))
                .singleElement()
                .asString()
                .startsWith("DUPLICATE_ID");
    }

    @Test
    void wrongSettingsAreRefusedAtTheStart() throws Exception {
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
            CliRun run = NODE.run("outbox", "run", "--config", config(settings));
            assertThat(run.err()).contains(message).doesNotContain("secret");
            assertThat(run.code()).isOne();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** More kills: {@code -Dhadron.outbox.kills=N}. */
    @Test
    void killsOfConnectorDatabaseAndBrokerLeaveEachRowOnceInTheOrderOfItsKey() throws Exception {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        database.execute("CREATE TABLE counters (name int PRIMARY KEY, total int)");
        database.execute(
                "INSERT INTO counters VALUES (0, 0), (1, 0), (2, 0), (3, 0), (4, 0), (5, 0)");
        String config = config("table: " + table + "\nstream: events\nbatch: 50");
        AtomicBoolean writing = new AtomicBoolean(true);

        List<CliProcess> connectors = new ArrayList<>();
        try (DemoNode node = DemoNode.start(folder.resolve("node"));
                ExecutorService writers = Executors.newCachedThreadPool()) {
            try {
                CliRun.at(node.url()).run("stream", "create", "events", "--out-table", "integer");
                for (int i = 0; i < 2; i++) {
                    connectors.add(new CliProcess(node.url(), "outbox", "run", "--config", config));
                    writers.execute(() -> write(writing));
                }
                for (int kill = 0; kill < KILLS; kill++) {
                    long goal = end(node) + 20 + random.nextInt(200);
                    await().atMost(SOON)
                            .pollInterval(Duration.ofMillis(10))
                            .until(() -> end(node) > goal);
                    switch (kill % 3) {
                        case 0 -> {
                            connectors.removeFirst().close();
                            connectors.add(
                                    new CliProcess(
                                            node.url(), "outbox", "run", "--config", config));
                        }
                        case 1 -> {
                            database.kill();
                            database.restart();
                        }
                        default -> {
                            node.kill();
                            node.restart();
                        }
                    }
                }
                writing.set(false);
                writers.shutdown();
                assertThat(writers.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
                awaitWaiting(config, 0);
                Map<String, List<String>> found =
                        CliRun.at(node.url())
                                .run("peek", "events", "--count", "10000000")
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
                connectors.forEach(CliProcess::close);
            }
        }
    }

    private static long end(DemoNode node) {
        return CliRun.at(node.url())
                .run("describe", "Stream/default/events")
                .json()
                .at("/status/partitions/0/committedEnd")
                .asLong();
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
                            "INSERT INTO "
                                    + table
                                    + " ("
                                    + key
                                    + ", data) SELECT name, total FROM counters WHERE name = "
                                    + name);
                    connection.commit();
                }
            } catch (SQLException away) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            }
        }
    }
}
