package io.hadron.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.StageOutcome;
import io.hadron.gateway.Http;
import io.hadron.gateway.Reply;
import io.hadron.gateway.TestNode;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
@Tag("slow")
class AdminRoutesTest {
    private static final String ORDERS = "# für alle\nkind: Stream\nmetadata: {name: orders}\n";

    private final TestNode node = TestNode.secured();
    private final Http http = node.http();
    private final String namespace = node.namespace();
    private final String here = "?namespace=" + namespace;
    private final String orders = namespace + "/orders";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void documentsWorkAsWindowsSavesThem(Charset charset) {
        byte[] file = ("\ufeff" + ORDERS.replace("\n", "\r\n")).getBytes(charset);

        assertThat(http.post("/apply" + here, file).ok().at("/summary/create").asInt())
                .isEqualTo(1);
    }

    @Test
    void aDamagedBodyGetsItsCause() {
        assertThat(
                        http.post("/apply", ORDERS.getBytes(StandardCharsets.ISO_8859_1))
                                .error(400)
                                .toString())
                .contains("line 1 is not UTF-8");
        assertThat(
                        http.with("Content-Type", "application/x-www-form-urlencoded")
                                .post("/apply", ORDERS.replace("\n", ""))
                                .error(400)
                                .toString())
                .contains("--data-binary");
        http.post("/apply").error(400);
        http.post("/lint", "#\n".repeat(600_000)).error(413);
        http.post("/lint?namespace=A", ORDERS).error(400);
    }

    @Test
    void aMissingOrMalformedNamespaceIsNamed() {
        assertThat(http.post("/streams/orders/records", "a").error(404).toString())
                .contains("/streams/default/orders/records");
        http.get("/groups?namespace=Shop").error(400);
    }

    @Test
    void onlyPlanAnswersProblemsWithSuccess() {
        String wrong = ORDERS + "spec: {partitions: many}\n";

        assertThat(
                        List.of(
                                http.post("/plan", wrong).ok(),
                                http.post("/lint", wrong).error(422),
                                http.post("/apply", wrong).error(422)))
                .allSatisfy(
                        answer -> assertThat(answer.at("/problems/0/line").asInt()).isEqualTo(4));
    }

    @Test
    void theAdviceOfConflictsWorks() {
        assertThat(http.put("/streams/" + orders + "?retention=7").error(400).toString())
                .contains("write 7d");
        http.put("/streams/" + orders + "?retention=7d").ok();
        String document = "/objects/Stream/" + orders + "?o=yaml";
        assertThat(
                        http.put("/streams/" + orders + "?retention=1d")
                                .error(409)
                                .path("advice")
                                .asText())
                .contains(document);

        String edited = http.get(document).text().replace("7d", "1d");
        String allowance = "allowDataLoss=Stream/" + orders;
        assertThat(http.post("/apply", edited).error(409).toString())
                .contains(allowance)
                .doesNotContain("--");
        http.post("/apply?" + allowance, edited).ok();

        String delete = "/delete?object=Stream/" + orders;
        assertThat(http.post(delete).error(409).toString())
                .contains("allowDataLoss=true")
                .doesNotContain("--");
        http.post(delete + "&allowDataLoss=true").ok();
        http.post(delete).error(404);
        http.post(delete + "&ignoreNotFound=true").ok();
    }

    @Test
    void aBranchKeepsOrPrunesWhatItsFilesLack() {
        String apply = "/apply" + here + "&branch=" + namespace + "&revision=";
        String renamed = ORDERS.replace("orders", "sales");
        http.post(apply + 1, ORDERS).ok();

        assertThat(http.post(apply + 2, renamed).error(409).toString())
                .contains("Stream/" + orders, "prune", "keep");
        http.post(apply + "2&prune=true&keep=true", renamed).error(400);
        http.post(apply + "2&keep=true", renamed).ok();
        http.get("/objects/Stream/" + orders).ok();
        http.post(apply + "3&prune=true&allowDataLoss=Stream/" + orders, renamed).ok();

        assertThat(node.client().admin().get("Stream", namespace, ""))
                .map(stream -> stream.ref().name())
                .containsExactly("sales");
    }

    @Test
    void aRequestHasTheRightsOfItsCaller() {
        Http viewer = node.http(node.token("viewer"));

        assertThat(node.http("").get("/cluster").error(401).path("advice").asText())
                .contains("Bearer");
        assertThat(viewer.send("HEAD", "/cluster", new byte[0]))
                .extracting(Reply::status, Reply::text)
                .containsExactly(200, "");
        viewer.put("/streams/" + orders).error(403);
        viewer.post("/apply" + here, ORDERS).error(403);
        viewer.post("/nodes/1/cordon").error(403);
        viewer.post("/tokens/mine?role=admin").error(403);
        http.with("Sec-Fetch-Site", "cross-site").put("/streams/" + orders).error(403);
        assertThat(viewer.get("/streams" + here).ok()).isEmpty();
    }

    @Test
    void aGroupIsSuggestedAndItsTimesAreUtc() {
        node.apply(
                namespace,
                ORDERS + "---\n{kind: Group, metadata: {name: billing}, spec: {stream: orders}}");

        assertThat(http.get("/groups/" + namespace + "/biling").error(404).path("advice").asText())
                .contains("Did you mean billing?")
                .doesNotContain("hadron ");
        assertThat(
                        http.post("/groups/" + namespace + "/billing/seek?to=2020-01-02T03:04")
                                .notes()
                                .getFirst())
                .contains("2020-01-02T03:04:00Z", "UTC");
    }

    @Test
    void aUserNeedsTheOldPassword() {
        String user = "/users/" + namespace;
        assertThat(
                        http.post(user + "?role=viewer", "{\"password\":unquoted}")
                                .error(400)
                                .toString())
                .doesNotContain("unquoted");
        http.post(user + "?role=viewer", "{\"password\":\"the first password\"}").ok();
        String cookie =
                node.http("")
                        .post(
                                "/session",
                                "{\"user\":\""
                                        + namespace
                                        + "\",\"password\":\"the first password\"}")
                        .header("Set-Cookie");
        Http own = node.http("").with("Cookie", cookie.substring(0, cookie.indexOf(';')));
        String change = "{\"password\":\"the second password\"";

        own.put(user + "/password", change + "}").error(400);
        own.put(user + "/password", change + ",\"oldPassword\":\"a wrong password\"}").error(403);
        own.put(user + "/password", change + ",\"oldPassword\":\"the first password\"}").ok();
    }

    @Test
    void allParkedInstancesAreMoreThanThePage() {
        node.apply(
                namespace,
                ORDERS
                        + "spec: {partitions: 2}\n---\n{kind: Pipeline, metadata: {name: ship}, spec: {input: orders, stages: [{name: pack}]}}");
        String pipeline = "/pipelines/" + namespace + "/ship";
        int count = 1_010;
        http.with("Content-Type", "application/x-ndjson")
                .post(
                        "/streams/" + orders + "/records",
                        IntStream.range(0, count)
                                .mapToObj(i -> "{\"key\":\"" + i + "\",\"value\":\"v\"}\n")
                                .collect(Collectors.joining()))
                .ok();
        Callable<Boolean> allParked = () -> http.get(pipeline).ok().path("parked").asInt() == count;

        try (var _ =
                node.client()
                        .stage(namespace + "/ship", "pack")
                        .handle(_ -> StageOutcome.reject("no"))) {
            TestNode.until(allParked);
            Reply page = http.get(pipeline + "/instances?parked=true");
            assertThat(page.ok()).hasSize(1_000);
            assertThat(page.notes()).singleElement().asString().contains("raise limit");

            http.post(pipeline + "/retry").error(400);
            assertThat(http.post(pipeline + "/retry?parked=true").ok().path("retried").asInt())
                    .isEqualTo(count);
            TestNode.until(allParked);
        }
        Reply partial = http.post(pipeline + "/cancel?instance=0/99999&instance=0/1");
        partial.error(404);
        assertThat(partial.json().at("/result/cancelled").asInt()).isEqualTo(1);
        assertThat(
                        http.post(pipeline + "/cancel?parked=true&stage=pack")
                                .ok()
                                .path("cancelled")
                                .asInt())
                .isEqualTo(count - 1);
    }
}
