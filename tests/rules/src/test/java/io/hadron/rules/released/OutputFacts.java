package io.hadron.rules.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hadron.cli.HadronCli;
import io.hadron.cli.session.Env;
import io.hadron.client.Consumer;
import io.hadron.client.HadronClient;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.server.fixture.InProcessNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * JSON fields and exit codes of commands, the routes and the metrics, from a node and commands that
 * run in this process.
 */
final class OutputFacts implements AutoCloseable {
    private static final String ADDRESS = "127.0.0.1";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (\\S+) (\\S+)$");
    private static final Pattern SAMPLE =
            Pattern.compile("(?m)^([a-zA-Z_:0-9]+)(?:\\{(.*)})? \\S+$");
    private static final Pattern LABEL =
            Pattern.compile("([a-zA-Z_0-9]+)=\"(?:[^\"\\\\]|\\\\.)*\"");

    private static final String DOCUMENTS =
            """
            kind: Namespace
            metadata: {name: shop}
            ---
            kind: Stream
            metadata: {namespace: shop, name: orders, labels: {team: a}}
            spec: {partitions: 1, retention: {time: 7d, size: 1GiB}}
            ---
            kind: Stream
            metadata: {namespace: shop, name: letters}
            spec: {partitions: 1}
            ---
            kind: Group
            metadata: {namespace: shop, name: billing}
            spec: {stream: orders, ordering: none, deadLetter: letters, ackTimeout: 30s, maxDeliveries: 1, start: first}
            """;

    private final Facts facts = new Facts();
    private final ObjectMapper json = new ObjectMapper();
    private final InProcessNode node;

    private OutputFacts(Path data) {
        node = new InProcessNode(data);
    }

    static Facts all(Path data) throws InterruptedException, IOException {
        try (OutputFacts outputs = new OutputFacts(data.resolve("node"))) {
            outputs.addCommands(data);
            outputs.addMetrics();
            outputs.addRoutes();
            return outputs.facts;
        }
    }

    @Override
    public void close() {
        node.close();
    }

    private void addCommands(Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("shop.yaml"), DOCUMENTS);
        String documents = file.toString();
        run("lint", 0, "-f", documents);
        run("plan", 0, "-f", documents);
        run("apply", 0, "-f", documents);
        run("wait", 0, "cluster");
        run("pub", 0, "shop/orders", "--key", "k", "--header", "h=1", "{\"id\":1}", "{\"id\":2}");
        run("peek", 0, "shop/orders");
        run("sub", 0, "shop/orders", "--group", "billing", "--count", "1");
        run("get", 0);
        run("describe", 0, "Stream/shop/orders");
        run("describe", 0, "Group/shop/billing");
        run("describe", 0, "Namespace/shop");
        run("group list", 0);
        run("group describe", 0, "billing");
        run("group pause", 0, "billing");
        run("group resume", 0, "billing");
        run("group seek", 0, "billing", "--to", "first");
        run("explain", 0, "shop/orders/0/0", "--group", "billing");
        makeDeadLetter();
        run("dlq list", 0);
        run("dlq show", 0, "billing");
        run("dlq redrive", 0, "billing");
        run("dlq purge", 0, "billing", "--yes");
        run("cluster status", 0);
        run("cluster rebalance", 0);
        run("node list", 0);
        run("node describe", 0, "1");
        run("node cordon", 0, "1");
        run("node uncordon", 0, "1");
        run("node set", 0, "1", "--zone", "a");
        run("context list", 0);
        String backup = folder.resolve("backup").toString();
        run("backup run", 0, backup);
        run("backup list", 0, backup);
        run("backup verify", 0, backup);
        run("backup restore", 0, backup, "--stream", "orders", "--as", "old");
        run("backup restore", 4, backup, "--stream", "orders");
        run("delete", 4, "Group/shop/billing");
        run("delete", 0, "Group/shop/billing", "--allow-data-loss", "Group/shop/billing");
        run("cluster audit", 0);
        run("describe", 3, "Stream/shop/missing");
        run("pub", 3, "shop/missing", "x");
        run("delete", 4, "Stream/shop/orders");
        run("pub", 2, "--no-such-flag");
        run("get", 5, "--url", "hadron://" + ADDRESS + ":1", "--timeout", "1s");
    }

    private void makeDeadLetter() {
        try (HadronClient client = node.builder().connect()) {
            try (Consumer billing = client.subscription("shop/orders").group("billing").open()) {
                Objects.requireNonNull(billing.poll(PATIENCE)).reject("as a test");
            }
            try (Reader letters = client.reader("shop/letters").from(StartAt.first()).open()) {
                Objects.requireNonNull(letters.poll(PATIENCE));
            }
        }
    }

    /** Runs a command. What it ends with is a promise too. */
    private void run(String command, int code, String... arguments) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Env env =
                new Env(
                        new ByteArrayInputStream(new byte[0]),
                        out,
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        Map.of(
                                "HADRON_URL", node.url(),
                                "XDG_CONFIG_HOME", "/nonexistent",
                                "HOME", "/nonexistent"),
                        Env.Terminals.NONE);
        List<String> line = new ArrayList<>(List.of(command.split(" ")));
        line.addAll(List.of("-o", "json", "-n", "shop"));
        line.addAll(List.of(arguments));
        int ended = HadronCli.run(env, line.toArray(String[]::new));
        if (ended != code) {
            throw new AssertionError(
                    "hadron "
                            + String.join(" ", line)
                            + " ended with "
                            + ended
                            + ", released versions end with "
                            + code
                            + "\n"
                            + err.toString(StandardCharsets.UTF_8));
        }
        try (var values = json.readerFor(JsonNode.class).<JsonNode>readValues(out.toByteArray())) {
            while (values.hasNext()) {
                addFields("json/" + command + "/", values.next());
            }
        }
    }

    private void addFields(String name, JsonNode value) {
        if (value.isArray()) {
            value.forEach(item -> addFields(name + "[]", item));
        } else if (value.isObject()) {
            String prefix = name.endsWith("/") ? name : name + ".";
            value.properties()
                    .forEach(field -> addFields(prefix + field.getKey(), field.getValue()));
        } else if (!value.isNull()) {
            facts.add(name, value.getNodeType().name().toLowerCase(Locale.ROOT));
        }
    }

    private String page(String path) throws IOException, InterruptedException {
        URI page = URI.create(node.base() + path);
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(page).build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    private void addRoutes() throws IOException, InterruptedException {
        facts.addAll(RouteFacts.of(json.readTree(page("/api/v1/openapi.json"))));
    }

    private void addMetrics() throws IOException, InterruptedException {
        String text = page("/metrics");
        Matcher type = TYPE.matcher(text);
        while (type.find()) {
            if (isAlwaysThere(type.group(1))) {
                facts.add("metric/" + type.group(1), type.group(2));
            }
        }
        Matcher sample = SAMPLE.matcher(text);
        while (sample.find()) {
            TreeSet<String> labels = new TreeSet<>();
            if (sample.group(2) != null) {
                LABEL.matcher(sample.group(2))
                        .results()
                        .forEach(label -> labels.add(label.group(1)));
            }
            if (isAlwaysThere(sample.group(1))) {
                labels.forEach(label -> facts.add("metric/" + sample.group(1) + "/" + label));
            }
        }
    }

    /** Those of the collector come with its first pause. */
    private static boolean isAlwaysThere(String metric) {
        return !metric.startsWith("jvm_gc_");
    }
}
