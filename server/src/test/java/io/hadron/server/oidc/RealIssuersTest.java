package io.hadron.server.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.fixtures.os.Commands;
import io.hadron.launch.LocalPorts;
import io.hadron.server.auth.SecuredNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with the tokens of Vault and of oidc-provider. */
@Tag("slow")
class RealIssuersTest {
    private static SecuredNode node;

    @AutoClose
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String secret = UUID.randomUUID().toString();
    private @Nullable Process program;
    private String url = "";

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = SecuredNode.start(folder);
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    @AfterEach
    void endProgram() throws InterruptedException {
        if (program != null) {
            program.destroyForcibly().waitFor();
        }
    }

    @Test
    void tokensOfAnOpenIdProvider(@TempDir Path home) throws Exception {
        assumeTrue(
                Commands.exists("node")
                        && Files.exists(Path.of("../tests/issuer/node_modules/oidc-provider")),
                "needs Node.js, and: npm ci --prefix tests/issuer");
        url = run(home, "issuer: (\\S+)\n", "node", "../tests/issuer/provider.js");
        String guide = Files.readString(Path.of("../docs/guide/issuers.md"));
        node.apply(guide.split("```(yaml)?", -1)[1].replace("https://id.example.org", url));

        for (String algorithm : List.of("RS256", "PS256", "ES256")) {
            admits(accessToken(algorithm, "hadron", "read"), "issuer:corp/" + algorithm, "viewer");
        }
        refuses(accessToken("RS256", "mail", "read"), "'aud'");
        refuses(accessToken("opaque", "hadron", "read"), "token");

        String writer = accessToken("ES256", "hadron", "read+write");
        endProgram();
        admits(writer, "issuer:corp/ES256", "viewer", "operator");
    }

    @Test
    void missingKeysAreReportedBeforeTheFirstCaller() throws Exception {
        try (FakeIssuer down = new FakeIssuer()) {
            down.pages.put("/keys", FakeIssuer.page(503, ""));
            node.apply(
                    "{kind: Issuer, metadata: {name: down}, spec: {issuer: '"
                            + down.url
                            + "', audience: hadron, roles: [{role: viewer}]}}");
            SecuredNode.until(
                    () -> node.admin().admin().security().toString().contains("status 503"));
            assertThat(node.page("/metrics", node.adminToken()))
                    .containsPattern("\nhadron_issuers_failing\\S* [1-9]");
        }
    }

    private String accessToken(String client, String audience, String scope) throws Exception {
        String form =
                "grant_type=client_credentials&client_id="
                        + client
                        + "&client_secret="
                        + secret
                        + "&resource=urn:"
                        + audience
                        + "&scope="
                        + scope;
        return text(
                send("/token", form, "Content-Type", "application/x-www-form-urlencoded"),
                "access_token");
    }

    @Test
    void tokensOfVault(@TempDir Path home) throws Exception {
        String folder = System.getenv("HADRON_TEST_VAULT");
        assumeTrue(folder != null, "HADRON_TEST_VAULT must name the folder of the program vault");
        String address = "127.0.0.1:" + LocalPorts.free();
        url = "http://" + address;
        Path config = Files.writeString(home.resolve("vault.hcl"), "disable_clustering = true\n");
        run(
                home,
                "(Root Token)",
                folder + "/vault",
                "server",
                "-dev",
                "-dev-no-store-token",
                "-config=" + config,
                "-dev-listen-address=" + address,
                "-dev-root-token-id=" + secret);
        vault("identity/oidc/key/hadron", Map.of("allowed_client_ids", "hadron"));
        vault(
                "identity/oidc/role/hadron",
                Map.of(
                        "key",
                        "hadron",
                        "client_id",
                        "hadron",
                        "ttl",
                        "1h",
                        "template",
                        "{\"groups\":{{identity.entity.groups.names}}}"));
        vault(
                "sys/policy/hadron",
                Map.of(
                        "policy",
                        "path \"identity/oidc/token/hadron\" {capabilities = [\"read\"]}"));
        vault(
                "auth/token/roles/app",
                Map.of("allowed_entity_aliases", "ann", "allowed_policies", "hadron"));
        Map<?, ?> login = vault("auth/token/create/app", Map.of("entity_alias", "ann"));
        String entity = text(login, "auth", "entity_id");
        String issuer = url + "/v1/identity/oidc";
        node.apply(
                "{kind: Issuer, metadata: {name: vault}, spec: {issuer: '"
                        + issuer
                        + "', audience: hadron, roles: [{claim: groups, value: sre, role: operator}]}}");

        refuses(identityToken(login), "match no entry");
        vault("identity/group", Map.of("name", "sre", "member_entity_ids", entity));
        admits(identityToken(login), "issuer:vault/" + entity, "operator");
        // Vault publishes its next key in advance.
        vault("identity/oidc/key/hadron/rotate", Map.of());
        admits(identityToken(login), "issuer:vault/" + entity, "operator");
    }

    private Map<?, ?> vault(String path, Map<String, ?> body) throws Exception {
        return send("/v1/" + path, JSONObjectUtils.toJSONString(body), "X-Vault-Token", secret);
    }

    private String identityToken(Map<?, ?> login) throws Exception {
        return text(
                send(
                        "/v1/identity/oidc/token/hadron",
                        "",
                        "X-Vault-Token",
                        text(login, "auth", "client_token")),
                "data",
                "token");
    }

    private static void admits(String token, String caller, String... roles) {
        try (HadronClient client = node.connect(token)) {
            var self = client.admin().access().whoAmI();
            assertThat(self.id()).isEqualTo(caller);
            assertThat(self.roles()).containsExactlyInAnyOrder(roles);
            assertThat(client.admin().status().nodes()).hasSize(1);
        }
    }

    private static void refuses(String token, String cause) {
        assertThatThrownBy(() -> node.connect(token))
                .isInstanceOf(HadronException.Unauthorized.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining(token);
    }

    /** Starts a program without the user's settings. Returns the group of its ready line. */
    private String run(Path home, String ready, String... command) throws IOException {
        Path log = home.resolve("log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().putAll(Map.of("HOME", home.toString(), "CLIENT_SECRET", secret));
        // A database driver inside Vault may otherwise probe the metadata services of clouds.
        builder.environment().put("SNOWFLAKE_DISABLE_PLATFORM_DETECTION", "true");
        Process started = builder.start();
        program = started;
        Pattern line = Pattern.compile(ready);
        String output =
                await().atMost(Duration.ofMinutes(2))
                        .until(
                                () -> Files.readString(log),
                                text -> line.matcher(text).find() || !started.isAlive());
        assertThat(output).containsPattern(line);
        return line.matcher(output).results().findFirst().orElseThrow().group(1);
    }

    private Map<?, ?> send(String path, String body, String header, String value) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(url + path))
                        .header(header, value)
                        .method(body.isEmpty() ? "GET" : "POST", BodyPublishers.ofString(body));
        var answer = http.send(request.build(), BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isLessThan(300);
        return answer.body().isEmpty() ? Map.of() : JSONObjectUtils.parse(answer.body());
    }

    private static String text(Map<?, ?> json, String... path) {
        Object found = json;
        for (String name : path) {
            found = Objects.requireNonNull(((Map<?, ?>) found).get(name), name);
        }
        return (String) found;
    }
}
