package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.server.fixture.InProcessNode;
import io.hadron.server.registry.StubRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands of the guide to schema registries. */
@Tag("slow")
class DecodeTest {
    private static final String JSON = "{\"city\":\"Oslo\",\"amount\":42}";

    @AutoClose private final StubRegistry registry = new StubRegistry();
    @AutoClose private InProcessNode node;

    DecodeTest() throws IOException {}

    private void start(String... settings) {
        node = new InProcessNode(settings);
        node.apply("{kind: Stream, metadata: {name: orders}}");
        try (Publisher publisher = node.client().publisher("orders")) {
            publisher.publish(Event.record(null, StubRegistry.order(1, 42)));
            publisher.publish(Event.record(null, StubRegistry.order(9, 42)));
            publisher.publish(Event.record("k", "plain"));
        }
    }

    private CliRun run(String line) {
        return CliRun.at(node.url()).run(line.split(" "));
    }

    /** A stalled machine looks like a registry that does not answer. */
    private CliRun decoded(String line) {
        return InProcessNode.patiently()
                .pollInSameThread()
                .until(
                        () -> run(line),
                        run ->
                                !(run.out() + run.err())
                                        .matches("(?s).*(does not answer|no node has asked).*"));
    }

    @Test
    void theRegistryOfTheNodeServesTheCommands() throws IOException {
        start(
                "schemaRegistry.url=" + registry.url(),
                "schemaRegistry.username=" + StubRegistry.USER,
                "schemaRegistry.password=" + StubRegistry.PASSWORD);
        List<String> guide = Files.readAllLines(Path.of("../../docs/guide/schema-registry.md"));
        assertThat(guide)
                .filteredOn(line -> line.startsWith("hadron "))
                .hasSize(4)
                .allSatisfy(line ->
                        assertThat(
                                        decoded(
                                                        line.substring("hadron ".length())
                                                                .replace("'", "")
                                                                .replace(
                                                                        "https://registry:8081",
                                                                        registry.urlWithPassword()))
                                                .out())
                                .contains(JSON));

        assertThat(decoded("peek orders -o table").out())
                .contains(
                        JSON,
                        "AAAAAAkIT3Nsb1Q=  (value not decoded: the registry has no schema 9)",
                        "plain");
        assertThat(decoded("peek orders --last 3 --decode -o yaml").out())
                .contains("amount", "format: avro");
        assertThat(decoded("peek orders --decode --values").err()).contains("no schema 9");
        CliRun search = decoded("peek orders --contains 42");
        assertThat(search.lines()).hasSize(1);
        assertThat(search.err()).contains("searched only as bytes: 1.", "no schema 9");
        assertThat(run("sub orders --decode -g billing --create --count 1").out())
                .contains("\"attempt\":1", "valueSchema");

        CliRun stored = run("peek orders");
        assertThat(stored.out()).doesNotContain("city", "valueSchema");
        assertThat(stored.err()).containsOnlyOnce("Add --decode");
        CliRun copy =
                CliRun.at(node.url())
                        .input(run("peek orders --decode").out())
                        .run("pub", "orders", "--ndjson");
        assertThat(copy.code()).isNotZero();
        assertThat(copy.err()).contains("without --decode");
    }

    @Test
    void withoutOneTheFlagNamesIt() {
        start();
        assertThat(run("peek orders --contains 42").err()).doesNotContain("decode");
        assertThat(run("sub orders --decode").err()).contains("Add --schema-registry URL");
        assertThat(decoded("peek orders --schema-registry " + registry.urlWithPassword()).out())
                .contains("\"value\":" + JSON);
        CliRun refused =
                decoded(
                        "peek orders --schema-registry "
                                + registry.urlWithPassword().replace("open-", ""));
        assertThat(refused.out() + refused.err())
                .contains("status 401", "plain")
                .doesNotContain("sesame");
    }
}
