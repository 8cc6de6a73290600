package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.SameSiteAttribute;
import io.hadron.fixtures.os.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Logins at oidc-provider, with the Issuer of the guide. */
class ProviderLoginTest extends BrowserTest {
    private static @Nullable Process provider;
    private static String issuer = "";
    private static String document = "";

    /** The provider is at 127.0.0.1. So it is another site, and the rules of SameSite apply. */
    private static String base() {
        return securedNode().base().replace("127.0.0.1", "localhost");
    }

    @BeforeAll
    static void startProvider() throws IOException {
        assumeTrue(
                Commands.exists("node")
                        && Files.exists(Path.of("../issuer/node_modules/oidc-provider")),
                "needs Node.js, and: npm ci --prefix tests/issuer");
        ProcessBuilder builder =
                new ProcessBuilder("node", "../issuer/provider.js").redirectErrorStream(true);
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("CALLBACK", base() + "/api/v1/session/callback");
        builder.environment().put("CLIENT_SECRET", ConsoleNode.CLIENT_SECRET);
        provider = builder.start();
        issuer =
                provider.inputReader()
                        .lines()
                        .filter(line -> line.startsWith("issuer: "))
                        .findFirst()
                        .orElseThrow()
                        .replace("issuer: ", "");
        String guide = Files.readString(Path.of("../../docs/guide/issuers.md"));
        document =
                Stream.of(guide.split("```(yaml)?", -1))
                        .filter(block -> block.contains("{name: staff}"))
                        .findFirst()
                        .orElseThrow()
                        .replace("https://id.example.org", issuer);
        securedNode().apply(document);
    }

    @AfterAll
    static void stopProvider() throws InterruptedException {
        if (provider != null) {
            provider.destroyForcibly().waitFor();
            securedNode().http("POST", "/delete?object=Issuer/staff", "");
        }
    }

    @BeforeEach
    void openLoginPage() {
        allowOrigin(base());
        allowOrigin(issuer);
        page.navigate(base() + "/console/#/nodes");
    }

    private void signInAs(String issuerName, String account) {
        byRole(AriaRole.LINK, "Sign in with " + issuerName).click();
        page.locator("[name=account]").fill(account);
        page.keyboard().press("Enter");
    }

    private String session() {
        assertThat(byRole(AriaRole.BUTTON, "Sign out")).isVisible();
        return page.request().get(base() + "/api/v1/session").text();
    }

    @Test
    void oneLineLetsTheWholeOrganisationLook() {
        securedNode().apply(document);
        signInAs("staff", "");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("access_denied");

        signInAs("staff", "ann");
        assertThat(session()).contains("\"issuer:staff/ann\"", "\"roles\":[\"viewer\"]");
        assertThat(page).hasURL(base() + "/console/#/nodes");
        assertThat(page.request().put(base() + "/api/v1/streams/default/s").status())
                .isEqualTo(403);
        assertThat(page.context().cookies(base()))
                .singleElement()
                .matches(cookie -> cookie.httpOnly && cookie.sameSite == SameSiteAttribute.STRICT);

        allowStatus(401); // a poll may be under way
        byRole(AriaRole.BUTTON, "Sign out").click();
        assertThat(byRole(AriaRole.LINK, "Sign in with staff")).isVisible();
    }

    @Test
    void theProviderAcceptsTheClientSecret() {
        securedNode().apply(document.replaceAll("staff|console", "confidential"));
        try {
            signInAs("confidential", "ann");
            assertThat(session()).contains("issuer:confidential/ann");
        } finally {
            allowStatus(401);
            securedNode().http("POST", "/delete?object=Issuer/confidential", "");
        }
    }

    @Test
    void claimsDecideAndAChangedIssuerEndsItsSessions() {
        securedNode().apply(document);
        signInAs("staff", "sre");
        assertThat(session()).contains("\"cluster\":\"operate\"");

        allowStatus(401);
        securedNode()
                .apply(
                        document.replace("- {role: viewer}", "")
                                .replace("value: sre", "value: dev"));
        byRole(AriaRole.LINK, "Sign in with staff").click();
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("match no entry");
    }
}
