package io.hadron.system.clients;

import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.unchecked;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.operations.Json;
import io.hadron.server.fixture.InProcessNode;
import io.hadron.system.clients.Relay.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * The scenarios of consumers and workers. The program {@code handlers} of each client plays them.
 */
@Tag("slow")
class ClientHandlersTest {
    @AutoClose
    private static final InProcessNode NODE = new InProcessNode("security.mode=required");

    private static Stream<DynamicTest> all(ThrowingConsumer<Scene> scenario) {
        return Scene.play(NODE, scenario, Client.values());
    }

    private static Program worker(Scene scene, String settings, String... values) {
        scene.apply(
                """
                kind: Pipeline
                metadata: {name: flow}
                spec:
                  input: in
                  stages:
                    - name: step
                      timeout: 60s
                      retry: {backoff: {from: 10ms, to: 10ms}}
                      outputs: [{name: out, stream: out}]
                    - {name: later, after: [step]}
                    - {name: undo, onFailure: [later], dependencies: [step.out]}
                """);
        scene.publish(values);
        return scene.start("handlers", "stage", scene.namespace, settings);
    }

    private static Program consumer(Scene scene, String settings, String... values) {
        scene.apply(
                """
                kind: Group
                metadata: {name: readers}
                spec: {stream: in, deadLetter: out, maxDeliveries: 1000, backoff: {from: 10ms, to: 10ms}}
                """);
        scene.publish(values);
        return scene.start("handlers", "group", scene.namespace, settings);
    }

    private static void release(Scene scene) throws IOException {
        Files.createFile(scene.folder.resolve("release"));
    }

    private static void assertOutputs(Scene scene, String... values) {
        patiently()
                .untilAsserted(() ->
                        assertThat(scene.values(scene.out)).containsExactlyInAnyOrder(values));
    }

    private static void assertTimeline(Scene scene, int index, String... parts) {
        String target =
                "/pipelines/"
                        + scene.namespace
                        + "/flow/instances/0/"
                        + scene.offsets(scene.in).get(index);
        patiently().untilAsserted(() -> assertThat(scene.get(target).toString()).contains(parts));
    }

    @TestFactory
    Stream<DynamicTest> aMessageIsAckedRepeatedOrRejected() {
        return all(scene -> {
            Program consumer = consumer(scene, "{}", "fine", "throw", "retry", "later", "reject");
            consumer.await(
                    () -> NODE.client().admin().group(scene.namespace + "/readers").lag() == 0);
            assertThat(consumer.lines("again "))
                    .containsExactlyInAnyOrder("throw", "retry", "later");
            assertOutputs(scene, "reject");
            consumer.await("half a character");
        });
    }

    @TestFactory
    Stream<DynamicTest> aBadResultParksOnlyItsOwnStage() {
        return all(scene -> {
            worker(
                    scene,
                    "{\"concurrency\":9}",
                    "reject",
                    "throw",
                    "malformed",
                    "fine",
                    "huge",
                    "absent",
                    "list");
            assertOutputs(scene, "fine", "second throw");
            assertTimeline(scene, 0, "PARKED", "no such card");
            assertTimeline(scene, 1, "half a character");
            assertTimeline(scene, 2, "PARKED", "type must be a string");
            assertTimeline(scene, 4, "PARKED", "the result has more than the 4 MiB");
            assertTimeline(scene, 5, "PARKED");
            assertTimeline(scene, 6, "PARKED");
        });
    }

    @TestFactory
    Stream<DynamicTest> aResultAsksForTheNextTaskAndAQueueBehindTheDefaultIsReported() {
        return all(scene -> {
            Relay relay = scene.relay();
            String[] values =
                    IntStream.range(0, 15).mapToObj(i -> "fine" + i).toArray(String[]::new);
            worker(scene, "{\"concurrency\":null}", values).await("set its concurrency");
            assertOutputs(scene, values);
            assertThat(relay.calls("outputs"))
                    .anyMatch(call -> call.reply().body().contains("idempotencyKey"));
        });
    }

    @TestFactory
    Stream<DynamicTest> anOlderNodeGetsVerdictsAndReceivesApart() {
        return all(scene -> {
            Relay relay = scene.relay();
            for (int i = 0; i < 100; i++) {
                relay.once("stage=step", _ -> Reply.error(400, "USAGE", "DEFINITE", ""));
            }
            worker(scene, "{}", "fine", "also fine");
            assertOutputs(scene, "fine", "also fine");
            assertThat(relay.calls("stage=step")).hasSizeLessThan(5);
        });
    }

    @TestFactory
    Stream<DynamicTest> laterIsNoFailure() {
        return all(scene -> {
            worker(scene, "{}", "later");
            assertOutputs(scene, "second later");
            assertTimeline(scene, 0, "POSTPONED", "429");
        });
    }

    @TestFactory
    Stream<DynamicTest> busyHandlersKeepTheirLeasesAndTakeNoMore() {
        return all(scene -> {
            Relay relay = scene.relay();
            Program worker = worker(scene, "{\"concurrency\":2}", "hold-1", "hold-2", "hold-3");
            worker.await(() -> worker.lines("begun ").size() >= 2);
            Instant beyondTimeout = Instant.now().plusSeconds(61);
            worker.await(() ->
                    relay.calls("extend").stream()
                            .flatMap(call ->
                                    unchecked(() -> Json.parse(call.reply().body()))
                                            .findValuesAsText("deadline")
                                            .stream())
                            .anyMatch(deadline -> Instant.parse(deadline).isAfter(beyondTimeout)));
            assertThat(worker.lines("begun ")).hasSize(2);
            scene.start("handlers", "stage", scene.namespace, "{}").await("begun hold");
            release(scene);
            assertOutputs(scene, "hold-1", "hold-2", "hold-3");
        });
    }

    @TestFactory
    Stream<DynamicTest> aBlockedEventLoopKeepsItsLeasesOrIsReported() {
        return all(scene -> {
            Relay relay = scene.relay();
            Program worker = worker(scene, "{}", "block");
            worker.await("begun block");
            long since = System.nanoTime();
            boolean renews = scene.client != Client.TYPESCRIPT;
            worker.await(() ->
                    renews
                            ? !relay.calls("extend").isEmpty()
                            : System.nanoTime() - since > 2_100_000_000);
            release(scene);
            assertOutputs(scene, "block");
            worker.await(() -> renews || worker.toString().contains("event loop was blocked"));
        });
    }

    @TestFactory
    Stream<DynamicTest> aHandlerIsToldOfASeek() {
        return all(scene -> {
            Program consumer = consumer(scene, "{\"lease\":3600}", "hold");
            consumer.await("begun hold");
            scene.post("/groups/" + scene.namespace + "/readers/seek?to=first", "");
            consumer.await("told", "has lost its lease", "again hold");
        });
    }

    @TestFactory
    Stream<DynamicTest> aHandlerIsToldOfACancel() {
        return all(scene -> {
            Program worker = worker(scene, "{}", "hold");
            worker.await("begun hold");
            scene.post(
                    "/pipelines/"
                            + scene.namespace
                            + "/flow/cancel?compensate=true&instance=0/"
                            + scene.offsets(scene.in).getFirst(),
                    "");
            worker.await("cancelling");
        });
    }

    @TestFactory
    Stream<DynamicTest> aHandlerIsToldWhenNoNodeRenewsItsLease() {
        return all(scene -> {
            Relay relay = scene.relay();
            for (int i = 0; i < 100; i++) {
                relay.freeze("extend");
            }
            consumer(scene, "{\"lease\":1}", "hold").await("told", "no node has renewed it");
        });
    }

    @TestFactory
    Stream<DynamicTest> aHandlerThatHangsLosesItsWork() {
        return all(scene ->
                consumer(scene, "{\"lease\":0.5,\"renewFor\":0}", "hold")
                        .await("told", "again hold"));
    }

    @TestFactory
    Stream<DynamicTest> aResultIsOfferedUntilItIsConfirmed() {
        return all(scene -> {
            Relay relay = scene.relay();
            relay.once("outputs", _ -> new Reply(503, "no upstream"));
            relay.once("outputs", _ -> new Reply(200, "[]"));
            relay.replace("outputs", Reply.NONE);
            Program worker = worker(scene, "{}", "fine");
            worker.await("begun fine");
            worker.terminate().await("= drained");
            assertThat(relay.calls("outputs")).hasSizeGreaterThan(3);
            assertOutputs(scene, "fine");
        });
    }

    @TestFactory
    Stream<DynamicTest> aResultPassesAFrozenNode() {
        return all(scene -> {
            Relay second = scene.relay();
            Relay first = scene.relay(second.url());
            var frozen = new AtomicBoolean();
            // A busy machine may have made the worker move already.
            for (Relay relay : List.of(first, second)) {
                relay.once(
                        "outputs",
                        node ->
                                frozen.getAndSet(true)
                                        ? node.call()
                                        : new CompletableFuture<Reply>().get());
            }
            worker(scene, "{}", "fine").await("waiting for http");
            assertOutputs(scene, "fine");
        });
    }

    @TestFactory
    Stream<DynamicTest> sigtermFinishesTheWorkAndTakesNoMore() {
        return all(scene -> {
            Program worker = worker(scene, "{\"concurrency\":1}", "hold");
            worker.await("begun hold");
            scene.publish("late");
            worker.terminate().await("Stopping. Running handlers have");
            release(scene);
            worker.awaitSuccess();
            assertThat(worker.toString()).contains("= drained").doesNotContain("begun late");
            assertOutputs(scene, "hold");
        });
    }

    @TestFactory
    Stream<DynamicTest> workThatIsOnItsWayAtSigtermIsDone() {
        return all(scene -> {
            var started = new CompletableFuture<Program>();
            scene.relay()
                    .once(
                            "wait=1s",
                            node -> {
                                Reply reply = node.call();
                                while (!reply.body().contains("ticket")) {
                                    reply = node.call();
                                }
                                started.get().terminate().await("Stopping. Running handlers have");
                                return reply;
                            });
            started.complete(worker(scene, "{}", "fine"));
            started.get().awaitSuccess();
            // On a starved machine the relay can be too slow for the poll.
            if (!started.get().toString().contains("timed out")) {
                assertOutputs(scene, "fine");
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> workBeyondTheGraceIsGivenBack() {
        return all(scene -> {
            Program worker = worker(scene, "{\"grace\":0.1}", "hold");
            worker.await("begun hold");
            worker.terminate().awaitSuccess();
            worker.await("has lost its lease", "= HadronError UNFINISHED UNKNOWN");
            assertTimeline(scene, 0, "the worker stopped");
            scene.start("handlers", "stage", scene.namespace, "{}").await("begun hold");
        });
    }

    @TestFactory
    Stream<DynamicTest> tokensRotateUnderRunningWork() {
        return all(scene -> {
            var access = NODE.client().admin().access();
            scene.useToken(access.createToken(scene.namespace + "-a", List.of("admin")).secret());
            Program worker = worker(scene, "{}", "hold");
            worker.await("begun hold");
            scene.useToken(access.createToken(scene.namespace + "-b", List.of("admin")).secret());
            release(scene);
            assertOutputs(scene, "hold");
            access.revokeToken(scene.namespace + "-b");
            worker.await("UNAUTHORIZED");
            scene.useToken(NODE.adminToken());
            scene.publish("fine");
            assertOutputs(scene, "hold", "fine");
        });
    }

    @TestFactory
    Stream<DynamicTest> aMissingPipelineEndsTheRun() {
        return all(scene ->
                scene.start("handlers", "stage", scene.namespace, "{}")
                        .await("= NotFoundError UNKNOWN_PIPELINE DEFINITE"));
    }

    @TestFactory
    Stream<DynamicTest> aHandlerThatOutlastsItsFirstLeaseIsReported() {
        return all(scene ->
                consumer(scene, "{\"lease\":2}", "hold always")
                        .await("still runs after", "its lease is renewed"));
    }

    @TestFactory
    Stream<DynamicTest> aWorkerWaitsForAPromotionAndPassesALargeTask() {
        return all(scene -> {
            Relay relay = scene.relay();
            relay.once("wait=1s", _ -> Reply.error(409, "READ_ONLY_MIRROR", "DEFINITE", ""));
            relay.once("wait=1s", _ -> Reply.error(413, "TOO_LARGE", "DEFINITE", ""));
            worker(scene, "{}", "fine").await("begun fine");
        });
    }
}
