package io.hadron.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.ddl.SourceFile;
import io.hadron.proto.batch.RecordHeader;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The decisions of the connector that need no database. */
class OutboxRulesTest {
    @Test
    void aRecordWithAnotherAttributeProvesNothing() {
        Event event = Event.ofType("paid", "1").id("1").source("/shop");
        List<RecordHeader> stored = event.publishedHeaders(() -> "", "");
        assertThat(Proof.difference(event, null, event.value(), stored)).isNull();
        assertThat(Proof.difference(event.subject("x"), null, event.value(), stored))
                .isEqualTo("ce_subject");
    }

    @Test
    void aRecordOfAnOlderConnectorNeedsNoTime() {
        Event old = Event.record("key", "1").id(1);
        Event today = old.header(RowFormat.CREATED_HEADER, "today");
        assertThat(Proof.difference(today, old.key(), old.value(), old.headers())).isNull();
        Event later = old.header(RowFormat.CREATED_HEADER, "later");
        assertThat(Proof.difference(later, old.key(), old.value(), today.headers()))
                .isEqualTo(RowFormat.CREATED_HEADER);
    }

    @Test
    void aBooleanMayHaveCapitals() {
        String text = "database: {url: 'jdbc:postgresql:shop'}\nstream: a\nlargeObjects: True";
        assertThat(OutboxConfig.parse(new SourceFile("a.yaml", text), Map.of()).largeObjects())
                .isTrue();
    }

    @Test
    void aLimitOfConnectionsIsNotPermanent() {
        assertThat(SqlFailure.of(new SQLException("", "42000", 1226))).isEqualTo(SqlFailure.LIMIT);
        assertThat(SqlFailure.of(new SQLException("", "42000", 1142)))
                .isEqualTo(SqlFailure.SETTINGS);
        assertThat(SqlFailure.of(new SQLException("", "HY000", 3118))).isEqualTo(SqlFailure.LOGIN);
    }

    @Test
    void aQueryIsBoundedInBytes() {
        ReadWindow window = new ReadWindow(1_000, 1 << 30);
        for (long bytes : new long[] {0, 20_000, 4_000_000}) {
            window.fit(bytes);
            assertThat(window.rowBytes()).isGreaterThanOrEqualTo(bytes);
            assertThat(window.rows() * window.rowBytes()).isLessThanOrEqualTo(16 << 20);
        }
    }

    @Test
    void timesAreReadInTheirUnitAndZone() {
        Instant time = Instant.parse("2026-01-31T08:00:00Z");
        RowTime times =
                new RowTime(
                        new Column("at", Column.Kind.TEXT, 0, Set.of()),
                        ZoneId.of("Asia/Tokyo"),
                        new DatabaseZone("UTC", ZoneOffset.UTC));
        for (String text :
                List.of(
                        "1769846400",
                        "1769846400000",
                        "2026-01-31 17:00:00",
                        "2026-01-31 09:00:00+01")) {
            assertThat(times.parse(text)).as(text).isEqualTo(time);
        }
        assertThat(times.parse("-infinity")).isNull();
    }

    @Test
    void theScriptHasATriggerOnRequestAndTakesAnyName() {
        assertThat(Dialect.POSTGRES.script("Order"))
                .contains("CREATE TABLE \"order\"")
                .doesNotContain("TRIGGER");
        assertThat(Dialect.POSTGRES.script("x".repeat(70), true))
                .contains("pg_notify(''" + "x".repeat(63) + "''");
    }
}
