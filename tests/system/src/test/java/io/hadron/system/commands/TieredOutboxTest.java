package io.hadron.system.commands;

import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.fixtures.database.TableFixture;
import io.hadron.outbox.Dialect;
import io.hadron.server.fixture.InProcessNode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The outbox compares the rows of a restored table with records that are only in the tier. */
@Tag("campaign")
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TieredOutboxTest extends TableFixture {
    private static final String ROWS =
            "INSERT INTO outbox (id, data, created_at)"
                    + " VALUES (1, 'same', '2026-01-01'), (2, '%s', '2026-01-01')";

    @AutoClose private InProcessNode node;
    @AutoClose private CliProcess connector;

    TieredOutboxTest() {
        super("postgres", "tiered");
    }

    @Test
    void anOutageNeitherDeletesNorRefusesARow(@TempDir Path share) throws Exception {
        Path tier = Files.createDirectory(share.resolve("tier"));
        node = new InProcessNode("tier.url=" + tier, "storage.retentionInterval=100ms");
        node.apply(
                "Stream",
                "events",
                "type: OutTable, dedupe: {ids: integer}, retention: {local: {time: 1s}}");
        database.execute(Dialect.POSTGRES.script(table));
        sql(ROWS.formatted("first"));
        String settings = file("table: " + table + "\nstream: events\n");
        connector = new CliProcess(node.url(), "outbox", "run", "--config", settings);
        awaitRows("true", 0);
        until(() -> run("tier status events").json().at("/0/localBytes").asLong(-1) == 0);
        Path elsewhere = Files.move(tier, share.resolve("elsewhere"));

        sql(ROWS.formatted("other"));

        assertThat(connector.awaitMessage("did not arrive")).contains("waits for the tier");
        assertThat(count("error IS NULL")).isEqualTo(2);

        Files.move(elsewhere, tier);

        awaitRows("error IS NULL", 0);
        assertThat(count("id = 1")).isZero();
        assertThat(count("id = 2 AND error LIKE '%differs in the value%'")).isOne();
        assertThat(run("peek events --values").out()).isEqualTo("same\nfirst\n");
    }

    private CliRun run(String line) {
        return CliRun.at(node.url()).run(line.split(" "));
    }
}
