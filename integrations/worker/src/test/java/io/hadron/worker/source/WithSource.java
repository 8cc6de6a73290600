package io.hadron.worker.source;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.core.model.Owned;
import io.hadron.operations.work.Progress;
import io.hadron.operations.work.Task;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import io.hadron.worker.Worker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/** A node, and for each test a namespace with the connector {@code in}. */
abstract class WithSource {
    static TestCluster cluster;

    final Tenant tenant = cluster.namespace();
    final Scripted source = new Scripted();
    final CountDownLatch gate = new CountDownLatch(1);

    @BeforeAll
    static void startNode() {
        cluster = TestCluster.start();
    }

    @AfterEach
    void stopWorkers() {
        tenant.close();
    }

    @AfterAll
    static void stopNode() {
        cluster.close();
    }

    void apply(String spec) {
        tenant.apply(
                "{kind: Stream, metadata: {name: out}}\n---\n{kind: Connector, metadata: {name: in}, spec: {output: out, "
                        + spec
                        + "}}");
    }

    Worker start(String more) {
        apply("source: scripted, config: {poll: 100ms}, " + more);
        return tenant.worker("w1", 3, source);
    }

    String owned(Owned part) {
        return tenant.document("in").owned(part);
    }

    PartitionOffsets offsets(Owned part) {
        return tenant.client().admin().offsets(owned(part), StartAt.first()).getFirst();
    }

    long counted() {
        return Progress.read(tenant.client(), owned(Owned.PROGRESS)).records();
    }

    List<String> output(int count) {
        await(count + " records", () -> tenant.values("out").size() >= count);
        return tenant.values("out");
    }

    Task parked() {
        await("a parked task", () -> !tenant.records(owned(Owned.PARKED)).isEmpty());
        List<Message> all = tenant.records(owned(Owned.PARKED));
        assertThat(all).hasSize(1);
        return Task.decode(all.getFirst());
    }

    void retry(Task task) {
        tenant.client()
                .inTransaction(
                        tx -> tx.publish(owned(Owned.TASKS), task.at(task.checkpoint()).event()));
    }

    /**
     * Holds the first read of a record until the gate opens. The result turns true at that read.
     */
    AtomicBoolean holdAt(String held) {
        AtomicBoolean reached = new AtomicBoolean();
        source.onRead =
                record -> {
                    if (record.equals(held) && reached.compareAndSet(false, true)) {
                        gate.await();
                    }
                };
        return reached;
    }

    void write(String name, String content, String modified) throws IOException {
        Path file = Files.createDirectories(tenant.files().resolve("in")).resolve(name);
        Files.setLastModifiedTime(
                Files.writeString(file, content),
                FileTime.from(Instant.parse(modified + "-01-01T00:00:00Z")));
    }
}
