package io.hadron.gateway.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.gateway.Http;
import io.hadron.gateway.Reply;
import io.hadron.gateway.TestNode;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SessionRoutesTest {
    private final TestNode node = TestNode.secured();
    private final Http stranger = node.http("");

    private static String cookie(Reply reply) {
        return reply.header("Set-Cookie").split(";", 2)[0];
    }

    @Test
    void aStrangerLearnsOnlyHowToSignIn() {
        JsonNode shown = stranger.get("/session").ok();
        assertThat(shown.fieldNames()).toIterable().containsExactly("caller", "mode", "issuers");
        assertThat(shown.get("caller").isNull()).isTrue();
        assertThat(node.http("wrong").get("/session").error(401).get("advice").asText())
                .contains("Authorization: Bearer");
    }

    @Test
    void aPasswordStartsASessionUntilLogout() {
        String name = node.namespace();
        node.apply(
                name,
                "{kind: Role, metadata: {name: %s}, spec: {allow: [{namespace: shop, publish: [a*]}]}}"
                        .formatted(name));
        node.client()
                .admin()
                .access()
                .createUser(name, "grüne Wiese im Mai", List.of(name, "viewer"));
        String body = "{\"user\":\"" + name + "\",\"password\":\"grüne Wiese im Mai\"}";
        assertThat(stranger.post("/session", body.replace("Mai", "Juni")).error(401).toString())
                .doesNotContain("Wiese");

        Reply login = stranger.post("/session", body);
        assertThat(login.ok().at("/rights/cluster").asText()).isEqualTo("view");
        assertThat(login.text())
                .contains("{\"namespace\":\"shop\",\"publish\":[\"a*\"]}")
                .doesNotContain("hadron_");
        assertThat(login.header("Set-Cookie"))
                .startsWith("hadron-session-" + login.json().get("cluster").asText().substring(24))
                .endsWith("; HttpOnly; SameSite=Strict");

        Http browser =
                stranger.with("Cookie", "other={\"a\": 1}; bare; " + cookie(login))
                        .with("Authorization", "Basic cHJveHk6cHJveHk=");
        assertThat(browser.get("/session").ok().get("caller").asText()).isEqualTo("user:" + name);
        Reply logout = browser.delete("/session");
        assertThat(logout.ok().get("silentNodes")).isEmpty();
        assertThat(logout.header("Set-Cookie")).contains("Max-Age=0");
        assertThat(browser.get("/session").ok().get("caller").isNull()).isTrue();
        browser.delete("/session").ok();
    }

    @Test
    void theSessionOfATokenEndsWithIt() {
        Reply login =
                stranger.post(
                        "/session", "{\"token\":\"\\ufeff" + node.token("viewer") + "\\r\\n\"}");
        node.client()
                .admin()
                .access()
                .revokeToken(login.ok().get("caller").asText().replace("token:", ""));
        Reply shown = stranger.with("Cookie", cookie(login)).get("/session");
        assertThat(shown.ok().get("caller").isNull()).isTrue();
        assertThat(shown.header("Set-Cookie")).startsWith("hadron-session-").contains("Max-Age=0");
    }

    @Test
    void malformedLoginsAreRefused() {
        for (String body :
                List.of(
                        "",
                        "[1]",
                        "{}",
                        "{\"token\":1}",
                        "{\"user\":\"\",\"password\":\"x\"}",
                        "{\"user\":\"a\",\"token\":\"x\"}")) {
            stranger.post("/session", body).error(400);
        }
        stranger.post("/session", " ".repeat(33 << 10)).error(413);
    }

    @Test
    void anOpenNodeToleratesAWrongTokenButNoWrongLogin() {
        Http http = TestNode.open().http("wrong");
        assertThat(http.get("/session").ok().get("caller").asText()).isEqualTo("anonymous");
        http.post("/session", "{\"token\":\"wrong\"}").error(401);
    }

    @Test
    void aCallbackNeedsTheStateOfItsBrowser() {
        String cluster = node.http().get("/session").ok().get("cluster").asText();
        String name = "hadron-login-" + cluster.substring(24) + "=";
        for (String value :
                List.of("", "%.%.%.%.%", CookieFields.pack("corp", "mine", "n", "v", "/"))) {
            Reply back =
                    stranger.with("Cookie", name + value)
                            .with("Sec-Fetch-Site", "cross-site")
                            .get("/session/callback?code=c&state=theirs&session_state=x");
            assertThat(back.header("Location")).isEqualTo("../../../console/#/");
            Reply shown = stranger.with("Cookie", cookie(back)).get("/session");
            assertThat(shown.ok().at("/loginError/message").asText())
                    .contains("did not begin the login");
            assertThat(shown.header("Set-Cookie")).contains("Max-Age=0");
        }
    }

    @Test
    void aStrayCallbackDoesNotInterruptAConsole() {
        for (Http http : List.of(node.http(), TestNode.open().http())) {
            Reply back = http.get("/session/callback?code=c&state=used");
            Reply shown = http.with("Cookie", cookie(back)).get("/session");
            assertThat(shown.ok().has("loginError")).isFalse();
            assertThat(shown.header("Set-Cookie")).contains("Max-Age=0");
        }
    }

    @Test
    void aLoginLeadsOnlyToTheConsole() {
        assertThat(stranger.get("/session/oidc/none?next=/streams").header("Location"))
                .isEqualTo("../../../../console/#/streams");
        assertThat(stranger.get("/session/oidc/none?next=/%0D%0AX:y").header("Location"))
                .isEqualTo("../../../../console/#/");
    }

    @Test
    void oneNetworkLeavesLoginsToTheOthers() {
        LoginLimit limit = new LoginLimit();
        List<LoginLimit.Place> taken =
                IntStream.range(0, LoginLimit.MAX_OF_ADDRESS)
                        .mapToObj(i -> limit.enter(InetAddress.ofLiteral("2001:db8::" + i)))
                        .toList();
        InetAddress neighbour = InetAddress.ofLiteral("2001:db8::ff");
        assertThatThrownBy(() -> limit.enter(neighbour)).hasMessageContaining("too many logins");
        limit.enter(InetAddress.getLoopbackAddress()).close();
        taken.getFirst().close();
        limit.enter(neighbour).close();
    }
}
