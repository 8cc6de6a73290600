package io.hadron.gateway.deadletter;

import static io.hadron.gateway.TestNode.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.StartAt;
import io.hadron.gateway.Http;
import io.hadron.gateway.Reply;
import io.hadron.gateway.TestNode;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.Json;
import io.hadron.operations.deadletter.Allowance;
import io.hadron.operations.deadletter.DeadLetterOperations;
import io.hadron.operations.deadletter.LetterOwner;
import io.hadron.operations.deadletter.RedriveOrder;
import io.hadron.operations.deadletter.SentBefore;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@Tag("slow")
class DeadLetterRoutesTest {
    private final TestNode node = TestNode.secured();
    private final Http http = node.http();
    private final String shop = node.namespace();
    private final String letters = "/dlq/" + shop + "/billing";

    @BeforeEach
    void openShop() {
        node.apply(
                shop,
                """
                {kind: Stream, metadata: {name: orders}}
                ---
                {kind: Stream, metadata: {name: dead}, spec: {partitions: 2}}
                ---
                {kind: Group, metadata: {name: billing}, spec: {stream: orders, deadLetter: dead}}
                """);
    }

    /** Writes letters with the values 0, 1, 2 and so on. Every third has the reason tax. */
    private void write(int count, int partitions) {
        try (Publisher dead = node.client().publisher(shop + "/dead")) {
            for (int i = 0; i < count; i++) {
                var _ =
                        dead.publishAsync(
                                Event.record("k", "" + i)
                                        .partition(i % partitions)
                                        .header("hadron-dl-group", "billing")
                                        .header("hadron-dl-stream", shop + "/orders")
                                        .header("hadron-dl-reason", i % 3 == 0 ? "tax" : "card"));
            }
        }
    }

    private List<String> shown(String query, String field) {
        List<String> all = new ArrayList<>();
        String cursor = "";
        do {
            Reply page = http.get(letters + "?" + query + "&cursor=" + cursor);
            page.ok().forEach(row -> all.add(row.path(field).asText()));
            cursor = page.header("Hadron-Cursor");
        } while (!cursor.isEmpty());
        return all;
    }

    private ArrayNode redrive(String query) {
        ArrayNode parts = Json.array();
        JsonNode part = Json.object();
        do {
            part =
                    http.post(
                                    letters
                                            + "/redrive?"
                                            + query
                                            + "&cursor="
                                            + part.path("cursor").asText())
                            .ok();
            parts.add(part);
        } while (part.path("more").asBoolean());
        return parts;
    }

    private static int sum(JsonNode parts, String field) {
        return parts.findValues(field).stream().mapToInt(JsonNode::asInt).sum();
    }

    private long orders() {
        return node.client()
                .admin()
                .offsets(shop + "/orders", StartAt.first())
                .getFirst()
                .records();
    }

    @Test
    void aCallerWhoMayReadNoRecordGetsExactCounts() {
        write(7, 2);
        Http viewer = node.http(node.token("viewer"));
        viewer.get(letters).error(403);
        viewer.post(letters + "/redrive").error(403);
        assertThat(sum(viewer.get("/dlq?namespace=" + shop).ok(), "records")).isEqualTo(7);
        until(() ->
                viewer.get("/findings?namespace=" + shop).text().contains("7 new dead letters"));
        assertThat(http.post(letters + "/purge").ok().path("purged").asInt()).isEqualTo(7);
        assertThat(sum(viewer.get("/dlq?namespace=" + shop).ok(), "toRedrive")).isZero();
    }

    @Test
    void oneLetterThenAReasonThenAllSendEachOnce() {
        write(9, 2);
        assertThat(shown("count=2", "value"))
                .containsExactly("0", "2", "4", "6", "8", "1", "3", "5", "7");
        String letter = "letter=" + shown("reason=card", "letter").get(1);
        http.post(letters + "/redrive?" + letter + "&letter=0/99").error(404);
        http.post(letters + "/redrive?letter=").error(400);
        http.get(letters + "?cursor=9.0.1").error(400);
        http.get(letters + "?pipeline=true").error(404);
        assertThat(sum(redrive(letter), "redriven")).isOne();
        assertThat(sum(redrive(letter), "sentBefore")).isOne();
        assertThat(shown("state=sent", "value")).containsExactly("4");
        assertThat(sum(redrive("reason="), "redriven")).isZero();
        assertThat(sum(redrive("reason=tax"), "redriven")).isEqualTo(3);
        JsonNode reasons =
                await().atMost(TestNode.PATIENCE)
                        .pollDelay(Duration.ZERO)
                        .until(
                                () -> http.get(letters + "/reasons").ok(),
                                all -> all.path("complete").asBoolean())
                        .path("reasons");
        assertThat(reasons.findValuesAsText("letters")).containsExactly("6", "3");
        assertThat(reasons.findValuesAsText("waiting")).containsExactly("5", "0");

        ArrayNode astray = redrive("to=gone");
        assertThat(sum(astray, "kept")).isEqualTo(5);
        assertThat(astray.findValuesAsText("letter"))
                .hasSameElementsAs(shown("state=waiting", "letter"));
        assertThat(sum(redrive("count=2"), "redriven")).isEqualTo(2);
        assertThat(sum(redrive("count=99"), "redriven")).isEqualTo(3);
        assertThat(orders()).isEqualTo(9);
    }

    @Test
    void twoRedrivesAtOnceSendAllTheirMatchesBeyondTheWindowOfTheGroup() {
        write(1_650, 1);
        var tax =
                CompletableFuture.supplyAsync(
                        () -> redrive("reason=tax"), Thread::startVirtualThread);
        assertThat(sum(redrive("reason=card"), "redriven")).isEqualTo(1_100);
        assertThat(sum(tax.join(), "redriven")).isEqualTo(550);
        assertThat(orders()).isEqualTo(1_650);
    }

    @Test
    void aRedriveGoesOnAfterItsTimeAndLeavesLaterLettersAlone() {
        write(150, 1);
        JsonNode first = partWithoutTime("", new SentBefore());
        assertThat(first.path("more").asBoolean()).isTrue();
        write(5, 1);
        for (JsonNode part = first; part.has("cursor"); ) {
            part = http.post(letters + "/redrive?cursor=" + part.path("cursor").asText()).ok();
        }
        assertThat(orders()).isEqualTo(150);
        assertThat(shown("state=waiting", "value")).hasSize(5);
    }

    @Test
    void aSearchOfTheTargetGoesOnInTheNextPartAndFindsLaterCopies() {
        write(2, 1);
        String letter = redrive("to=gone").findValuesAsText("letter").getFirst();
        String records = "/streams/" + shop + "/orders/records";
        for (int i = 0; i < 3; i++) {
            http.post(records, "other").ok();
        }
        SentBefore search = new SentBefore();
        JsonNode part = partWithoutTime("", search);
        assertThat(part.path("redriven").asInt()).isZero();

        // Another redrive sends a letter, and dies before it can mark it.
        http.post(records + "?header=hadron-redriven-from=" + shop + "/dead/" + letter, "copy")
                .ok();
        while (part.has("cursor")) {
            part = partWithoutTime(part.path("cursor").asText(), search);
        }

        assertThat(orders()).isEqualTo(5);
        assertThat(shown("state=sent", "value")).hasSize(2);
    }

    private JsonNode partWithoutTime(String cursor, SentBefore search) {
        return Json.tree(
                DeadLetterOperations.redrive(
                                new DirectCall(node.client(), TestNode.PATIENCE, ZoneOffset.UTC),
                                new LetterOwner(false, shop, "billing", "orders", "dead"),
                                new RedriveOrder(
                                        null, Long.MAX_VALUE, List.of(), null, cursor, false),
                                new Allowance(
                                        Deadline.after(Duration.ZERO),
                                        Allowance.unlimited().memory()),
                                search)
                        .json());
    }

    private record DirectCall(HadronClient client, Duration timeout, ZoneId zone) implements Call {
        @Override
        public void say(String text) {}
    }
}
