package io.hadron.worker;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.admin.GroupInfo;
import io.hadron.core.model.Owned;
import io.hadron.operations.work.Report;
import io.hadron.operations.work.Task;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;

/** One node for a class, and a namespace for each test, whose connector is named {@code c}. */
@Timeout(300)
abstract class WithWorkers {
    static TestCluster cluster;

    final Tenant tenant = cluster.namespace();
    final AtomicInteger calls = new AtomicInteger();
    final CountDownLatch gate = new CountDownLatch(1);

    @BeforeAll
    static void startNode() {
        cluster = TestCluster.start();
    }

    @AfterAll
    static void stopNode() {
        cluster.close();
    }

    @AfterEach
    void stopWorkers() {
        gate.countDown();
        tenant.close();
    }

    void connect(String more) {
        ScriptedSource.connect(tenant, "c", more);
    }

    Worker worker(String name, int slots, ScriptedSource.Script script) {
        return tenant.worker(name, slots, ScriptedSource.of(script));
    }

    void awaitOutput(String... values) {
        await("the output", () -> tenant.values("out").size() >= values.length);
        assertThat(tenant.values("out")).containsExactly(values);
    }

    void awaitCalls(int count) {
        await(count + " calls", () -> calls.get() >= count);
    }

    Task awaitParked() {
        String parked = tenant.document("c").owned(Owned.PARKED);
        await("a parked task", () -> !tenant.records(parked).isEmpty());
        return Task.decode(tenant.records(parked).getFirst());
    }

    long submit(Event task) {
        try (Publisher tasks = tenant.client().publisher(tenant.document("c").owned(Owned.TASKS))) {
            return tasks.publish(task).offset();
        }
    }

    GroupInfo.Partition group() {
        return tenant.client().admin().group(tenant.document("c").group()).partitions().getFirst();
    }

    static Report.Work awaitWork(Worker worker, Predicate<Report.Work> condition) {
        List<Report.Work> found = new CopyOnWriteArrayList<>();
        await(
                "the report",
                () -> found.addAll(worker.report().work().stream().filter(condition).toList()));
        return found.getFirst();
    }
}
