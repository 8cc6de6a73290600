package io.hadron.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.node.HadronNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A node in the test's process. Its client and its HTTP calls have all rights. */
final class ConsoleNode implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("hadron.browser.seconds", 90));
    static final String CLIENT_SECRET = "needs +/:% encoding";
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Map<String, ConsoleNode> SHARED = new HashMap<>();

    private final Path data;
    private final HadronNode node;
    private final String adminToken;
    private final HadronClient client;

    private ConsoleNode(Map<String, String> settings) throws Exception {
        data = Files.createTempDirectory("hadron-console");
        Map<String, String> all = new HashMap<>(settings);
        all.put("HADRON_ADMIN_CLIENT_SECRET", CLIENT_SECRET);
        all.put("HADRON_ADMIN_CLIENT_ISSUER", "confidential");
        all.put("HADRON_NODE_DATA", data.toString());
        for (String port : List.of("LISTEN", "ADMIN", "CONTROLLER", "PEER")) {
            all.putIfAbsent("HADRON_" + port + "_PORT", "0");
        }
        node = HadronNode.start(ConfigLoader.fromEnvironment(all), "dev");
        Path tokenFile = data.resolve("admin-token");
        adminToken = Files.exists(tokenFile) ? Files.readString(tokenFile).strip() : "";
        client = builder().connect();
    }

    /** Starts a node, with settings in the form of environment variables. */
    static ConsoleNode start(Map<String, String> settings) {
        try {
            return new ConsoleNode(settings);
        } catch (Exception e) {
            throw new IllegalStateException("the node did not start", e);
        }
    }

    static synchronized ConsoleNode shared(String securityMode) {
        return SHARED.computeIfAbsent(
                securityMode,
                _ -> {
                    ConsoleNode started = start(Map.of("HADRON_SECURITY_MODE", securityMode));
                    Runtime.getRuntime().addShutdownHook(new Thread(started::close, "close-node"));
                    return started;
                });
    }

    HadronClient client() {
        return client;
    }

    ClientBuilder builder() {
        return HadronClient.builder(url())
                .token(adminToken)
                .connectTimeout(PATIENCE)
                .requestTimeout(PATIENCE);
    }

    String url() {
        return "hadron://127.0.0.1:" + node.port();
    }

    /** Returns the origin of the console and the API. */
    String base() {
        return "http://127.0.0.1:" + node.adminPort();
    }

    String adminToken() {
        return adminToken;
    }

    void apply(String documents) {
        var _ = client.admin().apply(ChangeSet.of("test.yaml", documents));
    }

    /** Calls a path below {@code /api/v1}, expects the status 200, and returns the body. */
    String http(String method, String path, String body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(base() + "/api/v1" + path))
                        .timeout(PATIENCE)
                        .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (!adminToken.isEmpty()) {
            request.header("Authorization", "Bearer " + adminToken);
        }
        HttpResponse<String> response =
                HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isEqualTo(200);
        return response.body();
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
