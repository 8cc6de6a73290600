package io.hadron.server.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.RegistryCalls;
import io.hadron.server.fixture.InProcessNode;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A secured node with a registry, and without {@code schemaRegistry.subjects}. */
class DefaultSubjectsTest {
    private static final String STREAMS =
            """
            {kind: Stream, metadata: {name: orders}}
            ---
            {kind: Stream, metadata: {name: dead}}
            ---
            {kind: Group, metadata: {name: billing}, spec: {stream: orders, deadLetter: dead}}
            ---
            {kind: Stream, metadata: {name: hr.salaries}}
            ---
            {kind: Namespace, metadata: {name: hr}}
            ---
            {kind: Stream, metadata: {namespace: hr, name: salaries}}
            """;

    private static void serve(StubRegistry stub, String path, String json) {
        stub.server.createContext(
                path,
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write(json.replace('\'', '"').getBytes(UTF_8));
                    }
                });
    }

    /** A stalled machine looks like a registry that does not answer. */
    private static String problem(InProcessNode node, String stream, String subject, int number) {
        RegistryCalls calls = ClientTools.of(node.client().admin()).registry();
        return InProcessNode.patiently()
                .until(() -> calls.read(stream, subject, number), answer -> !answer.outage())
                .problem();
    }

    @Test
    void aConsumerReadsItsStreamsSchemasAndTheirReferences() throws IOException {
        try (StubRegistry stub = new StubRegistry();
                InProcessNode node =
                        new InProcessNode(
                                "security.mode=required", "schemaRegistry.url=" + stub.url())) {
            InProcessNode.until(() -> !node.adminToken().isEmpty());
            node.apply(STREAMS);
            String large = "s".repeat(100_000);
            serve(
                    stub,
                    "/schemas/ids/",
                    "{'schema':'" + large + "','references':[{'subject':'money','version':2}]}");
            serve(stub, "/schemas/ids/1/subjects", "['orders-value']");
            serve(stub, "/schemas/ids/2/subjects", "['orders-eu-value']");
            serve(stub, "/subjects/", "{'schema':'s'}");

            assertThat(problem(node, "orders", "", 1)).isEmpty();
            assertThat(problem(node, "orders", "money", 2)).isEmpty();
            assertThat(problem(node, "dead", "", 1)).isEmpty();
            assertThat(problem(node, "hr/salaries", "hr..salaries-key", 1)).isEmpty();

            assertThat(problem(node, "orders", "", 2)).contains("denies");
            assertThat(problem(node, "orders", "money", 1)).contains("denies");
            assertThat(problem(node, "hr/salaries", "", 1)).contains("denies");
            assertThat(problem(node, "hr/salaries", "money", 2)).contains("denies");
            assertThat(problem(node, "hr.salaries", "hr.salaries-value", 1)).contains("denies");
        }
    }
}
