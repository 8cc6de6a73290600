package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.hadron.client.Event;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageWorker;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Loops, calls and limits on the pages of pipelines and instances. */
class LoopPagesTest extends ActionPageTest {
    private static final Event RECORD = Event.record("any", "{}");

    private final List<StageWorker> workers = new ArrayList<>();
    private String namespace = "";

    @AfterEach
    void stopWorkers() {
        workers.forEach(StageWorker::close);
    }

    private void create(String name) {
        namespace = name;
        node().apply(
                        """
                        {kind: Namespace, metadata: {name: %1$s}}
                        ---
                        {kind: Stream, metadata: {namespace: %1$s, name: in}, spec: {offsets: dense}}
                        ---
                        {kind: Stream, metadata: {namespace: %1$s, name: other}, spec: {offsets: dense}}
                        """
                                .formatted(name));
    }

    private void pipeline(String name, String spec) {
        node().apply(
                        "kind: Pipeline\nmetadata: {namespace: %s, name: %s}\nspec:\n%s"
                                .formatted(namespace, name, spec.indent(2)));
    }

    private void work(String pipeline, String stage, StageHandler handler) {
        workers.add(node().client().stage(namespace + "/" + pipeline, stage).handle(handler));
    }

    private void publish(String type, String key) {
        node().http(
                        "POST",
                        "/streams/%s/in/records?type=%s&key=%s".formatted(namespace, type, key),
                        "{}");
    }

    private void awaitFirst(String pipeline, String pattern) {
        String route = "/pipelines/%s/%s/instances/0/0".formatted(namespace, pipeline);
        await().atMost(ConsoleNode.PATIENCE)
                .ignoreExceptionsInstanceOf(AssertionError.class)
                .until(() ->
                        Pattern.compile(pattern).matcher(node().http("GET", route, "")).find());
    }

    private Locator verdict() {
        return page.locator(".notice").first();
    }

    private Locator history() {
        return byRole(AriaRole.LIST, "History");
    }

    @Test
    void aLoopHasAWayBackAndItsInstanceARound() {
        create("looping");
        String review =
                """
                input: in
                triggers: [doc]
                timeout: 90d
                stages:
                - {name: reserve}
                - {name: draft, after: [reserve], uses: [decide.again]}
                - {name: verdict, after: [draft], await: {types: [returned], timeout: 7d}}
                - name: decide
                  after: [verdict]
                  outputs: [{name: final, optional: true}, {name: again, optional: true}]
                  repeat: {with: again, from: draft, max: 10, latest: true}
                - {name: publish, dependencies: [decide.final]}
                """;
        pipeline("review", review);
        work("review", "reserve", _ -> StageOutcome.done());
        work("review", "draft", _ -> StageOutcome.done());
        publish("doc", "d1");
        awaitFirst("review", "\"state\":\"WAITING\"");
        publish("returned", "d1");
        awaitFirst("review", "\"at\":\"decide\"");
        publish("returned", "d1");
        awaitFirst("review", "IGNORED");
        open("/pipelines/looping/review/0/0");
        assertThat(history()).containsText("event ignored");

        pipeline("review", review.replace("reserve", "book"));
        work("review", "decide", _ -> StageOutcome.done().output("again", RECORD));
        awaitFirst("review", "ROUND");
        assertSoon(history(), "decide began round 2");
        assertThat(history()).containsText("decide stays with its revision");
        assertThat(page.locator("main")).containsText("looping/review, round 2");
        assertThat(byRole(AriaRole.GROUP, "Inputs of draft")).containsText("decide.again {}");
        assertThat(verdict()).containsText("timeout cancels the instance in 89d");

        open("/pipelines/looping/review?stage=decide");
        assertThat(page.locator(".graph-viewport .graph-edge.again")).hasCount(1);
        assertThat(page.locator(".graph-rounds")).containsText("up to 10 rounds");
        assertThat(page.locator(".stage-details")).containsText("from draft if decide.again");
        assertThat(page.locator("main")).containsText("could not move to the newest revision");
    }

    @Test
    void aCallLeadsToItsChildAndBack() {
        create("calling");
        pipeline("delivery", "input: other\nstages: [{name: print}]");
        pipeline("fulfil", "input: in\nstages: [{name: deliver, call: delivery}]");
        publish("order", "o1");
        awaitFirst("fulfil", "delivery\",\"id\":\"0/0\"");

        open("/pipelines/calling/fulfil?stage=deliver");
        assertThat(stageCard("deliver", "1 waiting 0 done 0 parked")).isVisible();
        assertThat(page.locator("main"))
                .not()
                .containsText(Pattern.compile("[Nn]o worker|Start a worker"));
        page.locator(".graph").getByRole(AriaRole.LINK).getByText("delivery").click();
        assertThat(page.locator("h1")).containsText("delivery");

        open("/pipelines/calling/fulfil/0/0");
        assertThat(verdict()).containsText("deliver waits for its child calling/delivery 0/0.");
        assertEquals(List.of(), Look.flaws(page, "caller"));
        rowsOf("Children").getByRole(AriaRole.LINK).click();
        assertThat(history()).containsText("Called by calling/fulfil 0/0");
        history().getByRole(AriaRole.LINK).click();
        assertThat(rowsOf("Children")).hasCount(1);

        work("delivery", "print", _ -> StageOutcome.reject("no paper"));
        assertSoon(verdict(), "Its child calling/delivery 0/0 is parked.");
    }

    @Test
    void aTaskThatIsHeldBackNamesItsLimitOrItsTenant() {
        create("limited");
        pipeline(
                "mail",
                "input: in\ntenants: {maxParallel: 2}\nstages: [{name: send, limit: {rate: 1, per: 1d}}]");
        for (int i = 0; i < 4; i++) {
            publish("mail", "acme");
        }
        work("mail", "send", _ -> StageOutcome.done());
        awaitFirst("mail", "\"state\":\"DONE\"");

        open("/pipelines/limited/mail?stage=send");
        assertThat(page.locator(".graph")).containsText("at most 1 in 1d");
        assertThat(page.locator(".graph")).containsText("2 held back");
        open("/pipelines/limited/mail/0/1");
        assertThat(verdict()).containsText("send is held back by its limit of 1");
        open("/pipelines/limited/mail/0/3");
        assertThat(verdict()).containsText("Waits until its tenant runs fewer");

        node().apply(
                        "{kind: Group, metadata: {namespace: limited, name: mailer}, spec: {stream: in, limit: {rate: 100, inFlight: 20}}}");
        open("/groups/limited/mailer");
        assertThat(page.locator("main")).containsText("100/s, 20 in flight");
        assertEquals(List.of(), Look.flaws(page, "limited-group"));
    }
}
