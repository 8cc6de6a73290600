package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The commands of the connector with little memory, and with a PostgreSQL that misbehaves. */
@Tag("slow")
@Timeout(240)
class OutboxCommandTest extends OutboxCommandFixture {
    OutboxCommandTest() {
        super("postgres");
    }

    @Test
    void rowsThatExceedTheHeapTogetherAreRefused() throws Exception {
        usualTable();
        sql("INSERT INTO outbox (data) SELECT repeat('x', 4000000) FROM generate_series(1, 40)");
        sql("INSERT INTO outbox (data) VALUES ('small')");
        try (CliProcess small =
                CliProcess.inScript(
                        "JDK_JAVA_OPTIONS=-Xmx128m exec \"$@\"",
                        NODE.url(),
                        "outbox",
                        "run",
                        "--config",
                        file(usual()))) {
            awaitRows("error IS NULL", 0);
            small.interrupt();
            assertThat(small.exitCode()).isZero();
        }
        assertThat(NODE.run("peek", stream, "--values").out()).isEqualTo("small\n");
        assertThat(count("error LIKE 'RECORD_TOO_LARGE%'")).isEqualTo(40);
    }

    @Test
    void rowSecurityThatHidesRowsFromADeleteIsReported() throws Exception {
        usualTable();
        sql("INSERT INTO outbox (data) VALUES ('kept')");
        sql("ALTER TABLE outbox ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY");
        sql("CREATE POLICY reading ON outbox FOR SELECT USING (true)");
        sql("CREATE POLICY deleting ON outbox FOR DELETE USING (data <> 'kept')");
        CliRun run = NODE.run("outbox", "run", "--config", file(usual()));
        assertThat(run.code()).isOne();
        assertThat(run.err()).contains("Row security is active", "neither deletes nor marks row 1");
        assertThat(count("true")).isOne();
    }

    @Test
    void aServerThatSaysNothingIsReported() throws Exception {
        try (ServerSocket mute = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            url = "jdbc:postgresql://127.0.0.1:" + mute.getLocalPort() + "/shop";
            CliRun status = NODE.run("outbox", "status", "--config", file(usual()));
            assertThat(status.code()).isNotZero();
            assertThat(status.err()).containsPattern("(?i)time(d )?out");
        }
    }
}
