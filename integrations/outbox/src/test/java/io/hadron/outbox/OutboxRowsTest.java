package io.hadron.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Message;
import java.sql.Connection;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows that commit late, are refused, or share an id. */
@Tag("slow")
@Timeout(240)
@ParameterizedClass(name = "{0}")
@ValueSource(strings = {"postgres", "mariadb", "mysql"})
class OutboxRowsTest extends OutboxFixture {
    private static final String WAITING = "published_at IS NULL AND error IS NULL";

    OutboxRowsTest(String dialect) {
        super(dialect);
    }

    private String insert(String values) {
        return inDialect("INSERT INTO outbox (`key`, type, data, stream) VALUES " + values);
    }

    @Test
    void aRowThatCommitsLateIsPublishedAndARefusedOneStopsNothing() throws Exception {
        usualTable();
        applyStream("plain", "");
        connect("after: mark\nmetrics: {port: 0}");
        try (Connection slow = database.connect();
                Statement early = slow.createStatement()) {
            slow.setAutoCommit(false);
            early.execute(insert("('a', null, 'late', null)"));
            database.execute(
                    insert(
                            "('b', 'paid', 'Zürich', null), ('b', null, repeat('x', 2000000), null), ('b', null, 'lost', 'nowhere'), ('b', null, 'twice', '"
                                    + namespace
                                    + "/plain'), ('b', null, 'last', null)"));
            awaitRows(WAITING, 0);
            slow.commit();
            awaitRows(WAITING, 0);
            assertThat(values()).containsExactly("Zürich", "last", "late");
            Message first = records().getFirst();
            assertThat(first.type()).isEqualTo("paid");
            assertThat(first.id()).isEqualTo("2");
            assertThat(first.header("ce_time")).isNotNull();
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
            awaitRows(WAITING, 0);
            assertThat(database.query("SELECT error FROM " + table + " WHERE id = 1").getFirst())
                    .contains("another record has this id");
            assertThat(connector.metrics())
                    .contains(
                            "outbox_published_total 3",
                            "rows_waiting 0",
                            "rows_refused 4",
                            "oldest_age_seconds 0");
        }
    }

    @Test
    void ofTwoRowsWithOneIdTheSecondStays() throws Exception {
        database.execute(
                "CREATE TABLE twins (tenant int, id bigint, data text, error text, published_at int NOT NULL DEFAULT 1, PRIMARY KEY (tenant, id))");
        database.execute(
                "INSERT INTO twins (tenant, id, data) VALUES (1, 1, 'same'), (2, 1, 'same')");
        createStream("integer");
        table = "twins";
        connect("batch: 1");
        awaitRows("error IS NULL", 0);
        assertThat(values()).containsExactly("same");
        assertThat(database.query("SELECT error FROM twins"))
                .singleElement()
                .asString()
                .startsWith("DUPLICATE_ID");
    }
}
