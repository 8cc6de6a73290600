package io.hadron.gateway;

import static org.awaitility.Awaitility.await;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.node.HadronNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A node in the test's process. Tests on a shared node keep to their own {@link #namespace}. */
public final class TestNode implements AutoCloseable {
    public static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final Map<String, TestNode> SHARED = new HashMap<>();

    private final Path data;
    private final HadronNode node;
    private final String adminToken;
    private final HadronClient client;

    private TestNode(Map<String, String> settings) throws Exception {
        data = Files.createTempDirectory("hadron-http");
        Map<String, String> all = new HashMap<>();
        all.put("HADRON_NODE_DATA", data.toString());
        for (String port : List.of("LISTEN", "ADMIN", "CONTROLLER", "PEER")) {
            all.put("HADRON_" + port + "_PORT", "0");
        }
        all.putAll(settings);
        node = HadronNode.start(ConfigLoader.fromEnvironment(all), "test");
        Path file = data.resolve("admin-token");
        adminToken = Files.exists(file) ? Files.readString(file).strip() : "";
        client =
                HadronClient.builder(url())
                        .token(adminToken)
                        .connectTimeout(PATIENCE)
                        .requestTimeout(PATIENCE)
                        .connect();
    }

    /** Returns the shared node that allows everything. Tests do not close it. */
    public static TestNode open() {
        return shared("open");
    }

    /** Returns the shared node in the mode {@code required}. Tests do not close it. */
    public static TestNode secured() {
        return shared("required");
    }

    private static synchronized TestNode shared(String mode) {
        return SHARED.computeIfAbsent(
                mode,
                _ -> {
                    TestNode node = start(Map.of("HADRON_SECURITY_MODE", mode));
                    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
                    return node;
                });
    }

    /** Starts a node with settings in the form of environment variables. */
    public static TestNode start(Map<String, String> settings) {
        try {
            return new TestNode(settings);
        } catch (Exception e) {
            throw new IllegalStateException("the node did not start", e);
        }
    }

    /** Returns a shared client with all rights. */
    public HadronClient client() {
        return client;
    }

    public String url() {
        return "hadron://127.0.0.1:" + node.port();
    }

    public int adminPort() {
        return node.adminPort();
    }

    public String base() {
        return "http://127.0.0.1:" + adminPort();
    }

    public String adminToken() {
        return adminToken;
    }

    /** Calls the API with all rights. */
    public Http http() {
        return http(adminToken);
    }

    /** Calls the API with a token; empty = none. */
    public Http http(String token) {
        Http http = Http.at(base());
        return token.isEmpty() ? http : http.with("Authorization", "Bearer " + token);
    }

    /** Creates a namespace, and returns its name. */
    public String namespace() {
        String name = "test-" + NAMES.incrementAndGet();
        apply("default", "{kind: Namespace, metadata: {name: " + name + "}}");
        return name;
    }

    public void apply(String namespace, String documents) {
        client.admin().apply(ChangeSet.of("test.yaml", documents).withNamespace(namespace));
    }

    /** Creates a token, and returns its secret. */
    public String token(String... roles) {
        return client.admin()
                .access()
                .createToken("test-" + NAMES.incrementAndGet(), List.of(roles))
                .secret();
    }

    public static void until(Callable<Boolean> condition) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(25))
                .until(condition);
    }

    @Override
    public void close() {
        client.close();
        node.close();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
