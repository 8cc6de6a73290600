package io.hadron.system.survive;

import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.unchecked;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.admin.ChangeSet;
import io.hadron.fixtures.node.RealNode;
import io.hadron.launch.LocalPorts;
import io.hadron.operations.Json;
import io.hadron.system.clients.Client;
import io.hadron.system.clients.Program;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A client sells orders and runs their workflow on three nodes, while nodes and workers are killed.
 * Each stored order must be charged once, and then shipped or refunded once. Some charges outlast
 * their stage's timeout.
 */
@Tag("slow")
@Tag("campaign")
class ClientOrdersTest {
    private static final int KILLS = 3 * Integer.getInteger("hadron.kill.rounds", 2);
    private static final Map<String, String> STREAMS =
            Map.of("charge", "payments", "pick", "stock", "ship", "shipments", "refund", "refunds");

    @TempDir private Path folder;
    @AutoClose private final HttpClient http = HttpClient.newHttpClient();
    private final List<String> urls = new ArrayList<>();
    private final List<Program> programs = new ArrayList<>();

    @ParameterizedTest
    @EnumSource(names = {"PYTHON", "TYPESCRIPT"})
    void theLedgerIsBalanced(Client client) throws Exception {
        assertThat(client.home()).exists();
        try (RealCluster cluster = new RealCluster(folder)) {
            found(cluster);
            Program shop = start(client, "sell");
            Program[] workers = {start(client, "work"), start(client, "work")};
            for (int kill = 0; kill < KILLS; kill++) {
                RealNode node = cluster.node(kill % 3 + 1);
                awaitProgress(shop);
                node.kill();
                awaitProgress(shop);
                workers[kill % 2].close();
                workers[kill % 2] = start(client, "work");
                node.start();
                cluster.awaitWell();
            }
            Files.createFile(folder.resolve("closed"));
            shop.awaitSuccess();
            List<JsonNode> orders = read("orders", "&type=order.created");
            checkReceipts(shop.lines("= "), orders);
            patiently().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> checkBooks(orders));
            for (Program worker : workers) {
                worker.terminate().awaitSuccess();
            }
            checkBooks(orders);
            System.out.printf(
                    "%s: %d orders, %d publishes in doubt, %d bookings in %d calls, %d kills of nodes and of workers%n",
                    client,
                    orders.size(),
                    shop.lines("= ").stream().filter(line -> line.endsWith("UNKNOWN")).count(),
                    Set.copyOf(ledger()).size(),
                    ledger().size(),
                    KILLS);
        } finally {
            programs.forEach(Program::close);
            programs.forEach(program ->
                    program.lines("").stream()
                            .filter(line -> !line.endsWith("STORED"))
                            .forEach(System.out::println));
        }
    }

    private void found(RealCluster cluster) throws Exception {
        Files.createFile(folder.resolve("ledger"));
        for (int i = 0; i < 3; i++) {
            String port = Integer.toString(LocalPorts.free());
            cluster.add().command("start", "--http-port", port).start();
            urls.add("http://127.0.0.1:" + port);
        }
        cluster.awaitVoters(3);
        String workflow =
                Files.readString(Path.of("../../examples/orders/fulfil.yaml"))
                        .replaceAll("- \\{name: (fraud|pick),", "$0 timeout: 3s,")
                        .replaceAll("- name: (charge|ship|refund)\n", "$0      timeout: 3s\n")
                        .replace("  stages:", "  earlyEvents: 10m\n  stages:");
        try (var admin = cluster.connect()) {
            admin.admin().apply(ChangeSet.of("fulfil.yaml", workflow));
        }
        cluster.awaitWell();
    }

    private Program start(Client client, String role) {
        programs.add(
                client.start(
                        folder, Map.of("HADRON_HTTP", String.join(",", urls)), "orders", role));
        return programs.getLast();
    }

    private void awaitProgress(Program shop) {
        int before = ledger().size();
        shop.await(() -> ledger().size() > before + 150);
    }

    private static void checkReceipts(List<String> receipts, List<JsonNode> orders) {
        List<String> stored = orders.stream().map(order -> order.path("key").asText()).toList();
        assertThat(stored).doesNotHaveDuplicates();
        for (String receipt : receipts) {
            String[] words = receipt.split(" ", 2);
            assertThat(words[1])
                    .as(receipt)
                    .isIn("UNKNOWN", stored.contains(words[0]) ? "STORED" : "DEFINITE");
        }
    }

    /** Compares the ledger and the output streams with the entries that the orders call for. */
    private void checkBooks(List<JsonNode> orders) throws Exception {
        List<String> due = new ArrayList<>();
        for (JsonNode record : orders) {
            JsonNode order = Json.parse(record.path("value").asText());
            due.add(entry("charge", record, order.path("total")));
            order.path("items").forEach(item -> due.add(entry("pick", record, item)));
            due.add(
                    entry(
                            order.path("to").asText().isEmpty() ? "refund" : "ship",
                            record,
                            order.path("total")));
        }
        Collections.sort(due);
        // The bank books once for each idempotency key, which is the second word.
        assertThat(
                        ledger().stream()
                                .distinct()
                                .map(line -> line.replaceFirst(" \\S+", ""))
                                .sorted()
                                .toList())
                .isEqualTo(due);
        assertThat(ledger().stream().distinct().map(line -> line.split(" ", 3)[1]))
                .doesNotHaveDuplicates();
        List<String> outputs = new ArrayList<>();
        for (var stage : STREAMS.entrySet()) {
            read(stage.getValue(), "")
                    .forEach(record ->
                            outputs.add(entry(stage.getKey(), record, record.path("value"))));
        }
        assertThat(outputs.stream().sorted().toList()).isEqualTo(due);
    }

    private static String entry(String stage, JsonNode record, JsonNode amount) {
        return stage + " " + record.path("key").asText() + " " + amount.asText();
    }

    private List<String> ledger() {
        return unchecked(() -> Files.readAllLines(folder.resolve("ledger")));
    }

    private List<JsonNode> read(String stream, String filter) throws Exception {
        List<JsonNode> records = new ArrayList<>();
        String url =
                urls.getFirst() + "/api/v1/streams/shop/" + stream + "/records?count=1000" + filter;
        for (String cursor = ""; cursor != null; ) {
            var page =
                    http.send(
                            HttpRequest.newBuilder(URI.create(url + cursor)).build(),
                            HttpResponse.BodyHandlers.ofString());
            assertThat(page.statusCode()).as(page.body()).isEqualTo(200);
            Json.parse(page.body()).forEach(records::add);
            cursor =
                    page.headers().firstValue("Hadron-Cursor").map("&cursor="::concat).orElse(null);
        }
        return records;
    }
}
