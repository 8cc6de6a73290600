package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WorkflowPagesTest extends ActionPageTest {

    private Locator verdict() {
        return page.locator(".notice").first();
    }

    private Locator lane(String stage) {
        return byRole(AriaRole.GROUP, stage);
    }

    private Locator history() {
        return byRole(AriaRole.LIST, "History");
    }

    @Test
    void anExpiredWaitIsRetriedWithALongerLimitAndRaisesNoAlarm() {
        try (OrderWorkflow orders = new OrderWorkflow(node(), "approving", "100ms")) {
            orders.publish("order.created", "suspect");
            orders.awaitRow("suspect", "PARKED");
            orders.limitApproval("2d");
            open("/pipelines/approving/fulfil/0/1");
            assertThat(verdict()).containsText("Parked at approval");
            assertThat(history()).containsText("approval wait failed after");
            assertThat(history()).containsText("output suspect: for later stages only");

            action("Retry").click();
            page.getByLabel("Use the latest revision").check();
            confirmDialog();
            assertSoon(verdict(), "approval waits for order.approved. It gives up in");
            assertThat(page.getByRole(AriaRole.TIMER)).hasText(Pattern.compile("in [12]d"));
            assertThat(history()).containsText("moved to revision");

            open("/pipelines/approving/fulfil");
            assertGraph();

            orders.publish("order.approved", "suspect");
            orders.awaitRow("suspect", "DONE");
            open("/pipelines/approving/fulfil/0/1");
            assertThat(history()).containsText("approval waited");
            assertThat(lane("pick")).containsText("3/3");
            assertThat(lane("refund")).containsText("Skipped");
        }
    }

    private void assertGraph() {
        stageCard("approval", "1 waiting 0 done 0 parked").click();
        assertThat(page.locator(".graph")).containsText("up to 2d for order.approved");
        assertThat(page.locator(".graph-condition"))
                .hasText(
                        new String[] {
                            "if fraud.suspect", "for each of charge.items", "if pick or ship fails"
                        });
        assertThat(page.locator(".graph-viewport .graph-sign"))
                .hasText(new String[] {"?", "n", "1", "!", "!"});
        assertThat(rowsOf("Instances")).containsText("Waiting");
        assertThat(page.locator("main"))
                .not()
                .containsText(Pattern.compile("[Nn]o worker|Start a worker"));
        assertThat(page.locator("main .warning")).hasCount(0);

        stageCard("charge", "0 ready 0 running 0 parked").click();
        assertThat(page.locator(".stage-details")).containsText("items (a list, no stream)");
    }

    @Test
    void aFailedItemAndACancellationAreCompensated() {
        try (OrderWorkflow orders = new OrderWorkflow(node(), "refunding", "2d")) {
            orders.publish("order.created", "sold-out");
            orders.publish("order.created", "unsent");
            orders.awaitRow("sold-out", "COMPENSATED");
            open("/find?ns=refunding&key=sold-out");
            rowsOf("Instances").getByText("Compensated").click();
            assertThat(verdict()).containsText("pick has done 2 of 3 items, and given up 1.");
            assertThat(verdict()).containsText("empty shelf");
            assertThat(history()).containsText("pick item 1: attempt 1 failed");
            assertThat(history()).containsText("output items: 3 records");
            assertThat(lane("approval")).containsText(Pattern.compile("Skipped.*fraud.suspect"));
            assertThat(lane("pick")).containsText("Failed");
            assertThat(lane("ship")).containsText("Stopped");
            assertEquals(List.of(), Look.flaws(page, "compensated"));

            orders.awaitRow("unsent", "no truck");
            open("/pipelines/refunding/fulfil/0/2");
            action("Cancel instance").click();
            assertThat(page.getByLabel("to confirm")).isFocused();
            confirmByTyping("0/2");
            orders.awaitRow("unsent", "CANCELLED");
            orders.limitApproval("3d");
            assertSoon(lane("refund"), "Done");
            assertThat(verdict()).containsText("with compensation");

            // A rerun from the stopped stage would ship an order that was refunded.
            action("Rerun").click();
            assertThat(byRole(AriaRole.COMBOBOX, "Stages")).hasValue("");
            page.getByLabel("Use the latest revision").check();
            confirmDialog();
            assertSoon(history(), "moved to revision");
        }
    }

    @Test
    @Tag("campaign")
    void ordersForAllParkedInstancesTellOfARevisionThatDoesNotFitAndCompensate() {
        String documents =
                """
                {kind: Namespace, metadata: {name: unfit}}
                ---
                {kind: Stream, metadata: {namespace: unfit, name: in}}
                ---
                kind: Pipeline
                metadata: {namespace: unfit, name: line}
                spec:
                  input: in
                  triggers: [begin]
                  stages:
                    - {name: nap, await: {timeout: 100ms}}
                    - {name: reply, after: [nap], await: {types: [reply], timeout: 100ms}}
                    - {name: pack, after: [reply]}
                    - {name: undo, onFailure: [pack]}
                """;
        node().apply(documents);
        node().http("POST", "/streams/unfit/in/records?type=begin&key=a", "{}");
        open("/pipelines/unfit/line");
        assertThat(page.locator(".graph")).containsText("sleeps 100ms");
        action("Retry all 1").click();
        node().apply(documents.replace("nap", "doze"));
        page.getByLabel("Use the latest revision").check();
        allowStatus(409);
        confirmation().click();
        assertThat(openDialog()).containsText("1 instance stays parked");
        action("Back").click();

        action("Cancel all").click();
        confirmByTyping("unfit/line");
        open("/pipelines/unfit/line/0/1");
        assertThat(verdict()).containsText("with compensation, which has not ended yet");
        assertThat(verdict()).containsText("The stage undo has no worker");
        action("Abandon instance").click();
        assertThat(openDialog()).containsText("Its compensation stops too.");
    }
}
