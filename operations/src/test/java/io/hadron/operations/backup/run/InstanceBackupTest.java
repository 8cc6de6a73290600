package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.operations.backup.format.Coverage;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.format.PointWriter;
import io.hadron.operations.backup.inspect.StatusLines;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.operations.backup.restore.RestoreResult;
import io.hadron.testkit.LocalHadron;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class InstanceBackupTest extends TwoSites {
    private static final String SHOP =
            """
            {kind: Stream, metadata: {name: payments}}
            ---
            kind: Pipeline
            metadata: {name: p}
            spec:
              input: orders
              triggers: [created]
              stages:
                - {name: charge, outputs: [{name: paid, stream: payments}]}
                - {name: approval, after: [charge], await: {types: [approved], timeout: 2d}}
            """;

    private static AutoCloseable charging(LocalHadron site) {
        return site.stage("p", "charge")
                .handle(task ->
                        StageOutcome.done()
                                .output("paid", Event.record("k", task.root().valueText())));
    }

    private void order(int number) {
        old.publish("orders", Event.ofType("created", "order-" + number).key("k" + number));
    }

    private void chargeTwoOrders() throws Exception {
        old.applyYaml(SHOP);
        order(1);
        order(2);
        try (var _ = charging(old)) {
            awaitWaiting(old, 2);
        }
    }

    @Test
    void anOrderWaitsOnWithoutItsRecord() throws Exception {
        chargeTwoOrders();
        old.admin().trim("orders", 0, source.publish("later"));
        old.admin().pipelines().pause("p");
        assertThat(source.point().coverage().instances()).isEqualTo(2);

        restore(ALL);

        awaitWaiting(fresh, 2);
        assertThat(fresh.admin().pipelines().describe("p").paused()).isTrue();
        assertThat(target.said).anyMatch(line -> line.contains("Pipeline/default/p is paused"));
        fresh.admin().pipelines().resume("p");
        fresh.publish("orders", Event.ofType("approved", "").key("k1"));
        awaitWaiting(fresh, 1);
        assertThat(fresh.outputs("payments")).hasSize(2);
    }

    @Test
    void everyPointUnderLoadPaysEachOfItsOrdersOnce() throws Exception {
        source.define("partitions: 3");
        old.applyYaml(SHOP);
        List<Manifest> points = new ArrayList<>();
        AtomicBoolean stop = new AtomicBoolean();
        try (var _ = charging(old)) {
            order(0);
            var load =
                    CompletableFuture.runAsync(() ->
                            IntStream.range(1, 3_000)
                                    .takeWhile(_ -> !stop.get())
                                    .forEach(this::order));
            try {
                for (int i = 0; i < 4; i++) {
                    points.add(source.point());
                }
            } finally {
                stop.set(true);
                load.join();
            }
        }
        for (Manifest point : points) {
            restore(new RestoreOptions(point.time(), List.of(), null, null, false));
            resumeAll();
            List<String> orders = fresh.outputs("orders").stream().map(Message::valueText).toList();
            try (var _ = charging(fresh)) {
                awaitWaiting(fresh, orders.size());
            }
            assertThat(fresh.outputs("payments"))
                    .extracting(Message::valueText)
                    .containsExactlyInAnyOrderElementsOf(orders);
            fresh.admin()
                    .delete(
                            List.of(ref("Pipeline", "p"), source.ref(), ref("Stream", "payments")),
                            true);
        }
    }

    @Test
    void aRepeatedCutSavesItsLastState() throws Exception {
        chargeTwoOrders();
        SourceCluster cluster = SourceCluster.of(source, List.of(), List::of);
        try (PointWriter writer = new PointWriter(source.store, cluster.id(), 1, null);
                StatusLines status = new StatusLines(source::say, "");
                PointStates states = new PointStates(source, writer, status)) {
            CutSearch search =
                    new CutSearch(
                            cluster,
                            new PointCopy(source, writer, null, true, status),
                            states,
                            InstantSource.system(),
                            status);
            search.run();
            old.publish("orders", Event.ofType("approved", "").key("k1"));
            awaitWaiting(old, 1);
            CutSearch.Found found = search.run();
            writer.commit(
                    found.time(), found.contents(), found.attempt().coverage(found.contents()));
        }
        assertThat(restore(ALL).restored().instances()).isEqualTo(1);
        awaitWaiting(fresh, 1);
    }

    @Test
    void aStreamBringsTheOutputsOfAnEarlierRevision() throws Exception {
        old.applyYaml(SHOP);
        order(1);
        try (var _ = old.stage("p", "charge").handle(_ -> StageOutcome.reject("no"))) {
            await().atMost(WAIT)
                    .until(() -> old.admin().pipelines().describe("p").instances().parked() == 1);
        }
        old.applyYaml(SHOP.replace("payments", "receipts"));
        source.point();

        restore(ORDERS);

        resumeAll();
        fresh.admin().pipelines().retryParked("p", "charge");
        try (var _ = charging(fresh)) {
            awaitWaiting(fresh, 1);
        }
        assertThat(fresh.outputs("payments")).hasSize(1);
    }

    @Test
    void anEarlierRevisionMayNameADeletedStream() throws Exception {
        chargeTwoOrders();
        old.applyYaml(SHOP.replace("payments", "receipts"));
        old.admin().delete(List.of(ref("Stream", "payments")), true);
        source.point();

        assertThat(restore(ALL).objects()).doesNotContain("Stream/default/payments");
        awaitWaiting(fresh, 2);
    }

    @Test
    void aRenamedStreamHasNoInstances() throws Exception {
        chargeTwoOrders();
        source.point();
        RestoreResult report =
                restore(new RestoreOptions(null, ORDERS.streams(), "default/copy", null, false));
        assertThat(report.objects()).containsExactly("Stream/default/copy");
        assertThat(report.restored().instances()).isZero();
    }

    @Test
    void theRoleOfTheGuideSavesInstancesAndANarrowOneNamesThem() throws Exception {
        chargeTwoOrders();
        String role =
                "{kind: Role, metadata: {name: backup}, spec: {cluster: operate, allow: [{namespace: '*', consume: ['*']}]}}";
        old.applyYaml(role);
        source.client = connect(old, old.token("backup"));
        Coverage whole = source.point().coverage();
        assertThat(whole.instances()).isEqualTo(2);
        assertThat(whole.missing()).containsExactly("users and tokens (see --with-access)");

        old.applyYaml(role.replace("['*']", "[orders]"));
        saveOnlyOrders();
        Manifest narrow = source.point();
        assertThat(source.contents(narrow).attachments()).isEmpty();
        assertThat(narrow.coverage().missing().getFirst())
                .contains("instances of Pipeline/default/p", "consume", "payments");
        restore(ALL);
        resumeAll();
        try (var _ = charging(fresh)) {
            awaitWaiting(fresh, 2);
        }
    }

    @Test
    void anEarlierRevisionGuardsItsOutputsToo() throws Exception {
        chargeTwoOrders();
        old.applyYaml(SHOP.replace("payments", "receipts"));
        old.applyYaml(
                "{kind: Role, metadata: {name: backup}, spec: {cluster: operate, allow: [{namespace: '*', consume: [orders, receipts]}]}}");
        source.client = connect(old, old.token("backup"));
        saveOnlyOrders();
        assertThat(source.contents(source.point()).attachments()).isEmpty();
        assertThat(source.said)
                .anyMatch(line -> line.contains("lacks the state") && line.contains("payments"));
    }

    @Test
    void aLargeEventIsMeasuredAndComesBack() throws Exception {
        int size = 3 << 20;
        source.define("maxRecordSize: 4MiB");
        old.applyYaml(SHOP);
        old.publish("orders", Event.ofType("created", "x".repeat(size)).key("k"));
        try (var _ =
                old.stage("p", "charge")
                        .handle(_ -> StageOutcome.done().output("paid", Event.record("k", "v")))) {
            awaitWaiting(old, 1);
        }
        assertThat(
                        source.contents(source.point())
                                .attachments()
                                .getFirst()
                                .facts()
                                .path("largestBytes")
                                .asInt())
                .isGreaterThan(size);
        restore(ALL);
        awaitWaiting(fresh, 1);
    }

    @Test
    void aFollowerWithoutItsCopyIsNamed() throws Exception {
        // The link has no credentials, so the other site refuses it.
        old.applyYaml(
                """
                {kind: Link, metadata: {name: far}, spec: {url: '%s'}}
                ---
                {kind: Stream, metadata: {name: own}, spec: {mirror: {link: far}}}
                ---
                {kind: Pipeline, metadata: {name: p}, spec: {input: own, mirror: true, stages: [{name: a}]}}
                """
                        .formatted(fresh.url()));
        assertThat(source.point().coverage().missing())
                .anyMatch(text -> text.contains("instances of Pipeline/default/p"));
    }
}
