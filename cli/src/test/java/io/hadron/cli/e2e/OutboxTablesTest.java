package io.hadron.cli.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.cli.CliRun;
import io.hadron.client.HadronClient;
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
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The connector with tables as applications have them in PostgreSQL, and with their changes. */
@Tag("slow")
@Timeout(240)
class OutboxTablesTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final TestNode NODE = TestNode.shared();
    private static TestDatabase database;

    private final String namespace = NODE.namespace();
    private final String table = namespace.replace('-', '_');
    private final String stream = namespace + "/events";
    private CliProcess connector;

    @TempDir private Path folder;

    @BeforeEach
    void startDatabase() throws Exception {
        if (database == null) {
            database = TestDatabase.start("postgres");
        }
    }

    @AfterEach
    void stopConnector() {
        if (connector != null) {
            connector.close();
        }
    }

    @AfterAll
    static void stopDatabase() throws Exception {
        if (database != null) {
            database.close();
            database = null;
        }
    }

    @Test
    void idsThatBeganAgainStayUntilTheyAreMovedAsTheGuideSays() throws Exception {
        usualTable();
        sql("INSERT INTO outbox (data) VALUES ('old'), ('same')");
        connect(database.url(), "batch: 1");
        awaitValues("old", "same");
        try (HadronClient client = HadronClient.connect(NODE.url())) {
            // Offset 0 holds the start of the term.
            assertThat(client.admin().trim(stream, 0, 2)).isEqualTo(2);
        }
        sql(
                "TRUNCATE outbox RESTART IDENTITY;"
                        + " INSERT INTO outbox (key, data) VALUES (null, 'new'), ('other', 'same')");
        awaitRows("error LIKE 'DUPLICATE_ID%'", 2);

        String guide = Files.readString(Path.of("../docs/guide/out-tables.md"));
        int begin = guide.indexOf("UPDATE outbox SET id");
        sql(guide.substring(begin, guide.indexOf("```", begin)));
        sql("INSERT INTO outbox (data) VALUES ('next')");
        awaitValues("same", "new", "same", "next");
        awaitRows("true", 0);
    }

    @Test
    void randomIdsFollowTheColumnOfTheOrder() throws Exception {
        NODE.run("stream", "create", stream, "--out-table", "text");
        sql("CREATE TABLE outbox (id uuid PRIMARY KEY, place int UNIQUE, data text)");
        sql("INSERT INTO outbox SELECT gen_random_uuid(), n, n FROM generate_series(30, 1, -1) n");
        connect(database.url(), "batch: 7\ncolumns: {order: place}");
        awaitValues(IntStream.rangeClosed(1, 30).mapToObj(String::valueOf).toArray(String[]::new));
    }

    @Test
    void aLargeObjectIsPublishedAndARowWithoutItsObjectStays() throws Exception {
        NODE.run("stream", "create", stream, "--out-table", "integer");
        sql("CREATE TABLE outbox (id bigint PRIMARY KEY, data oid, error text)");
        sql("INSERT INTO outbox VALUES (1, 4000000000), (2, lo_from_bytea(0, 'content'))");
        connect(database.url(), "");
        awaitValues("content");
        awaitRows("true", 1);
        awaitRows("id = 1 AND error IS NOT NULL", 1);
    }

    @Test
    void aMigrationAndOddRowsStopNothing() throws Exception {
        usualTable();
        sql("INSERT INTO outbox (data) VALUES ('1')");
        connect(database.url(), "");
        awaitValues("1");
        sql("ALTER TABLE outbox ALTER data TYPE jsonb USING data::jsonb");
        sql("INSERT INTO outbox (type, data, created_at) VALUES ('t', '2', '-infinity')");
        sql("INSERT INTO outbox (type, data) VALUES ('', '3'), ('t', '4')");
        awaitRows("error IS NULL", 0);
        List<String> stored = values();
        assertThat(stored).startsWith("1").endsWith("4");
        assertThat(stored.size() + count("true")).as("each row is stored or kept").isEqualTo(4);
    }

    @Test
    void rowsThatExceedTheHeapTogetherAreRefused() throws Exception {
        usualTable();
        sql("INSERT INTO outbox (data) SELECT repeat('x', 4000000) FROM generate_series(1, 40)");
        sql("INSERT INTO outbox (data) VALUES ('small')");
        connector =
                CliProcess.inScript(
                        "JDK_JAVA_OPTIONS=-Xmx128m exec \"$@\"",
                        NODE.url(),
                        command(database.url(), ""));
        awaitValues("small");
        awaitRows("error LIKE 'RECORD_TOO_LARGE%'", 40);
    }

    @Test
    void rowSecurityThatHidesRowsFromADeleteIsReported() throws Exception {
        usualTable();
        sql("INSERT INTO outbox (data) VALUES ('kept')");
        sql("ALTER TABLE outbox ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY");
        sql("CREATE POLICY reading ON outbox FOR SELECT USING (true)");
        connect(database.url(), "");
        assertThat(connector.exitCode()).isOne();
        assertThat(connector.messages()).containsIgnoringCase("security");
        assertThat(count("true")).isOne();
    }

    @Test
    void aSharedPoolKeepsTheSettingsOfTheApplication() throws Exception {
        usualTable();
        String pool = database.startPooler();
        await().atMost(SOON).ignoreExceptions().until(() -> !settings(pool).isEmpty());
        String before = settings(pool);
        sql("INSERT INTO outbox (data) VALUES ('pooled')");
        connect(pool, "");
        awaitValues("pooled");
        awaitRows("true", 0);
        assertThat(settings(pool)).contains("synchronous_commit=on").isEqualTo(before);
    }

    @Test
    void aServerThatSaysNothingIsReported() throws Exception {
        try (ServerSocket mute = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String url = "jdbc:postgresql://127.0.0.1:" + mute.getLocalPort() + "/shop";
            CliRun status = NODE.run("outbox", "status", "--config", config(url, ""));
            assertThat(status.code()).isNotZero();
            assertThat(status.err()).containsPattern("(?i)time(d )?out");
        }
    }

    private static String settings(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "shop", "secret");
                Statement statement = connection.createStatement();
                ResultSet result =
                        statement.executeQuery(
                                "SELECT string_agg(name || '=' || setting, ' ' ORDER BY name) FROM pg_settings")) {
            result.next();
            return result.getString(1);
        }
    }

    private void usualTable() throws SQLException {
        NODE.run("stream", "create", stream, "--out-table", "integer");
        sql(CliRun.offline().run("outbox", "sql", "--dialect", "postgres").out());
    }

    /** Runs statements about the table "outbox" on the table of this test. */
    private void sql(String statements) throws SQLException {
        database.execute(statements.replace("outbox", table));
    }

    private String config(String url, String settings) throws IOException {
        String login = "database: {url: '" + url + "', user: shop, password: secret}";
        List<String> lines = List.of(login, "table: " + table, "stream: " + stream, settings);
        return Files.write(folder.resolve("outbox.yaml"), lines).toString();
    }

    private String[] command(String url, String settings) throws IOException {
        return new String[] {"outbox", "run", "--config", config(url, settings)};
    }

    private void connect(String url, String settings) throws IOException {
        connector = new CliProcess(NODE.url(), command(url, settings));
    }

    private List<String> values() {
        return NODE.run("peek", stream, "--count", "100", "--values").out().lines().toList();
    }

    private void awaitValues(String... expected) {
        await().atMost(SOON).untilAsserted(() -> assertThat(values()).containsExactly(expected));
    }

    private int count(String condition) throws SQLException {
        return database.query("SELECT 1 FROM " + table + " WHERE " + condition).size();
    }

    private void awaitRows(String condition, int rows) {
        await().atMost(SOON).untilAsserted(() -> assertThat(count(condition)).isEqualTo(rows));
    }
}
