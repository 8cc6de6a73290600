package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StageOutcome;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.fixtures.node.RealNode;
import io.hadron.server.fixture.InProcessCluster;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Large events and outputs pass two stages. The campaign has those of the largest size. */
@Tag("slow")
@Timeout(600)
class LargePipelineTest {
    private static final Duration LONG = Duration.ofMinutes(3);
    private static final byte[] KEY = {'k'};
    private static final int PARTITIONS = 3;
    private static final int LARGEST = (100 << 20) - 100;

    @TempDir Path data;
    private byte[] value = new byte[0];

    @Test
    void eventsOfSeveralPartitionsOutliveARestartOfTheirLeader() {
        try (InProcessCluster cluster = new InProcessCluster(3)) {
            HadronClient client = cluster.client();
            publish(client, PARTITIONS, 3 << 20);
            awaitInstances(client);
            cluster.restart(RealCluster.leader(client, "in", 0));
            finish(client, PARTITIONS);
        }
    }

    @Test
    @Tag("campaign")
    void theLargestEventsOutliveAKillOfTheirLeader() throws Exception {
        try (RealCluster cluster = new RealCluster(data)) {
            for (int i = 0; i < 3; i++) {
                sized(cluster.add(), "-Xmx1g").start();
            }
            cluster.awaitVoters(3);
            try (HadronClient client = cluster.connect()) {
                publish(client, PARTITIONS, LARGEST);
                awaitInstances(client);
                RealNode leader = cluster.node(RealCluster.leader(client, "in", 0));
                leader.kill();
                leader.start();
                finish(client, PARTITIONS);
                for (int i = 1; i <= 3; i++) {
                    assertThat(cluster.node(i).isAlive()).isTrue();
                }
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(cluster.logs(), e);
            }
        }
    }

    @Test
    void aSmallNodeNamesTheHeapThatWorks() throws Exception {
        followTheAdvice("-Xmx96m", 20 << 20);
    }

    @Test
    @Tag("campaign")
    void theNamedHeapWorksForTheLargestEvents() throws Exception {
        followTheAdvice("-Xmx256m", LARGEST);
    }

    private void followTheAdvice(String heap, int size) throws Exception {
        try (RealNode node = sized(new RealNode(data), heap).start();
                HadronClient client = HadronClient.connect(node.url())) {
            publish(client, 1, size);
            List<String> problems =
                    await().atMost(LONG)
                            .until(
                                    () -> client.admin().pipelines().describe("p").problems(),
                                    all -> !all.isEmpty());
            Matcher advice =
                    Pattern.compile("HADRON_HEAP=(-Xmx\\d+m)").matcher(problems.getFirst());
            assertThat(advice.find()).as(problems.toString()).isTrue();
            assertThat(node.stop()).isZero();
            node.jvm(advice.group(1)).start();
            finish(client, 1);
        }
    }

    private static RealNode sized(RealNode node, String heap) {
        return node.jvm(heap)
                .jvm("-XX:-UseSerialGC")
                .jvm("-XX:+UseG1GC")
                .jvm("-XX:MaxDirectMemorySize=704m");
    }

    /** Publishes a large event and a small one to each of the first partitions. */
    private void publish(HadronClient client, int partitions, int size) {
        value = new byte[size];
        new Random(1).nextBytes(value);
        client.admin()
                .apply(
                        ChangeSet.of(
                                "large.yaml",
"""
{kind: Stream, metadata: {name: in}, spec: {maxRecordSize: 100MiB, partitions: 3}}
---
{kind: Stream, metadata: {name: out}, spec: {maxRecordSize: 100MiB}}
---
kind: Pipeline
metadata: {name: p}
spec:
  input: in
  start: first
  stages:
    - {name: a, timeout: 2m, outputs: [{name: o}]}
    - {name: b, timeout: 2m, dependencies: [a.o], outputs: [{name: o, stream: out}]}
"""));
        try (Publisher publisher = client.publisher("in")) {
            for (int i = 0; i < partitions; i++) {
                publisher.publish(Event.record(KEY, value).partition(i));
                publisher.publish(Event.record("small", "v").partition(i));
            }
        }
    }

    private static void awaitInstances(HadronClient client) {
        InstanceFilter large = InstanceFilter.ALL.withKey("k");
        await().atMost(LONG)
                .untilAsserted(() ->
                        assertThat(client.admin().pipelines().instances("p", large))
                                .extracting(each -> each.event().key())
                                .containsExactly("k", "k", "k"));
    }

    private void finish(HadronClient client, int partitions) {
        // One stage after the other, for the heap of this process.
        try (var _ = client.stage("p", "a").handle(task -> passOn(task.root()))) {
            await().atMost(LONG)
                    .until(() ->
                            client.admin().pipelines().describe("p").stages().getFirst().done()
                                    == 2L * partitions);
        }
        try (var _ = client.stage("p", "b").handle(task -> passOn(task.input("a.o")))) {
            await().atMost(LONG)
                    .until(() ->
                            client.admin().pipelines().describe("p").instances().done()
                                    == 2L * partitions);
        }
        int large = 0;
        try (Reader reader = client.reader("out").from(StartAt.first()).open()) {
            for (int i = 0; i < 2 * partitions; i++) {
                large += isLarge(reader.poll(LONG)) ? 1 : 0;
            }
        }
        assertThat(large).isEqualTo(partitions);
    }

    private boolean isLarge(Message message) {
        return ByteBuffer.wrap(value).equals(message.valueBuffer());
    }

    private StageOutcome passOn(Message input) {
        return StageOutcome.done().output("o", Event.record(KEY, isLarge(input) ? value : KEY));
    }
}
