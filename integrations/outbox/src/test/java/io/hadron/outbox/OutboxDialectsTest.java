package io.hadron.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.hadron.client.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Names, types, zones, limits and migrations, which differ from database to database. */
@Tag("slow")
@Timeout(240)
@ParameterizedClass(name = "{0}")
@ValueSource(strings = {"postgres", "mariadb", "mysql"})
class OutboxDialectsTest extends OutboxFixture {
    OutboxDialectsTest(String dialect) {
        super(dialect);
    }

    @Test
    void preferredTlsWorksWithAndWithoutTlsOnTheServer() throws Exception {
        url += database.isPostgres() ? "?sslmode=prefer" : "?sslMode=PREFERRED";
        usualTable();
        sql("INSERT INTO outbox (data) VALUES ('a')");
        connect("");
        awaitValues("a");
    }

    @Test
    void idsThatBeganAgainStayUntilTheyAreMovedAsTheGuideSays() throws Exception {
        usualTable();
        String insert = "INSERT INTO outbox (`key`, data, created_at) VALUES ";
        sql(
                insert
                        + "('a', 'old', '2026-01-01'), ('a', 'key', '2026-01-01'), ('a', 'time', '2026-01-01')");
        connect("batch: 1");
        awaitValues("old", "key", "time");

        // Offset 0 holds the start of the term.
        assertThat(NODE.admin().trim(stream, 0, 2)).isEqualTo(2);

        sql("TRUNCATE outbox" + (database.isPostgres() ? " RESTART IDENTITY" : ""));
        sql(
                insert
                        + "('a', 'new', '2026-01-01'), ('b', 'key', '2026-01-01'), ('a', 'time', '2026-01-02')");
        awaitRows("error LIKE 'DUPLICATE_ID%'", 3);

        stopConnector();
        String guide = Files.readString(Path.of("../../docs/guide/out-tables.md"));
        List<String> advice =
                guide.substring(guide.indexOf("UPDATE outbox SET id")).lines().toList();
        sql(advice.getFirst());
        sql(advice.get(database.isPostgres() ? 1 : 2));
        sql("INSERT INTO outbox (data) VALUES ('next')");
        connect("");
        awaitValues("key", "time", "new", "key", "time", "next");
    }

    @Test
    void namesMayNeedQuotesAndBeLong() throws Exception {
        table = "`Order Events? ü" + "x".repeat(48) + "`";
        usualTable();
        String data = "Pay-load?" + "y".repeat(55);
        sql("ALTER TABLE outbox RENAME COLUMN data TO `" + data + "`");
        sql("ALTER TABLE outbox RENAME COLUMN id TO `order`");
        sql("INSERT INTO outbox (type, `" + data + "`) VALUES ('paid', 'quoted')");
        connect("columns: {id: order, data: '" + data + "'}");
        awaitValues("quoted");
    }

    @Test
    void timesWithoutAZoneAreInTheZoneOfTheDatabaseOrOfTheSettings() throws Exception {
        createStream("integer");
        sql(
                "CREATE TABLE outbox (id int PRIMARY KEY, type text, data text, words text, millis bigint, "
                        + (database.isPostgres()
                                ? "wall timestamp, point timestamptz)"
                                : "wall datetime(3), point timestamp(3) NULL)"));
        String point =
                (database.isPostgres() ? "to_timestamp" : "from_unixtime") + "(1769846400.5)";
        String times = "'2026-01-31 16:00:00.5', 1769846400500, '2026-01-31 16:00:00.5', " + point;
        String tokyo = "\ntimeZone: Asia/Tokyo";
        int id = 0;
        for (String column : List.of("words", "millis", "wall", "point" + tokyo, "wall" + tokyo)) {
            stopConnector();
            sql("INSERT INTO outbox VALUES (" + ++id + ", 'paid', '', " + times + ")");
            connect("columns:\n  created: " + column);
            awaitRows("true", 0);
        }
        String time = "2026-01-31T08:00:00.500Z";
        assertThat(headers("ce_time"))
                .containsExactly(time, time, time, time, "2026-01-31T07:00:00.500Z");
    }

    @Test
    void noAttributeIsDroppedWhateverItsType() throws Exception {
        createStream("text");
        String uuid = "123e4567-e89b-42d3-a456-426614174000";
        String id = dialect.equals("mysql") ? "char(36)" : "uuid";
        sql(
                "CREATE TABLE outbox (id "
                        + id
                        + " PRIMARY KEY, `key` "
                        + id
                        + ", subject bigint, data json, created_at text)");
        sql(
                "INSERT INTO outbox VALUES ('"
                        + uuid
                        + "', '"
                        + uuid
                        + "', 7, '[\"ü😀\"]', 'at noon')");
        connect("");
        awaitValues("[\"ü😀\"]");
        Message record = records().getFirst();
        assertThat(record.keyText()).isEqualTo(uuid);
        assertThat(record.headers()).anyMatch(header -> uuid.equals(record.header(header.key())));
        assertThat(record.subject()).isEqualTo("7");
        assertThat(record.header("outbox-created")).isEqualTo("at noon");
    }

    @Test
    void aBinarySubjectIsNeverGarbled() throws Exception {
        usualTable();
        boolean postgres = database.isPostgres();
        sql("ALTER TABLE outbox ADD subject " + (postgres ? "bytea" : "varbinary(16)"));
        sql(
                "INSERT INTO outbox (type, subject) VALUES ('paid', "
                        + (postgres ? "'\\xff')" : "x'ff')"));
        connect("");
        awaitRows("error IS NULL", 0);
        assertThat(headers("ce_subject")).isEqualTo(postgres ? List.of("\\xff") : List.of());
        assertThat(count("error = 'its subject is no UTF-8 text'")).isEqualTo(postgres ? 0 : 1);
    }

    @Test
    void oneConnectionIsAwaitedAndAlsoServesTheMetrics() throws Exception {
        usualTable();
        user = "user_of_" + table;
        database.createLimitedUser(user, table);
        sql("INSERT INTO outbox (data) VALUES ('patient')");
        try (Connection _ = database.connect(user)) {
            connect("metrics: {port: 0}");
            connector.awaitMessage("connections");
        }
        awaitValues("patient");
        eventually(
                () -> assertThat(connector.metrics()).contains("database_up 1", "rows_waiting 0"));
    }

    @Test
    void aDroppedColumnStopsNothingAndARenamedOneKeepsTheRows() throws Exception {
        usualTable();
        connect("");
        connector.awaitMessage("Publishing the rows");
        sql("ALTER TABLE outbox DROP COLUMN stream");
        sql("INSERT INTO outbox (`key`, data) VALUES ('a', 'first')");
        awaitValues("first");
        sql("ALTER TABLE outbox RENAME COLUMN `key` TO customer");
        sql("INSERT INTO outbox (customer, data) VALUES ('b', 'second')");
        connector.awaitMessage("may now be customer");
        connect("columns: {key: customer}");
        awaitRows("true", 0);
        assertThat(records()).extracting(Message::keyText).containsExactly("a", "b");
    }

    @Test
    void aMigrationBetweenTheChecksAndTheFirstReadStopsNothing() throws Exception {
        usualTable();
        sql("INSERT INTO outbox (data) VALUES ('first')");
        connector =
                new RunningConnector(
                        client(),
                        namespace,
                        file(usual()),
                        message -> {
                            if (message.contains("stream=stream")) {
                                assertDoesNotThrow(
                                        () -> sql("ALTER TABLE outbox DROP COLUMN stream"));
                            }
                        });
        awaitValues("first");
        assertThat(connector.messages()).contains("stream=stream", "again");
    }

    @Test
    void aCascadeDeletesNoUnpublishedRow() throws Exception {
        usualTable();
        sql("ALTER TABLE outbox ADD cause bigint");
        sql("ALTER TABLE outbox ADD FOREIGN KEY (cause) REFERENCES outbox (id) ON DELETE CASCADE");
        sql("INSERT INTO outbox (data, cause) VALUES ('cause', null), ('effect', 1)");
        user = "user_of_" + table;
        database.createLimitedUser(user, table);
        connect("batch: 1");
        connector.awaitMessage("or set after: mark");
        connect("batch: 1\nafter: mark");
        awaitRows("published_at IS NULL", 0);
        assertThat(values()).containsExactly("cause", "effect");
    }
}
