package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.fixtures.node.RealNode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node among the programs that collect its log and send it signals. */
@Tag("slow")
@Timeout(300)
class SurroundingsTest {
    @TempDir private Path folder;

    @Test
    void servesAndStopsWhileNobodyReadsItsLog() throws Exception {
        // The shell fills a pipe without a reader, and makes it the node's standard error.
        String script =
                "mkfifo \"$0\" && exec 7<> \"$0\" && { dd if=/dev/zero of=\"$0\" bs=4096 count=1000"
                        + " oflag=nonblock 2> /dev/null; exec \"$@\" 2>&7; }";
        try (RealNode node = new RealNode(folder.resolve("node"))) {
            node.under("sh", "-c", script, folder.resolve("log").toString()).start();
            assertServes(node);
            assertThat(node.metric("hadron_log_dropped_lines_total")).isZero();
            assertThat(node.stop()).isZero();
        }
    }

    @Test
    void aHangupStopsOnlyANodeInATerminal() throws Exception {
        try (RealNode node = new RealNode(folder.resolve("node"))) {
            // The node needs no directory for temporary files.
            node.jvm("-Djava.io.tmpdir=" + folder.resolve("missing"));
            // A build that runs under nohup would pass on that the signal is ignored.
            node.under("env", "--default-signal=HUP").start().signal("HUP");
            awaitLog(node, "SIGHUP is ignored");
            node.signal("USR1");
            awaitLog(node, "SIGUSR1 is ignored");
            assertServes(node);
            node.kill();

            node.jvm("-Dhadron.terminals=012").start().signal("HUP");
            assertThat(node.awaitExit()).isZero();
            awaitLog(node, "SIGHUP: the terminal has closed");
        }
    }

    private static void awaitLog(RealNode node, String text) {
        await(text).atMost(Duration.ofMinutes(1)).until(() -> node.log().contains(text));
    }

    private static void assertServes(RealNode node) {
        try (HadronClient client = HadronClient.connect(node.url())) {
            Streams.apply(client, "{kind: Stream, metadata: {name: live}}");
            Streams.publish(client, "live", 10, i -> Event.record("k", "v-" + i));
            assertThat(Streams.everything(client, "live")).hasSize(10);
        }
    }
}
