package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Transaction;
import io.hadron.client.TransactionOutcome;
import io.hadron.client.admin.NodeMode;
import io.hadron.client.admin.ObjectRef;
import io.hadron.fixtures.node.RealNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("slow")
class TransactionRestartTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir Path folder;

    /** The rolled-back records fill more than one page of dropped offsets. */
    @Test
    void outcomesSurviveAKillAStopAndTheMoveToAnotherNode() throws Exception {
        try (RealCluster cluster = RealCluster.start(folder, 1);
                HadronClient client = cluster.connect()) {
            RealNode first = cluster.node(1);
            Streams.apply(client, "{kind: Stream, metadata: {name: orders}}");
            Transaction dropped = client.begin();
            IntStream.range(0, 40_000)
                    .forEach(_ -> dropped.publish("orders", Event.record("", "dropped")));
            dropped.publish("orders", Event.record("", "dropped")).offset();
            dropped.rollback();
            Transaction open = client.begin();
            open.publish("orders", Event.record("", "open")).offset();
            String committed =
                    client.inTransaction(tx -> tx.publish("orders", Event.record("", "kept"))).id();
            await().atMost(SOON).until(() -> first.metric("hadron_transactions_open") == 1);
            assertThat(first.metric("hadron_transactions_committed_total")).isEqualTo(1);
            assertThat(first.metric("hadron_transactions_rolled_back_total")).isEqualTo(1);

            first.kill();
            first.start();
            check(client, committed, open.id());
            assertThat(first.stop()).isZero();
            first.start();
            check(client, committed, open.id());

            cluster.addInProcess();
            await().atMost(SOON)
                    .until(() ->
                            client.admin()
                                    .describe(new ObjectRef("Stream", "_hadron", "transactions"))
                                    .toString()
                                    .contains("replicas: 2"));
            client.admin().nodeMode("1", NodeMode.DRAINING);
            cluster.await(
                    "node 1 leads nothing", status -> RealCluster.find(status, 1).leaders() == 0);
            check(client, committed, open.id());

            try (HadronClient second = HadronClient.connect(cluster.node(2).url())) {
                // The removal is refused until the stream "orders" has moved.
                await().atMost(SOON)
                        .ignoreExceptionsInstanceOf(HadronException.class)
                        .until(() -> second.admin().removeNode("1", false).isEmpty());
                first.kill();
                check(second, committed, open.id());
            }
        }
    }

    private static void check(HadronClient client, String committed, String open) {
        assertThat(Streams.everything(client, "orders"))
                .extracting(Message::valueText)
                .containsExactly("kept");
        assertThat(client.outcomeOf(committed)).isEqualTo(TransactionOutcome.COMMITTED);
        assertThat(client.outcomeOf(open)).isEqualTo(TransactionOutcome.ROLLED_BACK);
    }
}
