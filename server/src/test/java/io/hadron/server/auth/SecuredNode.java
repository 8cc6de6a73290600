package io.hadron.server.auth;

import io.hadron.client.HadronClient;
import io.hadron.server.fixture.InProcessNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A node in this process, by default in the mode {@code required} and without TLS for clients. */
public final class SecuredNode extends InProcessNode {
    private SecuredNode(Path data, Map<String, String> settings) {
        super(data, withDefaults(settings, "security.mode=required"));
    }

    public static SecuredNode start(Path data) {
        return start(data, Map.of());
    }

    /** Starts a node with further settings, given as environment variables. */
    public static SecuredNode start(Path data, Map<String, String> settings) {
        return new SecuredNode(data, settings);
    }

    /** Returns a shared client with all rights. */
    public HadronClient admin() {
        return client();
    }

    /** Creates a token, and returns its secret. */
    public String token(String name, String... roles) {
        return admin().admin().access().createToken(name, List.of(roles)).secret();
    }

    /** Gets a page of the admin port. Returns the status, a space and the body. */
    public String page(String path, String token) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base() + path));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> response =
                    http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        }
    }
}
