package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.cli.session.ExitCode;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Transaction;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("e2e")
class TransactionsTest {
    private static final TestNode NODE = TestNode.shared();

    private final String stream = NODE.namespaceWithOrders() + "/orders";

    @Test
    void anAtomicPubShowsAllRecordsOrNone() {
        CliRun bad =
                NODE.runWith(
                        "{\"value\":\"good\"}\nnot JSON\n", "pub", stream, "--ndjson", "--atomic");
        assertThat(bad.code()).isNotZero();
        assertThat(bad.err()).contains("nothing was published", "line 2");
        assertThat(bad.out()).isEmpty();
        List<JsonNode> receipts = NODE.run("pub", stream, "a", "b", "--atomic").lines();
        assertThat(NODE.run("peek", stream).lines())
                .extracting(record -> record.path("value").asText())
                .containsExactly("a", "b");
        String id = receipts.getLast().path("transaction").asText();
        assertThat(NODE.run("tx", "outcome", id).json().path("outcome").asText())
                .isEqualTo("COMMITTED");
        assertThat(NODE.run("tx", "abort", id).code()).isEqualTo(ExitCode.CONFLICT);
        assertThat(NODE.run("tx", "describe", "0-ffffffffff").code()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(NODE.run("tx", "describe", "seven").code()).isEqualTo(ExitCode.USAGE);
        assertThat(NODE.run("describe", "Stream/_hadron/transactions").code()).isZero();
    }

    @Test
    void anOperatorFindsAndAbortsAnOpenTransaction() {
        try (HadronClient client = HadronClient.builder(NODE.url()).name("importer").connect();
                Transaction tx = client.begin()) {
            tx.publish(stream, Event.record("k", "open")).offset();
            NODE.run("pub", stream, "behind", "--key", "k");
            CliRun peek = NODE.run("peek", stream, "--last", "5");
            assertThat(peek.lines()).hasSize(1);
            assertThat(peek.err()).contains("Left out 1 undecided record", tx.id());
            assertThat(
                            NODE.run(
                                            "sub",
                                            stream,
                                            "--group",
                                            "passing",
                                            "--create",
                                            "--count",
                                            "1")
                                    .out())
                    .contains("behind");
            assertThat(
                            NODE.run(
                                            "group",
                                            "describe",
                                            stream.replace("orders", "passing"),
                                            "-o",
                                            "table")
                                    .out())
                    .contains("1 undecided", tx.id());
            assertThat(NODE.run("tx", "list", "-o", "table").out())
                    .contains(tx.id(), "open", "importer@", "its client");
            assertThat(NODE.run("tx", "describe", tx.id(), "-o", "table").out())
                    .contains(stream + "/");
            assertThat(NODE.run("tx", "abort", tx.id()).code()).isZero();
            assertThatThrownBy(tx::commit).hasMessageContaining("an operator aborted it");
        }
    }
}
