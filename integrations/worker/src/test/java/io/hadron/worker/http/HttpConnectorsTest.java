package io.hadron.worker.http;

import static io.hadron.worker.OneConnector.withLastRetry;
import static io.hadron.worker.TestCluster.await;
import static io.hadron.worker.http.Receiver.CLOSE;
import static io.hadron.worker.http.Receiver.answer;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.operations.work.Report;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.worker.OneConnector;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import io.hadron.worker.Worker;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class HttpConnectorsTest {
    private static final String HOOK = "sink: webhook, input: in, account: a, ";
    private final Receiver receiver = new Receiver();

    private static final TestCluster CLUSTER = TestCluster.start();
    private final Tenant tenant = CLUSTER.namespace();
    private final OneConnector connector = new OneConnector(tenant);

    @AfterEach
    void stopWorkers() {
        tenant.close();
        receiver.close();
    }

    @AfterAll
    static void stopNode() {
        CLUSTER.close();
    }

    private Worker start(String account, String spec) throws IOException {
        connector.apply(
                "Account",
                "a",
                "endpoint: 'http://127.0.0.1:"
                        + receiver.listen(new ServerSocket())
                        + "/v1', "
                        + account);
        connector.apply(spec);
        return patientWorker();
    }

    private Worker patientWorker() {
        return tenant.worker(
                tenant.options("w").slots(2).timing(withLastRetry(Duration.ofSeconds(2))));
    }

    private void secret(String name, String text) throws IOException {
        Files.writeString(tenant.secrets().resolve(name), text);
    }

    @Test
    void aWebhookPostsValueTypePositionAndSecretsOnceTheSecretsAreRight() throws Exception {
        receiver.answers =
                request ->
                        answer(
                                request.head().contains("authorization: Bearer second-token")
                                        ? "200 OK"
                                        : "401 No",
                                "");
        connector.publish(Stream.of(Event.ofType("paid", "{}").header("ce_note", "a\r\nb")));
        Worker worker = start("secrets: {authorization: token}", HOOK + "config: {path: events}");
        connector.awaitError(worker, Report.Health.PARKED, "The secret token is missing");
        secret("token", "first-line\nsecond-line");
        connector.awaitError(worker, Report.Health.PARKED, "not one line");
        assertThat(receiver.requests).isEmpty();
        secret("token", "Bearer first-token\r\n");
        connector.awaitError(worker, Report.Health.RETRYING, "answered 401");
        secret("token", "Bearer second-token\n");
        connector.awaitLag(0);

        assertThat(receiver.of("{}").getLast().head())
                .contains(
                        "POST /v1/events HTTP/1.1",
                        "Idempotency-Key: c/" + tenant.records("in").getFirst().recordId(),
                        "Content-Type: application/json",
                        "ce-type: paid",
                        "ce-note: a%0D%0Ab");
        assertThat(receiver.connections).hasValueLessThan(receiver.requests.size());
        assertThat(connector.parked()).isEmpty();
    }

    @Test
    void oneRefusedWebhookBlocksNoOtherAndRetryAfterIsObeyed() throws Exception {
        secret("token", "Bearer hidden-token");
        receiver.answers =
                request ->
                        switch (request.body()) {
                            case "429" ->
                                    answer(
                                            receiver.of("429").size() == 1
                                                    ? "429 Slow\r\nRetry-After: 1"
                                                    : "200 OK",
                                            "");
                            case "307" ->
                                    answer(
                                            "307 Moved\r\nLocation: /moved\r\nRetry-After: 3600",
                                            "");
                            default -> answer(request.body() + " X", "you sent hidden-token");
                        };
        connector.publish("307", "429", "400", "413", "422", "200");
        start("secrets: {authorization: token}", HOOK + "parallel: 1");
        connector.awaitLag(1);

        List<Receiver.Request> slowed = receiver.of("429");
        assertThat(slowed.get(1).nanos() - slowed.get(0).nanos())
                .isGreaterThanOrEqualTo(1_000_000_000);
        assertThat(receiver.requests)
                .extracting(Receiver.Request::body)
                .containsExactlyInAnyOrder("307", "429", "400", "413", "422", "200", "429");
        assertThat(connector.parked())
                .extracting(Message::valueText)
                .containsExactly("400", "413", "422");
        assertThat(connector.parked().getFirst().header("hadron-dl-reason"))
                .contains("answered 400 (you sent")
                .doesNotContain("hidden-token");
    }

    @Test
    void aNewerValueWaitsUntilTheOlderOneOfItsKeyHasArrived() throws Exception {
        receiver.answers =
                request ->
                        answer(
                                request.body().equals("old") && receiver.of("old").size() < 3
                                        ? "503 Busy"
                                        : "200 OK",
                                "");
        connector.publish(Stream.of("old", "new").map(price -> Event.record("sku", price)));

        start("", HOOK);

        connector.awaitLag(0);
        assertThat(receiver.requests)
                .extracting(Receiver.Request::body)
                .containsExactly("old", "old", "old", "new");
    }

    @Test
    void retryAfterMayBeADateOfTheServersClock() {
        assertThat(
                        Answer.retryAfter(
                                "Sun, 06 Nov 1994 08:51:00 GMT", "Sun, 06 Nov 1994 08:49:00 GMT"))
                .hasMinutes(2);
        assertThat(Answer.retryAfter("soon".repeat(20), "")).isZero();
    }

    @Test
    void answersOfEveryFramingReachTheOutputAndBrokenOnesAreRepeated() throws Exception {
        Map<String, String> first =
                Map.of(
                        "chunked",
                                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nch\r\n5\r\nunked\r\n0\r\n\r\n",
                        "hinted", "HTTP/1.1 103 Hints\r\n\r\n" + answer("200 OK", "hinted"),
                        "old", "HTTP/1.0 200 OK\r\n\r\nold" + CLOSE,
                        "closed", answer("200 OK", "closed") + CLOSE,
                        "twice", answer("200 OK", "twice") + answer("200 OK", "surplus"),
                        "cut", "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nx" + CLOSE,
                        "garbage", "SSH-2.0\r\n",
                        "silent", "");
        receiver.answers =
                request ->
                        receiver.of(request.body()).size() == 1
                                ? first.getOrDefault(request.body(), "")
                                : answer("200 OK", request.body());
        connector.publish(
                "chunked", "hinted", "old", "closed", "twice", "cut", "garbage", "silent");
        start("", HOOK + "parallel: 1, output: out, timeout: 1s");
        connector.awaitLag(0);
        await("the outputs", () -> tenant.values("out").size() >= first.size());
        assertThat(tenant.values("out")).containsExactlyInAnyOrderElementsOf(first.keySet());
    }

    @Test
    void theStatusCountsAlsoIfItComesEarlyOrItsBodyNeverEnds() throws Exception {
        receiver.answers =
                request ->
                        switch (request.body()) {
                            case "" -> answer("413 Large", "") + Receiver.STALL;
                            case "cut" -> "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nx" + CLOSE;
                            case "lf" -> "HTTP/1.1 200 OK\nContent-Length: 0\n\n";
                            case "open" -> "HTTP/1.1 200 OK\r\n\r\n";
                            default -> "HTTP/1.1 200 OK\r\n\r\n" + "x".repeat(200_000);
                        };
        connector.apply("Stream", "in", "maxRecordSize: 8MiB");
        connector.publish("small", "cut", "lf", "open", "x".repeat(20_000), "x".repeat(8 << 20));
        start("", HOOK);
        connector.awaitLag(0);
        assertThat(connector.parked())
                .extracting(parked -> parked.header("hadron-dl-reason"))
                .singleElement()
                .asString()
                .contains("answered 413");
    }

    @Test
    void tlsChecksTheAuthorityAndTheName() throws Exception {
        CertificateFolder folder = new CertificateFolder(tenant.files());
        folder.create(List.of("127.0.0.1", "other.test"), List.of());
        secret("ca.pem", Files.readString(folder.authority()));
        String right = secureEndpoint(folder, "127.0.0.1");
        connector.apply("Account", "a", right);
        connector.apply(HOOK);
        connector.publish("a");
        Worker worker = patientWorker();
        connector.awaitError(worker, Report.Health.RETRYING, "give the Account the secret ca");
        connector.apply(
                "Account", "a", secureEndpoint(folder, "other.test") + ", secrets: {ca: ca.pem}");
        connector.awaitError(worker, Report.Health.RETRYING, "No subject alternative names");
        assertThat(receiver.requests).isEmpty();
        connector.apply("Account", "a", right + ", secrets: {ca: ca.pem}");
        connector.awaitLag(0);
        assertThat(receiver.of("a").getFirst().head()).noneMatch(line -> line.startsWith("ca:"));
    }

    private String secureEndpoint(CertificateFolder folder, String name) throws IOException {
        JdkSslContext tls =
                (JdkSslContext)
                        SslContextBuilder.forServer(
                                        folder.nodeCertificate(name).toFile(),
                                        folder.nodeKey(name).toFile())
                                .sslProvider(SslProvider.JDK)
                                .build();
        return "endpoint: 'https://127.0.0.1:"
                + receiver.listen(tls.context().getServerSocketFactory().createServerSocket())
                + "'";
    }

    @Test
    void aCountingServerSeesTheAccountsRateFromTwoConnectorsOnThreeWorkers() throws Exception {
        String spec = HOOK + "parallel: 2, ordering: none";
        Worker worker = start("rate: 200", spec);
        connector.apply("Connector", "second", spec);
        tenant.worker("w2", 1);
        tenant.worker("w3", 1);
        connector.awaitMembers(3);
        long begun = System.nanoTime();
        connector.publishNumbers(130);
        await("all calls", () -> receiver.requests.size() >= 260);
        assertThat(receiver.requests.stream().filter(request -> request.nanos() - begun < 1e9))
                .hasSizeLessThanOrEqualTo(220);
        connector.awaitWork(worker, work -> work.throttledMs() > 0);
    }

    @Test
    void theSourceMakesOneRecordForEachChangedAnswerAlsoOnAnotherWorker() throws Exception {
        List<String> pages = List.of("a", "a", "error", "a", "b", "b", "a");
        receiver.answers =
                _ -> {
                    String page = pages.get(Math.min(receiver.requests.size(), pages.size()) - 1);
                    return answer(
                            page.equals("error")
                                    ? "500 Oops"
                                    : "200 OK\r\nContent-Type: text/plain",
                            page);
                };
        Worker worker =
                start(
                        "",
                        "source: http, account: a, output: out, config: {path: prices, poll: 10ms}");
        await("all pages", () -> receiver.requests.size() > pages.size());
        worker.close();
        int before = receiver.requests.size();
        tenant.worker("w2", 2);
        await("further polls", () -> receiver.requests.size() > before + 1);
        assertThat(tenant.values("out")).containsExactly("a", "b", "a");
        assertThat(tenant.records("out").getFirst().contentType()).isEqualTo("text/plain");
        assertThat(receiver.requests.getFirst().head()).contains("GET /v1/prices HTTP/1.1");
    }

    @Test
    void anAnswerIsUnpackedAndItsEchoOfATokenIsMasked() throws Exception {
        secret("token", "Bearer hidden-token");
        secret("type", "text/plain");
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write("hidden-token as text/plain".getBytes(ISO_8859_1));
        }
        receiver.answers =
                _ -> answer("200 OK\r\nContent-Encoding: gzip", packed.toString(ISO_8859_1));
        connector.publish("a");
        start("secrets: {authorization: token, accept: type}", HOOK + "output: out");
        connector.awaitLag(0);
        await("the output", () -> !tenant.values("out").isEmpty());
        assertThat(tenant.values("out")).containsExactly("*** as text/plain");
    }

    @Test
    void aWebhookNamesTheKeyOfATombstone() throws Exception {
        receiver.answers = _ -> answer("200 OK", "");
        secret("token", "Bearer some-token");
        Event cutLetter = Event.record("large", null).header("hadron-dl-truncated", "value");
        connector.publish(Stream.of(Event.tombstone("a b"), Event.record("empty", ""), cutLetter));
        start("secrets: {authorization: token}", HOOK + "config: {path: events}");
        connector.awaitLag(0);
        assertThat(receiver.of(""))
                .hasSize(3)
                .flatMap(request -> request.head())
                .filteredOn(line -> line.startsWith("Hadron-Deleted-Key"))
                .containsExactly("Hadron-Deleted-Key: a%20b");
    }

    @Test
    void aWebhookHasAMethodAndClassesAndPassesHeadersOn() throws Exception {
        receiver.answers = request -> answer(request.body() + " X", "");
        connector.publish(
                Stream.of(
                        Event.record("a b", "409")
                                .header("traceparent", "00-1-2-01")
                                .header("tracestate", "a\r\nb: c")
                                .header("Content-Encoding", "br")
                                .header("ce_datacontenttype", "text/csv")));
        connector.publish("404", "422", "429");
        Worker worker =
                start(
                        "",
                        HOOK
                                + "config: {method: PUT, idempotencyKey: quoted, doneOn: 409, parkOn: 4xx, retryOn: 422, stopOn: 402}");
        connector.awaitLag(2);
        await("the retries", () -> receiver.of("422").size() > 1 && receiver.of("429").size() > 1);
        assertThat(connector.parked()).extracting(Message::valueText).containsExactly("404");
        assertThat(receiver.of("409").getFirst().head())
                .contains(
                        "PUT /v1 HTTP/1.1",
                        "Hadron-Key: a%20b",
                        "traceparent: 00-1-2-01",
                        "content-encoding: br",
                        "Content-Type: text/csv",
                        "Idempotency-Key: \"c/" + tenant.records("in").getFirst().recordId() + "\"")
                .noneMatch(line -> line.matches("(tracestate|b|ce-datacontenttype):.*"));
        connector.publish("402");
        connector.awaitError(worker, Report.Health.PARKED, "stopOn");
    }

    private long gets(String target) {
        return receiver.requests.stream()
                .filter(request -> request.head().contains("GET " + target + " HTTP/1.1"))
                .count();
    }

    @Test
    void pagesAreFollowedAndAFailedOneIsRepeatedAlone() throws Exception {
        receiver.answers =
                request ->
                        switch (request.head().getFirst().split(" ", -1)[1]) {
                            case "/v1" ->
                                    gets("/v1") == 2
                                            ? answer("204 None", "")
                                            : answer("200 OK\r\nLink: <?p=2>; rel=next", "a");
                            case "/v1?p=2" ->
                                    gets("/v1?p=2") < 3
                                            ? answer("503 Busy", "")
                                            : answer(
                                                    "200 OK\r\nLink: </v1>; rel=prev\r\nLink: </v1/3>; rel=\"next\"",
                                                    "b");
                            default ->
                                    answer(
                                            "200 OK\r\nLink: </v1?p=2>; rel=next",
                                            gets("/v1/3") < 3 ? "c" : "d");
                        };
        start("", "source: http, account: a, output: out, config: {poll: 10ms, pages: follow}");
        await("five listings", () -> gets("/v1") > 5);
        assertThat(tenant.values("out")).containsExactly("a", "b", "c", "d");
        assertThat(receiver.requests.stream().skip(1).limit(3))
                .allMatch(request -> request.head().getFirst().contains("p=2"));
    }

    @Test
    void aLinkToAnotherOriginIsShownAndNotFollowed() throws Exception {
        try (Receiver other = new Receiver()) {
            int port = other.listen(new ServerSocket());
            receiver.answers =
                    _ -> answer("200 OK\r\nLink: <http://127.0.0.1:" + port + "/2>; rel=next", "a");
            Worker worker =
                    start(
                            "",
                            "source: http, account: a, output: out, config: {poll: 10ms, pages: follow}");
            connector.awaitWork(worker, work -> work.note().contains("not followed"));
            await("a further poll", () -> gets("/v1") > 1);
            assertThat(other.connections).hasValue(0);
        }
    }

    @Test
    void aLinkThatRepeatsIsShown() throws Exception {
        receiver.answers = _ -> answer("200 OK\r\nLink: <?scroll=1>; rel=next", "a");
        Worker worker =
                start(
                        "",
                        "source: http, account: a, output: out, config: {poll: 10ms, pages: follow}");
        connector.awaitWork(worker, work -> work.note().contains("page 2, whose link repeats"));
    }
}
