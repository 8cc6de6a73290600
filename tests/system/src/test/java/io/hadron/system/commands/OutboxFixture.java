package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.fixtures.database.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a table in a shared database, and a stream on the shared node. */
abstract class OutboxFixture {
    static final Duration SOON = Duration.ofSeconds(90);
    static final TestNode NODE = TestNode.shared();

    final String dialect;
    final String namespace = NODE.namespace();
    final String stream = namespace + "/events";
    String table = namespace.replace('-', '_');
    String user = "shop";
    String url;
    TestDatabase database;
    RunningConnector connector;

    @TempDir Path folder;

    OutboxFixture(String dialect) {
        this.dialect = dialect;
    }

    @BeforeEach
    void findDatabase() throws Exception {
        database = TestDatabase.shared(dialect);
        url = database.url();
    }

    @AfterEach
    void stopConnector() throws InterruptedException {
        if (connector != null) {
            connector.close();
        }
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(SOON).pollInterval(Duration.ofMillis(20)).untilAsserted(assertion);
    }

    void createStream(String ids) {
        assertThat(NODE.run("stream", "create", stream, "--out-table", ids).code()).isZero();
    }

    void usualTable() throws SQLException {
        createStream("integer");
        String script =
                CliRun.offline().run("outbox", "sql", "--dialect", dialect, "--table", table).out();
        database.execute(script);
    }

    /**
     * Runs statements about "outbox" on the table of this test. Backticks quote in all dialects.
     */
    void sql(String statements) throws SQLException {
        database.execute(inDialect(statements));
    }

    String inDialect(String statements) {
        String named = statements.replace("outbox", table);
        return database.isPostgres() ? named.replace('`', '"') : named;
    }

    /** Writes a file with the login and these settings, and returns its path. */
    String file(String settings) throws IOException {
        String login = "database: {url: '" + url + "', user: " + user + ", password: secret}\n";
        return Files.writeString(Files.createTempFile(folder, "outbox", ".yaml"), login + settings)
                .toString();
    }

    String usual() {
        return "table: '" + table + "'\nstream: " + stream + "\n";
    }

    /** Starts a connector for the table and the stream, in place of the one before. */
    void connect(String settings) throws Exception {
        stopConnector();
        connector = new RunningConnector(NODE.url(), namespace, file(usual() + settings));
    }

    List<JsonNode> records() {
        return NODE.run("peek", stream, "--count", "100").lines();
    }

    List<String> values() {
        return NODE.run("peek", stream, "--count", "100", "--values").out().lines().toList();
    }

    /** Returns a header of all records; empty where a record lacks it. */
    List<String> headers(String name) {
        return records().stream()
                .map(record -> record.path("headers").path(name).asText())
                .toList();
    }

    int count(String condition) throws SQLException {
        return database.query(inDialect("SELECT 1 FROM outbox WHERE " + condition)).size();
    }

    void awaitRows(String condition, int rows) {
        eventually(() ->
                assertThat(count(condition))
                        .as(
                                "rows with %s after: %s",
                                condition, connector == null ? "" : connector.messages())
                        .isEqualTo(rows));
    }

    /** Waits until the table is empty, and compares the stream. */
    void awaitValues(String... expected) {
        awaitRows("true", 0);
        assertThat(values()).containsExactly(expected);
    }
}
