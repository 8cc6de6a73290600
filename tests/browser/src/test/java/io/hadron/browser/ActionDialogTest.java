package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ActionDialogTest extends ActionPageTest {
    private static final String AWKWARD =
            "-it's \"$HOME\" `echo x` \\n 100% !! * {a,b} & \t\u001b\u202e\u00e9\nend";

    @Test
    void copiesLinesThatRunAlsoWithoutTheClipboardApi(@TempDir Path home) throws Exception {
        ConsoleNode node = securedNode();
        Map<String, String> shell =
                Map.of(
                        "HADRON_URL",
                        node().url(), // another cluster
                        "HADRON_TOKEN",
                        node.adminToken(),
                        "HOME",
                        home.toString());
        try (Fulfilment orders = new Fulfilment(node, "copied")) {
            orders.park("a", 1, AWKWARD);
            orders.park("b", 2, AWKWARD + "2");
            orders.park("c", 4, "other");
            orders.mend();
            PastedLine.hideClipboardApi(page);
            signIn(node, node.adminToken());
            open(node, "/pipelines/copied/fulfil");

            copyFrom("Retry 1", "Copy as command").runCommand(shell);
            assertEquals(6, orders.figures().instances().parked());
            PastedLine curl = copyFrom("Retry 2", "Copy as curl");
            assertFalse(curl.text().contains(node.adminToken()));
            curl.run(shell);
            assertEquals(4, orders.figures().instances().parked());
            copyFrom("Cancel all", "Copy as command").runCommand(shell);
            assertEquals(4, orders.figures().instances().cancelled());

            open(node, "/pipelines/copied/fulfil/0/2");
            assertThat(byRole(AriaRole.LIST, "History")).containsText("retried · token:");
        }

        open(node, "/documents?ns=copied");
        byRole(AriaRole.TEXTBOX, "Documents")
                .fill("---\nkind: Stream\nmetadata: {name: piped, labels: {a: \"it's $HOME\"}}\n");
        action("Plan").click();
        assertTrue(
                PastedLine.of(action("Copy as curl")).run(shell).contains("Stream/copied/piped"));
        copyFrom("Apply", "Copy as command").runCommand(shell);
        assertTrue(node.http("GET", "/objects/Stream/copied/piped", "").contains("it's $HOME"));
    }

    private PastedLine copyFrom(String action, String form) {
        action(action).click();
        PastedLine line = PastedLine.of(openDialog().getByText(form));
        page.keyboard().press("Escape");
        return line;
    }

    @Test
    void passesAnyTextThroughTheShellUnchanged() throws Exception {
        open("/documents");
        List<String> words =
                List.of(AWKWARD, "~", "#", "=ls", "a\r\n\n", "'", "\ud83d\ude00", "\u00017");
        String input = AWKWARD + "\0" + "1\r\n";
        String line =
                (String)
                        page.evaluate(
                                "async given => (await import('./kit/shell.js')).commandLine(...given)",
                                List.of(words, input));

        assertFalse(Pattern.compile("[\\p{C}&&[^\n]]").matcher(line).find(), line);
        assertEquals(
                words.size() + "\0" + String.join("\0", words) + "\0" + input,
                new PastedLine(line).run(Map.of()));
    }

    @Test
    void disablesAViewersActionsAndNamesTheMissingRight() {
        ConsoleNode node = securedNode();
        try (Fulfilment orders = new Fulfilment(node, "viewed")) {
            orders.park("private-key", 1, "private reason");
            signIn(
                    node,
                    node.client()
                            .admin()
                            .access()
                            .createToken("onlooker", List.of("viewer"), null)
                            .secret());
            open(node, "/pipelines/viewed/fulfil");
            assertForbidden("Pause", "manage on viewed/fulfil or cluster: operate");
            assertForbidden("Retry all 1", "manage on viewed/fulfil or cluster: operate");
            assertForbidden("Cancel all", "manage on viewed/fulfil");
            action("Cancel all").press("Enter");
            assertThat(page.getByText("Needs the right manage on viewed/fulfil.")).isVisible();
            assertThat(openDialog()).hasCount(0);

            byRole(AriaRole.LINK, orders.firstId()).click();
            assertForbidden("Retry", "manage on viewed/fulfil or cluster: operate");
            assertThat(page.getByText("Needs the right consume on viewed/orders.")).isVisible();
            open(node, "/documents?object=Stream/viewed/orders");
            assertForbidden("Plan", "manage, connectors, jobs, accounts, or plugins");
            assertForbidden("Delete", "manage on viewed/orders");
            open(node, "/access?tab=tokens");
            assertForbidden("New token", "cluster: admin");
        }
    }

    private void assertForbidden(String action, String right) {
        assertThat(action(action)).isDisabled();
        assertThat(action(action)).hasAccessibleDescription("Needs the right " + right + ".");
    }

    @Test
    void followsThePatternsOfARole() {
        ConsoleNode node = securedNode();
        node.apply(
                """
                kind: Role
                metadata: {name: patterns}
                spec:
                  allow:
                    - {namespace: "team-*", manage: ["ful*"], publish: [orders]}
                    - {namespace: "*", consume: ["*"]}
                    - {topics: ["a.*"], topicsSend: ["b.>"]}
                """);
        signIn(
                node,
                node.client()
                        .admin()
                        .access()
                        .createToken("patterns", List.of("patterns"), null)
                        .secret());
        open(node, "/transactions");
        assertThat(page.getByText("Needs the right cluster: view.")).isVisible();

        List<String> allowed =
                List.of(
                        "manage team-a/fulfil",
                        "publish team-a/orders",
                        "consume x/y",
                        "topicsListen a.*",
                        "topicsSend b.c.d");
        List<String> refused =
                List.of(
                        "manage other/fulfil",
                        "publish team-a/orders2",
                        "consume _hadron/audit",
                        "topicsListen a.>",
                        "topicsListen b.c",
                        "topicsSend b");
        assertEquals(
                allowed,
                page.evaluate(
                        """
                        async lists => {
                          const {missingRight, need} = await import('./kit/rights.js');
                          return lists.flat().filter(each => !missingRight([need(...each.split(' '))]));
                        }\
                        """,
                        List.of(allowed, refused)));
    }

    @Test
    void showsAFailureWithItsAdviceAndItsOutcome() {
        new Fulfilment(node(), "refusing").close();
        allowStatus(409);
        allowStatus(502);
        open("/documents?object=Stream/refusing/orders");
        action("Delete").click();
        page.getByLabel("to confirm").fill("refusing/order");
        assertThat(confirmation()).isDisabled();
        page.getByLabel("to confirm").fill("refusing/orders");
        confirmation().click();
        assertThat(openDialog().getByRole(AriaRole.ALERT))
                .containsText(Pattern.compile("refused.*refusing/fulfil.*Next: .*DEFINITE"));

        page.route(
                Pattern.compile("/delete"),
                proxy -> proxy.fulfill(new Route.FulfillOptions().setStatus(502)));
        confirmation().click();
        assertThat(openDialog()).containsText("Outcome unknown: it may have taken effect.");

        page.evaluate("location.hash = '/pipelines?ns=refusing'");
        assertThat(page.locator(".toast"))
                .containsText(
                        "check the result",
                        new LocatorAssertions.ContainsTextOptions().setIgnoreCase(true));
    }
}
