package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.ALERT;
import static com.microsoft.playwright.options.AriaRole.BUTTON;
import static com.microsoft.playwright.options.AriaRole.HEADING;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LoginTest extends BrowserTest {
    private static final String PASSWORD = " ein langes Paßwort ";

    @Test
    void aPasswordLeadsToTheLinkedPage() {
        allowStatus(401);
        var _ =
                securedNode()
                        .client()
                        .admin()
                        .access()
                        .createUser("on-call", PASSWORD, List.of("viewer"));
        open(securedNode(), "/nodes");

        page.getByLabel("User").fill("on-call");
        page.getByLabel("Password").fill("not the password");
        page.keyboard().press("Enter");
        assertThat(page.getByRole(ALERT)).containsText("the Access page");
        assertThat(Look.flaws(page, "login")).isEmpty();

        page.getByLabel("Password").fill(PASSWORD);
        page.keyboard().press("Enter");
        assertThat(byRole(BUTTON, "Rebalance"))
                .hasAttribute("title", Pattern.compile("cluster: operate"));

        byRole(BUTTON, "Sign out").click();
        assertThat(byRole(HEADING, "Sign in to Hadron")).isVisible();
    }

    @Test
    void aNarrowTokenMeetsNoRefusalUntilItIsRevoked() {
        securedNode()
                .apply(
                        "{kind: Role, metadata: {name: till}, spec: {allow: [{namespace: default, publish: [sales]}]}}");
        var access = securedNode().client().admin().access();
        page.clock().install();
        open(securedNode(), "/");

        byRole(BUTTON, "Use a token").click();
        page.getByLabel("Token").fill(" " + access.createToken("till", List.of("till")).secret());
        page.keyboard().press("Enter");
        assertThat(page.locator("main")).containsText("Needs the right cluster: view");
        assertThat(page.locator("h1")).hasText("Everything that you may see is flowing");
        assertThat(Look.flaws(page, "few rights")).isEmpty();

        allowStatus(401);
        var _ = access.revokeToken("till");
        page.clock().fastForward(2000);
        assertThat(page.locator("main")).containsText("Your session has ended");
    }
}
