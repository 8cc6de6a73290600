package io.hadron.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.StartAt;
import io.hadron.client.Transaction;
import io.hadron.client.admin.ObjectRef;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The connector with tables as applications have them in PostgreSQL, and with their changes. */
@Tag("slow")
@Timeout(240)
class OutboxTablesTest extends OutboxFixture {
    OutboxTablesTest() {
        super("postgres");
    }

    @Test
    void randomIdsFollowTheColumnOfTheOrder() throws Exception {
        createStream("text");
        sql("CREATE TABLE outbox (id uuid PRIMARY KEY, place int UNIQUE, data text)");
        sql("INSERT INTO outbox SELECT gen_random_uuid(), n, n FROM generate_series(30, 1, -1) n");
        connect("batch: 7\ncolumns: {order: place}");
        awaitValues(IntStream.rangeClosed(1, 30).mapToObj(String::valueOf).toArray(String[]::new));
    }

    @Test
    void aLargeObjectIsPublishedAndARowWithoutItsObjectStays() throws Exception {
        createStream("integer");
        sql("CREATE TABLE outbox (id bigint PRIMARY KEY, data oid, error text)");
        sql("INSERT INTO outbox VALUES (1, 4000000000), (2, lo_from_bytea(0, 'content'))");
        connect("");
        awaitRows("true", 1);
        assertThat(values()).containsExactly("content");
        awaitRows("id = 1 AND error IS NOT NULL", 1);
    }

    @Test
    void aMigrationAndOddRowsStopNothing() throws Exception {
        usualTable();
        sql("INSERT INTO outbox (data) VALUES ('1')");
        connect("");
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
    void rowSecurityWithoutAPolicyIsRefusedUntilTheAdviceIsFollowed() throws Exception {
        usualTable();
        sql("INSERT INTO outbox (data) VALUES ('hidden')");
        sql("ALTER TABLE outbox ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY");
        sql("CREATE POLICY of_another ON outbox TO admin USING (true)");
        connect("");
        String advice = connector.awaitMessage("Ended: row security").split("; ")[1];
        sql(advice.replaceFirst("<.*>", user));
        connect("");
        awaitValues("hidden");
        assertThat(connector.messages()).doesNotContain("security");

        sql("DROP POLICY hadron ON outbox");
        connector.awaitMessage("row security lets this user read and delete no row");
    }

    @Test
    void aMarkWithADefaultIsReported() throws Exception {
        usualTable();
        sql("ALTER TABLE outbox ALTER published_at SET DEFAULT now()");
        connect("after: mark");
        connector.awaitMessage("published_at (columns.published) has a default");
    }

    @Test
    void anEmptyIdAndOddNamesOfStreamsStopNothing() throws Exception {
        createStream("text");
        sql("CREATE TABLE outbox (id text PRIMARY KEY, data text, stream text, error text)");
        sql(
                "INSERT INTO outbox VALUES ('', '', null), ('a', '', '/'), ('b', '', 'a/b/c'),"
                        + " ('c', '', ' '), ('d', '', repeat('x', 5000)), ('e', 'last', null)");
        connect("cloudEvents: {type: paid}");
        awaitRows("error IS NULL", 0);
        assertThat(count("true")).isEqualTo(5);
        assertThat(values()).containsExactly("last");
    }

    @Test
    void aReplacedStreamIsCheckedLikeTheFirst() throws Exception {
        usualTable();
        sql("INSERT INTO outbox (data) VALUES ('first')");
        connect("");
        awaitValues("first");
        deleteStream();
        applyStream("events", "");
        sql("INSERT INTO outbox (data) VALUES ('second')");
        connector.awaitMessage("is no OutTable stream");
        assertThat(values()).isEmpty();
        deleteStream();
        createStream("integer");
        awaitValues("second");
    }

    @Test
    void aBatchThatWaitsIsReportedAndOutlivesItsStream() throws Exception {
        usualTable();
        try (HadronClient client = NODE.connectAs("admin")) {
            Transaction open = client.begin();
            open.publish(stream, Event.record("key", "other").id(2));
            eventually(() ->
                    assertThat(
                                    client.admin()
                                            .offsets(stream, StartAt.first())
                                            .getFirst()
                                            .committedEnd())
                            .isGreaterThan(1));
            sql("INSERT INTO outbox (data) VALUES ('first'), ('held')");
            user = "user_of_" + table;
            database.createLimitedUser(user, table);
            connect("metrics: {port: 0}");
            connector.awaitMessage("is part of transaction");
            eventually(() -> assertThat(connector.metrics()).contains("rows_waiting 2"));
            deleteStream();
            createStream("integer");
            awaitRows("true", 0);
            // The publisher may bring the held record to the new stream before the batch is
            // repeated.
            assertThat(values()).containsExactlyInAnyOrder("first", "held");
        }
    }

    private void deleteStream() {
        NODE.admin().delete(List.of(new ObjectRef("Stream", namespace, "events")), true, false);
    }

    @Test
    void aLargeRowIsPublishedAfterTheLimitWasRaised() throws Exception {
        String spec = "type: OutTable, dedupe: {ids: integer}, maxRecordSize: ";
        usualTable();
        applyStream("events", spec + "1KiB");
        sql("INSERT INTO outbox (data) VALUES ('small'), (repeat('x', 2000))");
        connect("");
        awaitRows("error LIKE 'RECORD_TOO_LARGE%'", 1);
        applyStream("events", spec + "4KiB");
        // The publisher may hear of the new limit a moment later.
        eventually(() -> {
            sql("UPDATE outbox SET error = NULL WHERE error IS NOT NULL");
            assertThat(count("true")).isZero();
        });
        awaitValues("small", "x".repeat(2000));
    }

    @Test
    void aSharedPoolKeepsTheSettingsOfTheApplication() throws Exception {
        usualTable();
        String pool = database.startPooler();
        await().atMost(SOON).ignoreExceptions().until(() -> !settings(pool).isEmpty());
        String before = settings(pool);
        sql("INSERT INTO outbox (data) VALUES ('pooled')");
        url = pool;
        connect("");
        awaitValues("pooled");
        assertThat(settings(pool)).contains("synchronous_commit=on").isEqualTo(before);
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
}
