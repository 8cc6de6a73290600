package io.hadron.worker.plan;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.StartAt;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ObjectRef;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Split;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SeenStreamTest {
    private static final TestCluster CLUSTER = TestCluster.start();

    private final Tenant tenant = CLUSTER.namespace();
    private final String seen = tenant.name() + "/seen";

    @AfterEach
    void stopWorkers() {
        tenant.close();
    }

    @AfterAll
    static void stopNode() {
        CLUSTER.close();
    }

    private void create(int maxIds) {
        tenant.apply(
                "{kind: Stream, metadata: {name: tasks}}\n---\n{kind: Stream, metadata: {name: seen}, spec: {type: OutTable, dedupe: {ids: text, maxIds: "
                        + maxIds
                        + "}}}");
    }

    private void plan() {
        FirstPlan.publish(tenant.client(), seen, tenant.name() + "/tasks", Duration.ZERO);
    }

    private static Lister files(int count) {
        return found -> IntStream.range(0, count).forEach(i -> found.add(Split.of("f" + i, "", 1)));
    }

    @Test
    void racingWorkersStartOnePlannerAlsoAfterItsIdIsForgotten() throws Exception {
        create(1);
        IntStream.range(0, 4)
                .mapToObj(_ -> CompletableFuture.runAsync(this::plan, Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        new SeenStream(tenant.client(), seen, 9_999).list(files(1_100), () -> {});
        ObjectRef ref = new ObjectRef("Stream", tenant.name(), "seen");
        await(
                "forgotten ids",
                () ->
                        Objects.requireNonNull(
                                                tenant.client()
                                                        .admin()
                                                        .describe(ref)
                                                        .partitions()
                                                        .getFirst()
                                                        .ids())
                                        .floor()
                                > 0);
        plan();
        assertThat(tenant.records("tasks")).hasSize(1);
    }

    @Test
    void aMarkerAfterTheSplitsDoesNotMoveTheLimit() throws Exception {
        create(100);
        SeenStream stream = new SeenStream(tenant.client(), seen, 9);
        tenant.client()
                .inTransaction(tx -> {
                    tx.publish(seen, Event.record("plan", "").id("plan"));
                    await("the intent", () -> end() == 2);
                    assertThatThrownBy(() -> stream.list(files(12), () -> {}))
                            .isInstanceOf(SeenStream.Full.class);
                });
        await("the marker", () -> end() == 15);

        long limit = stream.limit(15);

        assertThat(stream.read(0, 100).splits())
                .filteredOn(split -> split.offset() < limit)
                .hasSize(9);
    }

    private long end() {
        return tenant.client().admin().offsets(seen, StartAt.latest()).getFirst().committedEnd();
    }

    @Test
    void longIdsThatDifferAtTheirEndAreTwoSplits() throws Exception {
        create(100);
        List<Split> splits =
                Stream.of("a", "b", "a")
                        .map(end -> Split.of("ü".repeat(20_000) + end, "", 1))
                        .toList();
        SeenStream stream = new SeenStream(tenant.client(), seen, 100);
        stream.list(found -> splits.forEach(found::add), () -> {});
        await(
                "both splits",
                () ->
                        stream.read(0, 9).splits().stream()
                                .map(SeenStream.Listed::split)
                                .toList()
                                .equals(splits.subList(0, 2)));
        assertThatThrownBy(() ->
                        stream.list(
                                found -> found.add(Split.endless("x".repeat(70_000))), () -> {}))
                .isInstanceOf(Fatal.class)
                .hasMessageContaining("64 KiB");
    }

    /** {@code -Dhadron.listing.files=1000000} tries the full size. */
    @Test
    void aListingThatBrokeOffIsRepeatedAndAnIdleOneSendsNothing() throws Exception {
        int count = Integer.getInteger("hadron.listing.files", 3_000);
        create(10_000_000);
        SeenStream stream = new SeenStream(tenant.client(), seen, count);
        AtomicInteger left = new AtomicInteger(count / 2);
        assertThatThrownBy(() ->
                        stream.list(
                                files(count),
                                () -> {
                                    if (left.decrementAndGet() == 0) {
                                        throw new CancellationException();
                                    }
                                }))
                .isInstanceOf(CancellationException.class);
        stream.list(files(count), () -> {});
        Admin admin = tenant.client().admin();
        assertThat(admin.offsets(seen, StartAt.first()).getFirst().records()).isEqualTo(count);

        // Any request would fail now.
        admin.delete(List.of(new ObjectRef("Stream", tenant.name(), "seen")), true);
        stream.list(files(count), () -> {});
    }
}
