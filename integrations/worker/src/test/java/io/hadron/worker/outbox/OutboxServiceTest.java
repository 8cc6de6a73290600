package io.hadron.worker.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Message;
import io.hadron.fixtures.database.TestDatabase;
import io.hadron.operations.work.Report;
import io.hadron.outbox.Dialect;
import io.hadron.plugin.Unusable;
import io.hadron.worker.OneConnector;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import io.hadron.worker.Worker;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutboxServiceTest {
    @Test
    @Tag("slow")
    void rowsOfPostgresArriveOnceThroughAPauseAndAChangeOfWorker() throws Exception {
        TestDatabase database = TestDatabase.shared("postgres");
        try (TestCluster cluster = TestCluster.start()) {
            Tenant tenant = cluster.namespace();
            OneConnector connector = new OneConnector(tenant);
            connector.apply("Stream", "orders", "type: OutTable, dedupe: {ids: integer}");
            connector.apply("Stream", "other", "type: OutTable, dedupe: {ids: integer}");
            connector.apply(
                    "Account",
                    "db",
                    "endpoint: '"
                            + database.url()
                            + "', config: {user: shop}, secrets: {password: db}");
            connector.apply(
                    "source: outbox, account: db, output: orders, rate: 100, config: {table: events, batch: 2, poll: 10ms, largeObjects: false, cloudEvents: {type: paid}}");
            Worker first = tenant.worker("w1", 1);
            connector.awaitError(first, Report.Health.PARKED, "The secret db is missing");
            Files.writeString(tenant.secrets().resolve("db"), "secret\n");
            connector.awaitError(first, Report.Health.PARKED, "hadron outbox sql");

            database.execute(Dialect.POSTGRES.script("events", false));
            database.execute(
                    "INSERT INTO events (data, stream) VALUES ('a', NULL), ('foreign', 'other'), ('b', 'orders')");
            connector.awaitWork(
                    first, work -> work.records() == 2 && work.health() == Report.Health.RUNNING);
            connector.pause();
            connector.awaitWork(first, work -> work.note().isEmpty());
            database.execute("INSERT INTO events (data) VALUES ('c')");
            first.close();
            assertThat(tenant.values("orders")).containsExactly("a", "b");

            connector.resume();
            connector.awaitWork(tenant.worker("w2", 1), work -> work.records() == 1);
            assertThat(tenant.values("orders")).containsExactly("a", "b", "c");
            assertThat(tenant.records("orders")).extracting(Message::type).containsOnly("paid");
            assertThat(database.query("SELECT error FROM events WHERE data = 'foreign'"))
                    .singleElement()
                    .asString()
                    .contains("not the output");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://db.test/shop?socketFactory=a.B",
                "jdbc:mariadb://db.test/shop?ssl=true&allowLocalInfile=true",
                "jdbc:mariadb://address=(localSocket=x)/shop",
                "jdbc:postgresql://db.test/shop?password=x",
                "jdbc:h2:mem:"
            })
    void optionsThatLoadClassesOrUseFilesAreRefused(String url) {
        assertThatThrownBy(() -> OutboxSettings.checked(url)).isInstanceOf(Unusable.class);
    }

    @Test
    void theSecretCaNamesNoFile() {
        String pem = "-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n";
        assertThat(OutboxSettings.certificates("# Shop\n" + pem)).isEqualTo(pem);
        assertThatThrownBy(() -> OutboxSettings.certificates("ca.pem"))
                .isInstanceOf(Unusable.class);
    }

    @Test
    @Tag("slow")
    void aRowThatIsReadAgainKeepsItsWorkId() throws Exception {
        TestDatabase database = TestDatabase.shared("postgres");
        database.execute(Dialect.POSTGRES.script("repeated", false));
        database.execute("INSERT INTO repeated (data) VALUES ('a'), ('a')");
        database.execute("CREATE TABLE saved AS SELECT * FROM repeated");
        try (TestCluster cluster = TestCluster.start()) {
            Tenant tenant = cluster.namespace();
            OneConnector connector = new OneConnector(tenant);
            Files.writeString(tenant.secrets().resolve("db"), "secret");
            connector.apply(
                    "Account",
                    "db",
                    "endpoint: '"
                            + database.url()
                            + "', config: {user: shop}, secrets: {password: db}");
            // The second read of a stream meets duplicates, which must be deleted too.
            for (String output : List.of("before", "before", "after")) {
                connector.apply("Stream", output, "type: OutTable, dedupe: {ids: integer}");
                connector.apply(
                        "source: outbox, account: db, output: "
                                + output
                                + ", config: {table: repeated, poll: 10ms, cloudEvents: {type: paid}}");
                try (Worker _ = tenant.worker("w1", 1)) {
                    Awaitility.await()
                            .atMost(Duration.ofMinutes(1))
                            .until(() -> database.query("SELECT id FROM repeated").isEmpty());
                }
                database.execute(
                        "INSERT INTO repeated OVERRIDING SYSTEM VALUE SELECT * FROM saved");
            }
            assertThat(tenant.records("after"))
                    .map(Message::workId)
                    .hasSize(2)
                    .doesNotHaveDuplicates()
                    .isEqualTo(tenant.records("before").stream().map(Message::workId).toList());
        }
    }
}
