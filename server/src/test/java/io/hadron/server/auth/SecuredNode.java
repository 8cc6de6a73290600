package io.hadron.server.auth;

import static org.awaitility.Awaitility.await;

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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** A node in this process, by default in the mode {@code required} and without TLS for clients. */
public final class SecuredNode implements AutoCloseable {
    private final Path data;
    private final HadronNode node;
    private @Nullable HadronClient admin;

    private SecuredNode(Path data, HadronNode node) {
        this.data = data;
        this.node = node;
    }

    public static SecuredNode start(Path data) throws Exception {
        return start(data, Map.of());
    }

    /** Starts a node with further settings, given as environment variables. */
    public static SecuredNode start(Path data, Map<String, String> settings) throws Exception {
        Map<String, String> all = new HashMap<>();
        all.put("HADRON_NODE_DATA", data.toString());
        all.put("HADRON_SECURITY_MODE", "required");
        for (String port : List.of("LISTEN", "ADMIN", "CONTROLLER", "PEER")) {
            all.put("HADRON_" + port + "_PORT", "0");
        }
        all.putAll(settings);
        return new SecuredNode(data, HadronNode.start(ConfigLoader.fromEnvironment(all), "test"));
    }

    public Path data() {
        return data;
    }

    public int port() {
        return node.port();
    }

    public int adminPort() {
        return node.adminPort();
    }

    public String url() {
        return "hadron://127.0.0.1:" + port();
    }

    /** Returns the token in the data directory, or an empty text. */
    public String adminToken() {
        Path file = data.resolve("admin-token");
        try {
            return Files.exists(file) ? Files.readString(file).strip() : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a shared client with all rights. */
    public synchronized HadronClient admin() {
        if (admin == null) {
            admin = connect(adminToken());
        }
        return admin;
    }

    public HadronClient connect(String token) {
        return builder().token(token).connect();
    }

    /** Returns a builder with the patience for a busy machine. */
    public ClientBuilder builder() {
        return HadronClient.builder(url())
                .connectTimeout(Duration.ofSeconds(90))
                .requestTimeout(Duration.ofSeconds(90));
    }

    public void apply(String documents) {
        admin().admin().apply(ChangeSet.of("test.yaml", documents));
    }

    /** Creates a token, and returns its secret. */
    public String token(String name, String... roles) {
        return admin().admin().access().createToken(name, List.of(roles)).secret();
    }

    /** Gets a page of the admin port. Returns the status, a space and the body. */
    public String page(String path, String token) throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + adminPort() + path));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> response =
                    http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        }
    }

    public static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(50)).until(condition);
    }

    @Override
    public synchronized void close() {
        if (admin != null) {
            admin.close();
        }
        node.close();
    }
}
