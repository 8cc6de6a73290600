package io.hadron.server.workflow;

import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.StageWorker;
import io.hadron.client.internal.ClientTools;
import io.hadron.fixtures.proxy.FaultProxy;
import io.hadron.fixtures.proxy.LinkKind;
import io.hadron.fixtures.proxy.Links;
import io.hadron.fixtures.proxy.SocketOwners;
import io.hadron.fixtures.proxy.Way;
import io.hadron.fixtures.proxy.WayFault;
import io.hadron.launch.LocalPorts;
import io.hadron.server.fixture.InProcessNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A worker behind a proxy. Its stage has one attempt, so any failure parks the instance. */
@Tag("slow")
@Timeout(180)
class ResumedTasksTest {
    private static final Way TO_NODE = new Way(Way.OUTSIDE, 0, LinkKind.CLIENT);

    private final Links links = new Links();
    private final int port = LocalPorts.free();
    private final FaultProxy proxy =
            new FaultProxy(0, LinkKind.CLIENT, port, links, new SocketOwners());
    private final InProcessNode node =
            new InProcessNode("listen.port=" + port, "listen.advertisedPort=" + proxy.port());
    private final HadronClient client =
            HadronClient.builder("hadron://127.0.0.1:" + proxy.port())
                    .requestTimeout(InProcessNode.PATIENCE)
                    .connect();
    private final BlockingQueue<StageTask> begun = new LinkedBlockingQueue<>();
    private final Semaphore mayReturn = new Semaphore(0);
    private final List<String> errors = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        mayReturn.release(100);
        client.close();
        node.close();
        proxy.close();
    }

    private void apply(String timeout) {
        node.apply("Stream", "in", "partitions: 2");
        node.apply(
                "Pipeline",
                "p",
                "input: in, stages: [{name: ship, timeout: "
                        + timeout
                        + ", retry: {maxAttempts: 1}, outputs: [{name: label}]}]");
    }

    private StageWorker work(String timeout) {
        apply(timeout);
        return client.stage("p", "ship")
                .maxInFlight(1)
                .onError((what, error) -> errors.add(what + ": " + error))
                .handle(task -> {
                    begun.add(task);
                    mayReturn.acquire();
                    return StageOutcome.done().output("label", Event.record(null, "sent"));
                });
    }

    private String publish(int partition) {
        try (var publisher = node.client().publisher("in")) {
            return partition
                    + "/"
                    + publisher.publish(Event.record(null, "v").partition(partition)).offset();
        }
    }

    private void expectDoneOnce(StageWorker worker, String... ids) {
        worker.drain();
        for (String id : ids) {
            var instance = node.client().admin().pipelines().instance("p", id);
            assertThat(instance.state()).as("%s", instance.timeline()).isEqualTo("DONE");
        }
        assertThat(errors).isEmpty();
        assertThat(begun).as("further calls of the handler").isEmpty();
    }

    @Test
    void aHandlerGoesOnOverARestartAndAWaitingTaskBeginsOnce() throws InterruptedException {
        StageWorker worker = work("1h");
        String running = publish(0);
        StageTask task = begun.take();
        String waiting = publish(1);

        node.stop();
        task.extend(Duration.ofHours(3));
        assertThat(task.deadline()).isAfter(Instant.now().plus(Duration.ofHours(2)));
        node.restart();
        mayReturn.release(2);

        StageTask next = begun.take();
        assertThat(next.instance()).isEqualTo(waiting);
        assertThat(next.attempt()).isEqualTo(1);
        expectDoneOnce(worker, running, waiting);
    }

    @Test
    void aClosingWorkerBringsItsResultToTheNextLeader() throws InterruptedException {
        StageWorker worker = work("1h");
        String id = publish(0);
        begun.take();

        node.stop();
        Thread.startVirtualThread(worker::drain);
        mayReturn.release();
        node.restart();

        expectDoneOnce(worker, id);
    }

    @Test
    void aResultWhoseAnswerIsLostCountsOnce() throws InterruptedException {
        StageWorker worker = work("1h");
        String id = publish(0);
        begun.take();

        links.set(TO_NODE.back(), WayFault.BLOCKED);
        mayReturn.release();
        until(() -> links.hits() > 0);
        proxy.reset(Way.OUTSIDE);
        links.heal();

        expectDoneOnce(worker, id);
    }

    @Test
    void aResultThatIsLostWithItsConnectionIsSentAgain() throws InterruptedException {
        StageWorker worker = work("1h");
        String id = publish(0);
        begun.take();

        links.set(TO_NODE, WayFault.BLOCKED);
        mayReturn.release();
        until(() -> links.hits() > 0);
        proxy.reset(Way.OUTSIDE);
        links.heal();

        expectDoneOnce(worker, id);
    }

    @Test
    void anExtensionDuringAnOutageReachesTheNextLeader() throws InterruptedException {
        StageWorker worker = work("3s");
        String id = publish(0);
        StageTask task = begun.take();

        links.refuse(TO_NODE);
        proxy.reset(Way.OUTSIDE);
        task.extend(Duration.ofHours(1));
        node.restart();
        links.heal();

        InProcessNode.patiently()
                .during(Duration.ofSeconds(5))
                .until(() ->
                        node.client()
                                .admin()
                                .pipelines()
                                .instance("p", id)
                                .state()
                                .equals("RUNNING"));
        mayReturn.release();
        expectDoneOnce(worker, id);
    }

    @Test
    void aPulledTaskThatReachedNoWorkerGoesBackUncounted() {
        apply("1h");
        publish(0);
        try (var puller = ClientTools.pullTasks(client.stage("p", "ship"), new AnyMemory())) {
            for (int round = 0; round < 2; round++) {
                var offers = puller.pull(1, Duration.ofSeconds(60)).join();
                assertThat(offers).hasSize(1);
                try (var offer = offers.getFirst()) {
                    assertThat(offer.attempt()).isEqualTo(1);
                    offer.take(Duration.ZERO).join().release();
                }
            }
        }
    }
}
