package io.hadron.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.ClientBuilder;
import io.hadron.server.fixture.InProcessNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

/** A node in the test's process. Its client and its HTTP calls have all rights. */
final class ConsoleNode extends InProcessNode {
    static final String CLIENT_SECRET = "needs +/:% encoding";
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private ConsoleNode(Map<String, String> settings) {
        super(
                withDefaults(
                        settings,
                        "admin.clientSecret=" + CLIENT_SECRET,
                        "admin.clientIssuer=confidential"));
    }

    /** Starts a node, with settings in the form of environment variables. */
    static ConsoleNode start(Map<String, String> settings) {
        return new ConsoleNode(settings);
    }

    static ConsoleNode shared(String mode) {
        return shared(ConsoleNode.class, mode, () -> start(Map.of("HADRON_SECURITY_MODE", mode)));
    }

    @Override
    protected String version() {
        return "dev";
    }

    @Override
    public ClientBuilder builder() {
        return super.builder().token(adminToken());
    }

    /** Calls a path below {@code /api/v1}, expects the status 200, and returns the body. */
    String http(String method, String path, String body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(base() + "/api/v1" + path))
                        .timeout(PATIENCE)
                        .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (!adminToken().isEmpty()) {
            request.header("Authorization", "Bearer " + adminToken());
        }
        HttpResponse<String> response =
                HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isEqualTo(200);
        return response.body();
    }
}
