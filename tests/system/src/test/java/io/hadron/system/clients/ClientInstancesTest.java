package io.hadron.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.server.fixture.InProcessNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The programs {@code calls} start and steer instances, and send an application's own types. */
@Tag("slow")
class ClientInstancesTest {
    @AutoClose
    private static final InProcessNode NODE = new InProcessNode("security.mode=required");

    private static Stream<DynamicTest> both(ThrowingConsumer<Scene> scenario) {
        return Scene.play(NODE, scenario, Client.PYTHON, Client.TYPESCRIPT);
    }

    private static String pipeline(Scene scene) {
        scene.apply(
                "{kind: Pipeline, metadata: {name: pay}, spec: {input: in, stages: [{name: charge, outputs: [{name: paid}]}]}}");
        return scene.namespace + "/pay";
    }

    /** Takes the next task, and ends it with these fields of a verdict. */
    private static void settle(Scene scene, String pipeline, String verdict) {
        String ticket =
                scene.post("/pipelines/" + pipeline + "/stages/charge/receive?wait=20s", "")
                        .at("/0/ticket")
                        .asText();
        scene.post("/settle", "[{\"ticket\":\"" + ticket + "\"," + verdict + "}]");
    }

    @TestFactory
    Stream<DynamicTest> startReturnsTheOutputs() {
        return both(scene -> {
            String pay = pipeline(scene);
            Program calls = scene.start("calls", "100");
            var answer = new FutureTask<>(() -> calls.ask("start", pay, "30"));
            Thread.startVirtualThread(answer);
            settle(scene, pay, "\"outputs\":{\"paid\":{\"value\":\"é5\"}}");

            assertThat(answer.get()).isEqualTo("0/0 DONE charge.paid=é5");
            assertThat(scene.values(scene.in)).containsExactly("{\"cents\":5}");
        });
    }

    @TestFactory
    Stream<DynamicTest> aParkedInstanceFailsTheWaitAndCanBeRetriedAndCancelled() {
        return both(scene -> {
            String pay = pipeline(scene);
            Program calls = scene.start("calls", "100");
            var answer = new FutureTask<>(() -> calls.ask("start", pay, "30"));
            Thread.startVirtualThread(answer);
            settle(scene, pay, "\"reject\":\"no card\"");

            assertThat(answer.get()).isEqualTo("ConflictError FAILED UNKNOWN");
            assertThat(calls.ask("show", pay, "0/0")).isEqualTo("PARKED");
            assertThat(calls.ask("retry", pay, "0/0")).isEqualTo("retried");
            assertThat(calls.ask("show", pay, "0/0")).isEqualTo("RUNNING");
            assertThat(calls.ask("cancel", pay, "0/0")).isEqualTo("cancelled");
            assertThat(calls.ask("show", pay, "0/0")).isEqualTo("CANCELLED");
            assertThat(calls.ask("cancel", pay, "0/9"))
                    .isEqualTo("NotFoundError UNKNOWN_INSTANCE DEFINITE");

            assertOnlyAnAbandonSkipsTheRefund(scene, calls);
        });
    }

    /** The refund has no worker, so a cancelled order stays open. */
    private static void assertOnlyAnAbandonSkipsTheRefund(Scene scene, Program calls)
            throws IOException {
        scene.apply(
                """
                kind: Pipeline
                metadata: {name: order}
                spec:
                  input: out
                  start: first
                  stages:
                    - {name: charge}
                    - {name: ship, after: [charge]}
                    - {name: refund, onFailure: [ship]}
                """);
        String order = scene.namespace + "/order";
        String id = calls.ask("start", order, "0").split(" ", -1)[0];
        settle(scene, order, "\"ack\":true");

        assertThat(calls.ask("cancel", order, id)).isEqualTo("cancelled");
        assertThat(calls.ask("show", order, id)).isEqualTo("RUNNING");
        assertThat(calls.ask("abandon", order, id)).isEqualTo("abandoned");
        assertThat(calls.ask("show", order, id)).isEqualTo("CANCELLED");
    }

    @TestFactory
    Stream<DynamicTest> anInstanceThatOutlastsTheWaitIsStartedOnce() {
        return both(scene -> {
            String pay = pipeline(scene);
            Program calls = scene.start("calls", "100");

            assertThat(calls.ask("start", pay, "0")).isEqualTo("0/0 PUBLISHED");
            assertThat(calls.ask("start", pay, "0.2")).matches("0/1 (PUBLISHED|RUNNING)");
            assertThat(calls.ask("start", pay, "241")).isEqualTo("refused");
            assertThat(calls.ask("show", pay, "../x")).isEqualTo("refused");
            assertThat(scene.values(scene.in)).hasSize(2);
        });
    }

    @TestFactory
    Stream<DynamicTest> theTypesOfAnApplicationBecomeJson() {
        return both(scene -> {
            assertThat(scene.start("calls", "100").ask("typed", scene.in, "x")).isEqualTo("0");
            assertThat(scene.values(scene.in))
                    .containsExactly(
                            scene.client == Client.PYTHON
                                    ? "{\"at\":\"2027-01-02T03:04:05+00:00\",\"total\":\"0.10\",\"id\":\"00000000-0000-0000-0000-000000000001\",\"tags\":[\"a\",\"b\"]}"
                                    : "{\"at\":\"2027-01-02T03:04:05.000Z\",\"tags\":[\"a\",\"b\"]}");
        });
    }

    @TestFactory
    Stream<DynamicTest> aUnitTestMakesItsOwnWork() {
        return both(scene -> {
            Program calls = scene.start("calls", "100");
            assertThat(calls.ask("unit", "k", "v")).isEqualTo("k 1 v 2 4 false false");
            assertThat(calls.ask("round", "3", "v")).isEqualTo("1 3");
            assertThat(calls.ask("round", "0", "v")).isEqualTo("refused");
            assertThat(calls.ask("cancelling", "k", "v")).isEqualTo("false true");
        });
    }

    @Test
    void requireAndImportShareTheirTypes() throws IOException {
        String script =
                """
                const { HadronEvent, Reject, Retry } = require('hadron-client');
                import('hadron-client').then((other) => console.log(
                  new HadronEvent(1) instanceof other.HadronEvent, new Reject() instanceof other.Reject, new Retry() instanceof other.Reject));
                """;
        try (var node =
                new Program(Client.TYPESCRIPT.home(), Map.of(), List.of("node", "-e", script))) {
            node.awaitSuccess();
            assertThat(node.toString()).contains("true true false");
        }
    }
}
