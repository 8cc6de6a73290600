package io.hadron.worker;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.fixtures.proxy.FaultProxy;
import io.hadron.fixtures.proxy.LinkKind;
import io.hadron.fixtures.proxy.Links;
import io.hadron.fixtures.proxy.SocketOwners;
import io.hadron.fixtures.proxy.Way;
import io.hadron.launch.LocalPorts;
import io.hadron.testkit.LocalHadron;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(300)
class OutagesTest {
    private final AtomicInteger calls = new AtomicInteger();

    @Test
    void aWorkerThatIsCutOffNeitherCommitsNorReads() {
        Links links = new Links();
        int port = LocalPorts.free();
        try (FaultProxy proxy =
                        new FaultProxy(0, LinkKind.CLIENT, port, links, new SocketOwners());
                TestCluster cluster = TestCluster.behind(proxy.port(), port)) {
            Tenant tenant = cluster.namespace();
            ScriptedSource.connect(tenant, "c", "timeout: 1h");
            Worker worker =
                    tenant.worker(
                            "w1",
                            2,
                            ScriptedSource.of(read -> {
                                read.emit("call " + calls.incrementAndGet());
                                while (calls.get() == 1 && !Thread.interrupted()) {
                                    LockSupport.park();
                                }
                                return read.done();
                            }));
            await("a turn", () -> calls.get() == 1);
            links.refuse(new Way(Way.OUTSIDE, 0, LinkKind.CLIENT));
            proxy.reset(Way.OUTSIDE);
            WithWorkers.awaitWork(
                    worker,
                    work ->
                            work.counters().containsKey("lostLeases")
                                    && work.tasks().stream()
                                            .noneMatch(task -> task.id().equals("s0")));
            assertThat(calls).hasValue(1);
            links.heal();
            await("the output", () -> !tenant.values("out").isEmpty());
            assertThat(tenant.values("out")).containsExactly("call 2");
        }
    }

    @Test
    void workResumesUnaidedAfterAnOutageThatOutlastsAllTimeouts() throws InterruptedException {
        try (TestCluster cluster = TestCluster.start();
                HadronClient hasty =
                        HadronClient.builder(cluster.url())
                                .requestTimeout(Duration.ofSeconds(1))
                                .connect()) {
            Tenant tenant = cluster.namespace();
            ScriptedSource.connect(tenant, "c", "workers: {name: early}");
            ScriptedSource counting =
                    ScriptedSource.of(read -> read.emit(Integer.toString(read.position())).again());
            try (Worker early = Worker.start(hasty, tenant.options("early").factories(counting))) {
                await("a turn", () -> !tenant.values("out").isEmpty());
                List<Worker> late = new ArrayList<>();
                cluster.withoutNode(() -> {
                    late.add(tenant.launch(tenant.options("late"), cluster.url()));
                    await(
                            "a failed poll",
                            () -> early.obstacle().orElse("").contains("has failed"));
                    assertThat(late.getFirst().obstacle()).isPresent();
                });
                late.getFirst().awaitReady();
                int before = tenant.values("out").size();
                await(
                        "more turns",
                        () ->
                                tenant.values("out").size() > before + 2
                                        && early.obstacle().isEmpty());
            }
            List<String> values = tenant.values("out");
            assertThat(values)
                    .isEqualTo(
                            IntStream.range(0, values.size()).mapToObj(Integer::toString).toList());
        }
    }

    @Test
    void aWorkerNeedsItsRightAtTheStartAndOutlivesARevokedToken(@TempDir Path folder)
            throws Exception {
        try (LocalHadron hadron = LocalHadron.startSecured()) {
            WorkerOptions options =
                    new WorkerOptions("default", "w1")
                            .timing(TestCluster.FAST)
                            .memoryUse(() -> 0)
                            .factories(
                                    ScriptedSource.of(read -> {
                                        calls.incrementAndGet();
                                        return read.emit("x").again();
                                    }));
            try (HadronClient viewer = hadron.connectAs("viewer");
                    Worker worker = Worker.start(viewer, options)) {
                assertThatThrownBy(worker::awaitReady)
                        .isInstanceOf(HadronException.Unauthorized.class);
            }
            hadron.admin().createStream("out");
            hadron.applyYaml(
                    "{kind: Connector, metadata: {name: c}, spec: {source: script, output: out}}");
            String second = hadron.token("admin");
            Path token =
                    Files.writeString(
                            folder.resolve("token"),
                            hadron.admin()
                                    .access()
                                    .createToken("first", List.of("admin"))
                                    .secret());
            try (HadronClient client =
                            HadronClient.builder(hadron.url()).tokenFile(token).connect();
                    Worker worker = Worker.start(client, options)) {
                await("a turn", () -> calls.get() > 0);
                hadron.admin().access().revokeToken("first");
                await(
                        "the refusal",
                        () ->
                                worker.obstacle().orElse("").contains("UNAUTHORIZED")
                                        && worker.report().work().isEmpty());
                int before = calls.get();
                Files.writeString(token, second);
                await("more turns", () -> calls.get() > before + 1 && worker.obstacle().isEmpty());
            }
        }
    }
}
