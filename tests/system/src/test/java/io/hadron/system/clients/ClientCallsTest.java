package io.hadron.system.clients;

import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.server.fixture.InProcessNode;
import io.hadron.server.tls.TestTls;
import io.hadron.system.clients.Relay.Reply;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/**
 * The scenarios of publish, read and apply. The program {@code calls} of each client plays them.
 */
@Tag("slow")
class ClientCallsTest {
    @AutoClose
    private static final InProcessNode NODE = new InProcessNode("security.mode=required");

    private static final String STREAM = "{kind: Stream, metadata: {name: more}}";

    private static Stream<DynamicTest> both(ThrowingConsumer<Scene> scenario) {
        return Scene.play(NODE, scenario, Client.PYTHON, Client.TYPESCRIPT);
    }

    private static Program calls(Scene scene) {
        return scene.start("calls", "100");
    }

    @TestFactory
    Stream<DynamicTest> appliesPublishesAndReadsAllPages() {
        return both(scene -> {
            Program calls = calls(scene);
            String stream = scene.namespace + "/more";
            assertThat(calls.ask("apply", scene.namespace, STREAM)).isEqualTo("applied");
            assertThat(calls.ask("burst", stream, "100")).isEqualTo("100");
            assertThat(calls.ask("batch", stream, "2001")).isEqualTo("2001");
            until(() -> calls.ask("sum", stream, "first").equals("2005950"));
            assertThat(calls.ask("sum", stream, scene.offsets(stream).get(100)))
                    .isEqualTo("2001000");
            calls.awaitSuccess();
        });
    }

    @TestFactory
    Stream<DynamicTest> readsAStreamThatIsTooWideForACursor() {
        NODE.apply("Stream", "wide", "partitions: 300");
        try (Publisher publisher = NODE.client().publisher("wide")) {
            IntStream.rangeClosed(1, 3000)
                    .mapToObj(n -> publisher.publishAsync(Event.record("" + n, "" + n)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        return both(scene -> {
            Program calls = calls(scene);
            until(() -> calls.ask("sum", "default/wide", "first").equals("4501500"));
        });
    }

    @TestFactory
    Stream<DynamicTest> applyLogsItsWarnings() {
        return both(scene -> {
            Program calls = calls(scene);
            String pipeline =
                    "{kind: Pipeline, metadata: {name: risky}, spec: {input: more, stages: [{name: ship, retry: {maxAttempts: 1, backoff: {from: 2s, to: 9s}}}]}}";
            assertThat(calls.ask("apply", scene.namespace, STREAM)).isEqualTo("applied");
            assertThat(calls.ask("apply", scene.namespace, pipeline)).isEqualTo("applied");
            calls.await("Pipeline/" + scene.namespace + "/risky: ", "has no effect");
        });
    }

    @TestFactory
    Stream<DynamicTest> bytesSurviveACopy() {
        return both(scene -> {
            scene.post(
                    "/streams/" + scene.in + "/records",
                    """
                    {"key":"/wA=","keyEncoding":"base64","value":"gAD/","valueEncoding":"base64"}
                    {"key":"","value":"","headers":{"a":["1",{"base64":"/w=="},null],"__proto__":"x"}}
                    {"key":"東京","value":null}
                    {"value":"\\ufeff😀\\u2028\\n\\u0000"}
                    """);
            assertThat(calls(scene).ask("copy", scene.in, scene.out)).isEqualTo("4");
            JsonNode originals = scene.records(scene.in);
            JsonNode copies = scene.records(scene.out);
            for (String field :
                    List.of(
                            "key",
                            "keyEncoding",
                            "value",
                            "valueEncoding",
                            "headers",
                            "timestamp")) {
                assertThat(copies.findValues(field)).isEqualTo(originals.findValues(field));
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> jsonKeepsItsDigits() {
        return both(scene -> {
            String json =
                    """
                    {"ids":[9007199254740993,-9223372036854775808],"text":"é\\"9007199254740993","part":0.1234567890123456}\
                    """;
            scene.publish(json);
            Program calls = calls(scene);
            assertThat(calls.ask("rewrite", scene.in, scene.out))
                    .isEqualTo(scene.offsets(scene.out).getFirst());
            assertThat(scene.values(scene.out)).containsExactly(json);
            assertThat(scene.records(scene.out).at("/0/headers").toString())
                    .contains("order.copied", "ce_id");
        });
    }

    @TestFactory
    Stream<DynamicTest> refusalsAreTypedAndDefinite() {
        return both(scene -> {
            Program calls = calls(scene);
            assertThat(calls.ask("publish", "missing", "x"))
                    .isEqualTo("NotFoundError UNKNOWN_STREAM DEFINITE");
            assertThat(calls.ask("publish", scene.in, "x".repeat(1 << 21)))
                    .isEqualTo("InvalidError RECORD_TOO_LARGE DEFINITE");
            assertThat(calls.ask("apply", scene.namespace, STREAM.replace("Stream", "Steam")))
                    .isEqualTo("InvalidError INVALID_DDL DEFINITE 1");
            scene.useToken("wrong");
            assertThat(calls.ask("publish", scene.in, "x"))
                    .isEqualTo("AuthError UNAUTHORIZED DEFINITE");
            scene.useToken(NODE.adminToken());
            assertThat(calls.ask("publish", scene.in, "x"))
                    .isEqualTo(scene.offsets(scene.in).get(0));
        });
    }

    @TestFactory
    Stream<DynamicTest> aPublishThatMayBeStoredIsNotRepeated() {
        return both(scene -> {
            Relay relay = scene.relay();
            Program calls = calls(scene);
            relay.replace("/records", Reply.NONE);
            assertThat(calls.ask("publish", scene.in, "a"))
                    .isEqualTo("UnavailableError NO_ANSWER UNKNOWN");
            relay.replace("/records", new Reply(503, "upstream reset"));
            assertThat(calls.ask("publish", scene.in, "b"))
                    .isEqualTo("UnavailableError FOREIGN_ANSWER UNKNOWN");
            relay.replace("/records", new Reply(200, "<html>"));
            assertThat(calls.ask("publish", scene.in, "c"))
                    .isEqualTo("HadronError FOREIGN_ANSWER UNKNOWN");
            String receipts =
                    "{\"stream\":\"s\",\"partition\":0,\"offset\":3,\"duplicate\":false},null";
            relay.replace("/records", Reply.error(429, "BACKPRESSURE", "UNKNOWN", receipts));
            assertThat(calls.ask("publish", scene.in, "d"))
                    .isEqualTo("UnavailableError BACKPRESSURE UNKNOWN 1 0");
            assertThat(scene.values(scene.in)).containsExactly("a", "b", "c", "d");
        });
    }

    @TestFactory
    Stream<DynamicTest> aLaterRefusalDoesNotMakeTheOutcomeDefinite() {
        return both(scene -> {
            Relay relay = scene.relay();
            relay.replace("/apply", Reply.NONE);
            relay.once("/apply", _ -> Reply.error(409, "IN_USE", "DEFINITE", ""));
            assertThat(calls(scene).ask("apply", scene.namespace, STREAM))
                    .isEqualTo("ConflictError IN_USE UNKNOWN");
        });
    }

    @TestFactory
    Stream<DynamicTest> aRefusedPublishIsRepeatedAfterItsPause() {
        return both(scene -> {
            Relay relay = scene.relay();
            relay.once("/health", _ -> new Reply(502, "no upstream"));
            relay.once("/records", _ -> Reply.error(429, "OVERLOADED", "DEFINITE", ""));
            Program calls = calls(scene);
            assertThat(calls.ask("publish", scene.in, "a"))
                    .isEqualTo(scene.offsets(scene.in).get(0));
            var sent = relay.calls("/records");
            assertThat(sent.get(1).atNanos() - sent.get(0).atNanos()).isGreaterThan(1_000_000_000);
            calls.await("trying again", "OVERLOADED");
        });
    }

    @TestFactory
    Stream<DynamicTest> aPublishPassesAFrozenNodeAndADeadConnection() {
        return both(scene -> {
            Relay second = scene.relay();
            scene.relay(second.url(), NODE.base()).freeze("/");
            Program calls = calls(scene);
            assertThat(calls.ask("publish", scene.in, "a"))
                    .isEqualTo(scene.offsets(scene.in).get(0));
            calls.await("timed out");
            // As after a firewall has forgotten the connection, which only the next request shows.
            second.once("/", _ -> Reply.NONE);
            long idleSince = System.nanoTime();
            until(() -> System.nanoTime() - idleSince > 1_100_000_000);
            assertThat(calls.ask("publish", scene.in, "b"))
                    .isEqualTo(scene.offsets(scene.in).get(1));
        });
    }

    @TestFactory
    Stream<DynamicTest> laterCallsAvoidANodeThatHoldsAPublish() {
        return both(scene -> {
            Relay second = scene.relay();
            scene.relay(second.url()).freeze("/records");
            Program calls = calls(scene);
            assertThat(calls.ask("begin", scene.in, "a")).isEqualTo("begun");
            calls.await("Still waiting");
            assertThat(calls.ask("publish", scene.in, "b"))
                    .isEqualTo(scene.offsets(scene.in).get(0));
            assertThat(second.calls("/records")).hasSize(1);
        });
    }

    @TestFactory
    Stream<DynamicTest> aCallThatWasNeverSentEndsAsDefinite() {
        return both(scene -> {
            try (var frozen = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
                scene.variables.put("HADRON_HTTP", "http://127.0.0.1:" + frozen.getLocalPort());
                assertThat(scene.start("calls", "1").ask("publish", scene.in, "a"))
                        .isEqualTo("UnavailableError UNREACHABLE DEFINITE");
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> proxiesOfTheEnvironmentAreNotUsed() {
        return both(scene -> {
            try (var proxy = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
                String url = "http://127.0.0.1:" + proxy.getLocalPort();
                scene.variables.putAll(
                        Map.of(
                                "http_proxy",
                                url,
                                "HTTP_PROXY",
                                url,
                                "no_proxy",
                                "",
                                "NO_PROXY",
                                "",
                                "NODE_USE_ENV_PROXY",
                                "1"));
                assertThat(calls(scene).ask("publish", scene.in, "a"))
                        .isEqualTo(scene.offsets(scene.in).get(0));
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> tlsChecksBothSides(@TempDir Path folder) throws IOException {
        var files = TestTls.create(folder.resolve("certs"));
        var secure =
                new InProcessNode(
                        "listen.tls.certificate=" + files.nodeCertificate("localhost"),
                        "listen.tls.key=" + files.nodeKey("localhost"),
                        "listen.tls.authorities=" + files.authority(),
                        "listen.tls.clients=required");
        return both(
                        scene -> {
                            scene.variables.clear();
                            scene.variables.put(
                                    "HADRON_HTTP", secure.base().replace("http:", "https:"));
                            scene.variables.put(
                                    "HADRON_CLIENT_CERT",
                                    files.clientCertificate("app").toString());
                            scene.variables.put(
                                    "HADRON_CLIENT_KEY", files.clientKey("app").toString());
                            assertThat(calls(scene).ask("apply", "default", STREAM))
                                    .isEqualTo("AuthError TLS DEFINITE");
                            scene.variables.put("HADRON_CA", files.authority().toString());
                            assertThat(calls(scene).ask("apply", "default", STREAM))
                                    .isEqualTo("applied");
                            scene.variables
                                    .keySet()
                                    .removeIf(name -> name.startsWith("HADRON_CLIENT"));
                            assertThat(scene.start("calls", "1").ask("publish", "more", "a"))
                                    .endsWith("DEFINITE");
                        })
                .onClose(secure::close);
    }

    @TestFactory
    Stream<DynamicTest> nothingIsDroppedInSilence() {
        return both(scene -> {
            Program calls = calls(scene);
            assertThat(calls.ask("unfit", scene.in, "nan")).isEqualTo("refused");
            assertThat(calls.ask("unfit", scene.in, "error")).isEqualTo("refused");
            if (scene.client == Client.TYPESCRIPT) {
                assertThat(calls.ask("unfit", scene.in, "date")).isEqualTo("refused");
            }
            assertThat(calls.ask("misspell", scene.in, "x")).isEqualTo("refused");
            assertThat(scene.values(scene.in)).isEmpty();
        });
    }

    @TestFactory
    Stream<DynamicTest> anIdMakesARepetitionSafe() {
        return both(scene -> {
            scene.apply(
                    "{kind: Stream, metadata: {name: rows}, spec: {type: OutTable, dedupe: {ids: integer}}}");
            Program calls = calls(scene);
            String rows = scene.namespace + "/rows";
            assertThat(calls.ask("id", rows, "9007199254740992")).isEqualTo("0");
            assertThat(calls.ask("id", rows, "9007199254740993")).isEqualTo("0");
            assertThat(calls.ask("id", rows, "9007199254740993")).isEqualTo("1");

            rejectAndRedrive(scene);
            assertThat(calls.ask("distinct", scene.in, "first"))
                    .as("record ids and work ids")
                    .isEqualTo("2 1");
        });
    }

    /** Leaves a record and its redriven copy in the input, both for all readers. */
    private static void rejectAndRedrive(Scene scene) {
        String group = scene.namespace + "/billing";
        scene.apply("{kind: Group, metadata: {name: billing}, spec: {stream: in}}");
        scene.publish("order");
        JsonNode ticket = scene.post("/groups/" + group + "/receive?wait=20s", "").at("/0/ticket");
        scene.post("/settle", "[{\"ticket\":" + ticket + ",\"reject\":\"no\"}]");
        until(() -> NODE.client().admin().group(group).lag() == 0);
        until(() -> {
            scene.post("/dlq/" + group + "/redrive?allGroups=true", "");
            return scene.values(scene.in).size() == 2;
        });
    }
}
