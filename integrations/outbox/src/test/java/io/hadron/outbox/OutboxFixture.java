package io.hadron.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.fixtures.database.TableFixture;
import io.hadron.testkit.LocalHadron;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;

/** Runs a connector between a real database and a secured broker in this process. */
abstract class OutboxFixture extends TableFixture {
    static final LocalHadron NODE = LocalHadron.startSecured();
    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    RunningConnector connector;

    OutboxFixture(String dialect) {
        super(dialect, "test-" + NAMESPACES.incrementAndGet());
        NODE.applyYaml("{kind: Namespace, metadata: {name: " + namespace + "}}");
        allow("publish: ['*'], consume: ['*']");
    }

    /** Sets the rights of the connector in its namespace. */
    final void allow(String rights) {
        NODE.applyYaml(
                "{kind: Role, metadata: {name: %s}, spec: {allow: [{namespace: %s, %s}]}}"
                        .formatted(namespace, namespace, rights));
    }

    ClientBuilder client() {
        return HadronClient.builder(NODE.url()).token(NODE.token(namespace));
    }

    @AfterEach
    void stopConnector() throws InterruptedException {
        if (connector != null) {
            connector.close();
        }
    }

    void createStream(String ids) {
        applyStream("events", "type: OutTable, dedupe: {ids: " + ids + "}");
    }

    void applyStream(String name, String spec) {
        NODE.applyYaml(
                "{kind: Stream, metadata: {namespace: %s, name: %s}, spec: {%s}}"
                        .formatted(namespace, name, spec));
    }

    void usualTable() throws SQLException {
        createStream("integer");
        database.execute(
                (database.isPostgres() ? Dialect.POSTGRES : Dialect.MARIADB).script(table, false));
    }

    /** Starts a connector for the table and the stream, in place of the one before. */
    void connect(String settings) throws Exception {
        stopConnector();
        connector = new RunningConnector(client(), namespace, file(usual() + settings));
    }

    List<Message> records() {
        return NODE.outputs(stream);
    }

    List<String> values() {
        return records().stream().map(Message::valueText).toList();
    }

    /** Returns a header of all records; empty where a record lacks it. */
    List<String> headers(String name) {
        return records().stream().map(record -> Objects.toString(record.header(name), "")).toList();
    }

    @Override
    protected String messages() {
        return connector == null ? "" : connector.messages();
    }

    /** Waits until the table is empty, and compares the stream. */
    void awaitValues(String... expected) {
        awaitRows("true", 0);
        assertThat(values()).containsExactly(expected);
    }
}
