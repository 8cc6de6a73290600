package io.hadron.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.CliRun;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Transaction;
import io.hadron.client.admin.ChangeSet;
import io.hadron.operations.Json;
import io.hadron.server.fixture.InProcessNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Plays steps on a node, by HTTP and by command, and keeps the differences between the answers, and
 * from their schemas.
 */
final class Tour implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String SHOP = "shop";
    private static final String TWIN = "twin";

    /** Times, secrets and running numbers differ between two calls. */
    private static final Pattern FLEETING =
            Pattern.compile(
                    "(?<=(Ms|\"id|\"version|\"timestamp)\":)-?\\d+|\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|trigger-[0-9a-f-]{36}|hadron_[\\w-]+|\\b\\d+-[0-9a-f]{10}\\b|(?<=lagSeconds\":)[\\d.]+");

    final List<String> undeclared = new ArrayList<>();
    final List<String> differences = new ArrayList<>();
    final Set<String> visited = new TreeSet<>();
    final JsonNode document;
    final DeclaredSchemas schemas;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final InProcessNode node;
    private final InProcessNode source;
    private final String token;
    private final HadronClient client;
    private final Map<String, String> tickets = new HashMap<>();
    private final Map<String, Transaction> transactions = new HashMap<>();

    Tour(Path data) throws Exception {
        node =
                new InProcessNode(
                        data,
                        "security.mode=required",
                        "tier.url=" + Files.createDirectory(data.resolveSibling("tier")));
        source = new InProcessNode();
        fillSource();
        token = node.adminToken();
        client = node.client();
        document = send(new Step(List.of("GET /openapi.json")));
        schemas = new DeclaredSchemas(document);
        var _ = client.topics().respond("echo", _ -> Event.record("k", "49"));
    }

    private void fillSource() {
        try (HadronClient far = source.builder().connect()) {
            for (String namespace : List.of(SHOP, TWIN)) {
                String documents =
                        """
                        {kind: Namespace, metadata: {name: %s}}
                        ---
                        {kind: Stream, metadata: {name: far}}
                        ---
                        {kind: Group, metadata: {name: far}, spec: {stream: far}}
                        """
                                .formatted(namespace);
                far.admin().apply(ChangeSet.of("source", documents).withNamespace(namespace));
            }
        }
    }

    void play(Step step) throws Exception {
        Step own = in(SHOP, step);
        Step twin = in(TWIN, step);
        String awaited = step.marked('?');
        if (!awaited.isEmpty()) {
            await(step.toString())
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(500))
                    .atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThat(List.of(send(own), send(twin)))
                                    .allMatch(answer -> answer.toString().contains(awaited)));
        }
        JsonNode answer = step.marked('&').isEmpty() ? send(own) : sendWhileAsked(own);
        if (!step.isReading()) {
            tickets.put(SHOP, answer.at("/0/ticket").asText());
        }
        validate(own, answer);
        if (!step.marked('$').isEmpty()) {
            compare(step.isReading() ? own : twin, answer);
        } else if (!step.isReading() && !own.equals(twin)) {
            tickets.put(TWIN, send(twin).at("/0/ticket").asText());
        }
    }

    private Step in(String namespace, Step step) {
        Step moved =
                step.with(SHOP, namespace)
                        .with("SOURCE", source.address())
                        .with("TICKET", tickets.getOrDefault(namespace, ""));
        return step.target().contains("TX")
                ? moved.with("TX", transactions.computeIfAbsent(namespace, this::begin).id())
                : moved;
    }

    private Transaction begin(String namespace) {
        Transaction transaction = client.begin(Duration.ofMinutes(10));
        var _ = transaction.publish(namespace + "/payments", Event.record("k", "open"));
        return transaction;
    }

    private void compare(Step step, JsonNode answer) throws Exception {
        String difference = difference(step, answer);
        // The node's own work can come between two readings.
        for (int again = 0; again < 5 && step.isReading() && !difference.isEmpty(); again++) {
            difference = difference(step, send(step));
        }
        if (!difference.isEmpty()) {
            differences.add(step + difference);
        }
    }

    private String difference(Step step, JsonNode answer) {
        String input = step.marked('|').isEmpty() ? step.marked('<') : step.marked('|');
        CliRun run =
                CliRun.at(node.url())
                        .variable("HADRON_TOKEN", token)
                        .input(input)
                        .run((step.marked('$') + " -o json").split(" ", -1));
        String both =
                "\nroute:   "
                        + answer
                        + "\ncommand: "
                        + run.out().replaceAll("\\s+", " ")
                        + run.err();
        if (answer.path("error").isObject()) {
            return run.code() != 0 && run.err().contains(answer.at("/error/code").asText())
                    ? ""
                    : both;
        }
        if (run.code() != 0) {
            return both;
        }
        JsonNode common = answer.deepCopy();
        List<String> added = List.of(step.marked('+').split(" ", -1));
        (common.isArray() ? common.valueStream() : Stream.of(common))
                .forEach(row -> ((ObjectNode) row).remove(added));
        return steady(common).equals(steady(run.json().at(step.marked('@')))) ? "" : both;
    }

    private static String steady(JsonNode json) {
        return FLEETING.matcher(Json.compact(json).replace(TWIN, SHOP)).replaceAll("~");
    }

    private JsonNode sendWhileAsked(Step step) throws Exception {
        var answer = http.sendAsync(request(step), HttpResponse.BodyHandlers.ofString());
        await().atMost(PATIENCE)
                .until(() -> {
                    var _ =
                            client.topics()
                                    .requestAsync(
                                            step.marked('&'), Event.record("k", "7"), PATIENCE);
                    return answer.isDone();
                });
        return checked(step, answer.get());
    }

    private JsonNode send(Step step) throws Exception {
        return checked(step, http.send(request(step), HttpResponse.BodyHandlers.ofString()));
    }

    private HttpRequest request(Step step) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(
                        URI.create(
                                "http://127.0.0.1:"
                                        + node.adminPort()
                                        + "/api/v1"
                                        + step.target()));
        step.marked(':').lines().forEach(type -> request.header("Content-Type", type));
        if (step.marked('-').isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return request.method(step.method(), HttpRequest.BodyPublishers.ofString(step.marked('<')))
                .build();
    }

    private JsonNode checked(Step step, HttpResponse<String> answer) throws IOException {
        int expected = step.marked('!').isEmpty() ? 200 : Integer.parseInt(step.marked('!'));
        if (answer.statusCode() != expected) {
            differences.add(step + ": " + answer.statusCode() + " " + answer.body());
        }
        return Json.parse(answer.body());
    }

    private void validate(Step step, JsonNode answer) throws IOException {
        String method = step.method().toLowerCase(Locale.ROOT);
        var path =
                document.path("paths")
                        .propertyStream()
                        .filter(row -> row.getValue().has(method))
                        .filter(row ->
                                step.target()
                                        .matches(
                                                row.getKey().replaceAll("\\{\\w+}", "[^/?]+")
                                                        + "(\\?.*)?"))
                        .findFirst()
                        .orElseThrow();
        String route = step.method() + " " + path.getKey();
        visited.add(route);
        JsonNode operation = path.getValue().path(method);
        boolean failed = answer.path("error").isObject();
        JsonNode response =
                failed
                        ? document.at("/components/responses/Failure")
                        : operation.at("/responses/200");
        List<String> mistakes = new ArrayList<>(schemas.mistakes(response, answer));
        if (!failed
                && operation.at("/requestBody/content").has("application/json")
                && !step.marked('<').isEmpty()) {
            mistakes.addAll(
                    schemas.mistakes(operation.path("requestBody"), Json.parse(step.marked('<'))));
        }
        mistakes.forEach(mistake -> undeclared.add(step + ": " + mistake));
    }

    /** The orders in the audit trail that came by command, or by HTTP. */
    List<String> orders(boolean byCommand) throws Exception {
        return send(new Step(List.of("GET /cluster/audit?from=first&all=true")))
                .valueStream()
                .filter(row -> row.path("type").asText().equals("change"))
                .filter(row -> row.path("client").asText().equals("hadron-cli") == byCommand)
                .map(row -> row.path("order").asText() + ": " + row.at("/objects/0").asText())
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        try (source;
                node;
                http) {
            transactions.values().forEach(Transaction::close);
        }
    }
}
