package io.hadron.system.clients;

import static io.hadron.server.fixture.InProcessBroker.unchecked;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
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
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** One client's run of a scenario, in a namespace and a folder of its own. */
final class Scene implements AutoCloseable {
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    final Client client;
    final String namespace = "scene-" + NAMES.incrementAndGet();
    final String in = namespace + "/in";
    final String out = namespace + "/out";
    final Map<String, String> variables = new HashMap<>();
    final Path folder;
    private final InProcessNode node;
    private final List<Runnable> closers = new ArrayList<>();

    private Scene(InProcessNode node, Client client) throws IOException {
        this.node = node;
        this.client = client;
        folder = Files.createDirectory(client.home().resolve(namespace));
        variables.put("HADRON_HTTP", node.base());
        variables.put("HADRON_TOKEN_FILE", "token");
        useToken(node.adminToken());
        apply(
                """
                {kind: Namespace, metadata: {name: %s}}
                ---
                {kind: Stream, metadata: {name: in}, spec: {offsets: dense}}
                ---
                {kind: Stream, metadata: {name: out}}
                """
                        .formatted(namespace));
    }

    /** Plays a scenario for all these clients at the same time, since it mostly waits. */
    static Stream<DynamicTest> play(
            InProcessNode node, ThrowingConsumer<Scene> scenario, Client... clients) {
        List<DynamicTest> tests = new ArrayList<>();
        for (Client client : clients) {
            var failure = new AtomicReference<Throwable>();
            Thread run =
                    Thread.ofPlatform()
                            .daemon()
                            .name(client.name())
                            .start(() -> {
                                try (Scene scene = new Scene(node, client)) {
                                    scenario.accept(scene);
                                } catch (Throwable e) {
                                    failure.set(e);
                                }
                            });
            tests.add(
                    DynamicTest.dynamicTest(
                            client.name(),
                            () -> {
                                run.join();
                                Throwable thrown = failure.get();
                                if (thrown != null) {
                                    throw thrown;
                                }
                            }));
        }
        return tests.stream();
    }

    Program start(String program, String... arguments) {
        Program started = client.start(folder, variables, program, arguments);
        closers.add(started::close);
        return started;
    }

    /** Leads the next programs through a relay, and after it to these addresses. */
    Relay relay(String... others) throws IOException {
        Relay relay = new Relay(node.base());
        closers.add(relay::close);
        variables.put(
                "HADRON_HTTP",
                Stream.of(others).reduce(relay.url(), (all, next) -> all + "," + next));
        return relay;
    }

    void useToken(String secret) throws IOException {
        Files.move(
                Files.writeString(folder.resolve("new"), secret + "\n"),
                folder.resolve("token"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    void apply(String documents) {
        node.client().admin().apply(ChangeSet.of("scene.yaml", documents).withNamespace(namespace));
    }

    void publish(String... values) {
        post(
                "/streams/" + in + "/records",
                Stream.of(values)
                        .map(value -> "{\"value\":" + Json.quoted(value) + "}\n")
                        .collect(Collectors.joining()));
    }

    JsonNode records(String stream) {
        return get("/streams/" + stream + "/records?count=1000");
    }

    List<String> values(String stream) {
        return records(stream).findValuesAsText("value");
    }

    List<String> offsets(String stream) {
        return records(stream).findValuesAsText("offset");
    }

    JsonNode get(String target) {
        return send(target, HttpRequest.newBuilder());
    }

    JsonNode post(String target, String lines) {
        return send(
                target,
                HttpRequest.newBuilder()
                        .header("Content-Type", "application/x-ndjson")
                        .POST(HttpRequest.BodyPublishers.ofString(lines)));
    }

    private JsonNode send(String target, HttpRequest.Builder request) {
        request.uri(URI.create(node.base() + "/api/v1" + target))
                .header("Authorization", "Bearer " + node.adminToken());
        var response =
                unchecked(() -> HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return unchecked(() -> Json.parse(response.body()));
    }

    @Override
    public void close() {
        closers.reversed().forEach(Runnable::run);
    }
}
