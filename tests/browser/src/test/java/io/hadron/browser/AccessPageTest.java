package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AccessPageTest extends ActionPageTest {

    @Test
    void showsASecretOnceRevokesItsTokenAndAuditsThat() {
        signIn(securedNode(), securedNode().adminToken());
        open(securedNode(), "/access?tab=tokens&q=nightly");
        action("New token").click();
        byRole(AriaRole.TEXTBOX, "Name").fill("nightly");
        byRole(AriaRole.CHECKBOX, "operator").check();
        confirmation().click();
        String secret = byRole(AriaRole.STATUS, "Secret").textContent();
        assertEquals(List.of("operator"), rolesOf(secret));
        page.keyboard().press("Enter");
        assertThat(byRole(AriaRole.STATUS, "Secret")).isFocused();
        confirmDialog();
        assertThat(rowsOf("Tokens")).containsText("operator");
        assertFalse(page.content().contains(secret));

        action("Revoke").click();
        confirmByTyping("nightly");
        assertThat(rowsOf("Tokens")).hasCount(0);
        assertThrows(HadronException.class, () -> rolesOf(secret));

        byRole(AriaRole.TAB, "Roles").click();
        assertThat(byRole(AriaRole.TABLE, "Roles")).containsText("everything");
        String entry = "TOKEN_REVOKE Token/nightly";
        await().atMost(ConsoleNode.PATIENCE)
                .until(() -> securedNode().http("GET", "/cluster/audit", "").contains(entry));
        byRole(AriaRole.TAB, "Audit").click();
        page.getByText(entry).click();
        assertThat(page.locator(".drawer")).containsText("token:admin");
    }

    private List<String> rolesOf(String secret) {
        try (HadronClient client = securedNode().builder().token(secret).connect()) {
            return client.admin().access().whoAmI().roles();
        }
    }

    @Test
    void managesAUserAndNeverCopiesThePassword() {
        signIn(securedNode(), securedNode().adminToken());
        open(securedNode(), "/access?q=helpdesk");
        action("New user").click();
        byRole(AriaRole.TEXTBOX, "Name").fill("helpdesk");
        byRole(AriaRole.CHECKBOX, "viewer").check();
        typeTwice("the first password");
        String curl = PastedLine.of(action("Copy as curl")).text();
        assertTrue(curl.contains("{\"password\":\"PASSWORD\"}") && !curl.contains("first"), curl);
        confirmDialog();

        action("Set password").click();
        typeTwice("the second password");
        confirmDialog();
        String login = "{\"user\":\"helpdesk\",\"password\":\"the second password\"}";
        assertTrue(securedNode().http("POST", "/session", login).contains("user:helpdesk"));

        action("Delete").click();
        confirmByTyping("helpdesk");
        assertThat(rowsOf("Users")).hasCount(0);
    }

    @Test
    void aViewerChangesTheirOwnPasswordAndSignsInAgain() {
        securedNode()
                .http(
                        "POST",
                        "/users/night-shift?role=viewer",
                        "{\"password\":\"the old password\"}");
        var access = securedNode().client().admin().access();
        RequestOptions login =
                RequestOptions.create()
                        .setData(Map.of("user", "night-shift", "password", "the old password"));
        assertThat(page.request().post(securedNode().base() + "/api/v1/session", login)).isOK();
        allowStatus(401);
        open(securedNode(), "/access");
        action("Change my password").click();
        Locator fields = openDialog().locator("[type=password]");
        fields.nth(0).fill("the old password");
        fields.nth(1).fill("the new password");
        fields.nth(2).fill("the new password");
        confirmation().click();
        assertThat(byRole(AriaRole.HEADING, "Sign in to Hadron")).isVisible();
        assertFalse(access.login("night-shift", "the new password").secret().isEmpty());
    }

    private void typeTwice(String password) {
        Locator fields = openDialog().locator("[type=password]");
        fields.first().fill(password);
        assertThat(confirmation()).isDisabled();
        fields.last().fill(password);
    }
}
