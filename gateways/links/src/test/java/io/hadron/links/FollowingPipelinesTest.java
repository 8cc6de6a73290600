package io.hadron.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.StageOutcome;
import io.hadron.client.Transaction;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.FollowerRow;
import io.hadron.client.internal.admin.LinkCalls.Probe;
import io.hadron.client.internal.admin.MirrorRow;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Report;
import io.hadron.operations.link.Mirroring;
import io.hadron.operations.link.Promotion;
import io.hadron.operations.link.PromotionResult;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each test has a namespace and a link of one name. */
@Tag("slow")
class FollowingPipelinesTest {
    private static final String SHOP =
            """
            {kind: Namespace, metadata: {name: NS}}
            ---
            {kind: Stream, metadata: {namespace: NS, name: orders}, spec: {partitions: 2}}
            ---
            {kind: Stream, metadata: {namespace: NS, name: paid}}
            ---
            {kind: Stream, metadata: {namespace: NS, name: letters}}
            ---
            {kind: Schedule, metadata: {namespace: NS, name: leap}, spec: {cron: "0 0 29 2 *", stream: orders}}
            ---
            kind: Pipeline
            metadata: {namespace: NS, name: fulfil}
            spec:
              input: orders
              triggers: [created]
              unique: key
              deadLetter: letters
              stages:
                - {name: approval, await: {types: [approved], timeout: 2d}}
                - {name: charge, after: [approval], outputs: [{name: paid, stream: paid}]}
            """;

    private final Site east = Site.east();
    private final Site west = Site.west();
    private final List<String> charged = new CopyOnWriteArrayList<>();
    private final List<String> keys = new CopyOnWriteArrayList<>();
    private String shop = "";

    private void open(String name) {
        shop = name;
        apply(east, SHOP);
        west.link(shop, east.url());
    }

    private void apply(Site site, String yaml) {
        site.admin().apply(ChangeSet.of("test", yaml.replace("NS", shop)));
    }

    private Report<?> mirror(Site site, boolean pipelines, boolean replace) {
        return Mirroring.apply(
                site,
                new Mirroring.Order(shop, List.of("orders"), shop, !pipelines, replace, false),
                false,
                _ -> {});
    }

    private void follow(Site site, boolean replace) {
        mirror(site, true, replace);
        site.awaitLink(shop);
    }

    private Report<PromotionResult> promote(
            Site site, boolean forced, boolean dryRun, String... streams) {
        return Promotion.run(
                site, new Promotion.Order(shop, List.of(streams), forced, dryRun), _ -> {});
    }

    /** The source may still be placing the last outputs. */
    private PromotionResult promoteAtRest(Site site) {
        return Site.leisurely()
                .until(() -> promote(site, false, false), report -> report.failure() == null)
                .json();
    }

    private void publish(Site site, String type, String... orders) {
        try (Publisher publisher = site.client().publisher(shop + "/orders")) {
            for (String order : orders) {
                publisher.publish(Event.ofType(type, order).key(order));
            }
        }
    }

    private AutoCloseable worker(Site site, CountDownLatch gate) {
        return site.client()
                .stage(shop + "/fulfil", "charge")
                .handle(task -> {
                    keys.add(task.idempotencyKey());
                    charged.add(task.root().valueText());
                    gate.await();
                    return StageOutcome.done()
                            .output("paid", Event.ofType("paid", task.root().valueText()));
                });
    }

    private List<String> chargeUntil(Site site, int outputs) throws Exception {
        try (var _ = worker(site, new CountDownLatch(0))) {
            return site.read(shop + "/paid", outputs).stream()
                    .map(line -> line.substring(line.indexOf('=') + 1))
                    .toList();
        }
    }

    private long copiedOpen(Site site) {
        return site.status(shop + "/orders", Probe.LAST_SEEN).stream()
                .flatMap(row -> row.pipelines().stream())
                .mapToLong(FollowerRow::open)
                .sum();
    }

    @Test
    void waitingOrdersGoToTheOtherRegionAndBack() throws Exception {
        open("travel");
        publish(east, "created", "a", "b", "c");
        publish(east, "approved", "b");
        chargeUntil(east, 1);
        follow(west, false);
        assertThatThrownBy(() -> promote(west, false, true, "travel/paid"))
                .hasMessageContaining("separated from its output travel/paid");

        try (var _ = worker(east, new CountDownLatch(0))) {
            Site.eventually(() ->
                    String.valueOf(promote(west, false, true).json().pipelines().get(0).mayRepeat())
                            .contains("still has workers"));
            assertThat(promote(west, false, false).shortfall()).isEqualTo(FailureKind.CONFLICT);
        }
        PromotionResult there = promoteAtRest(west);
        assertThat(there.warnings()).isEmpty();
        assertThat(there.pipelines().get(0).open()).isEqualTo(2);
        assertThat(west.admin().get("", shop, ""))
                .noneMatch(object -> object.yaml().contains("mirror"))
                .anyMatch(object -> object.ref().name().equals("leap"));
        publish(west, "approved", "a");
        assertThat(chargeUntil(west, 2)).containsExactly("b", "a");

        east.link(shop, west.url());
        assertThatThrownBy(() -> mirror(east, true, false))
                .hasMessageContaining("would be replaced");
        follow(east, true);
        assertThat(promoteAtRest(east).pipelines().get(0).open()).isOne();
        publish(east, "approved", "c");
        assertThat(chargeUntil(east, 3)).containsExactly("b", "a", "c");
        assertThat(charged).containsExactly("b", "a", "c");
    }

    @Test
    void aTaskAtTheSourceStopsAPlannedPromotionAndKeepsItsKeyInAForcedOne() throws Exception {
        open("busy");
        follow(west, false);
        publish(east, "created", "a");
        publish(east, "approved", "a");
        CountDownLatch gate = new CountDownLatch(1);
        try (var _ = worker(east, gate)) {
            try {
                Site.until(() -> charged.size() == 1);
                west.awaitLink(shop);
                Report<PromotionResult> refused = promote(west, false, false);
                assertThat(refused.shortfall()).isEqualTo(FailureKind.CONFLICT);
                assertThat(refused.json().pipelines().get(0).mayRepeat())
                        .isEqualTo("the tasks at the source's workers: 1");
                PromotionResult forced = promote(west, true, false).json();
                assertThat(forced.promoted()).isTrue();
                assertThat(forced.pipelines().get(0).paused()).isTrue();
                assertThat(forced.warnings().toString())
                        .contains("pipeline resume busy/fulfil", "schedule resume busy/leap");
            } finally {
                gate.countDown();
            }
        }
        Site.until(() -> west.admin().pipelines().describe("busy/fulfil").paused());
        assertThat(west.admin().schedules().resume("busy/leap")).as("it was paused").isTrue();
        west.admin().pipelines().resume("busy/fulfil");
        assertThat(chargeUntil(west, 1)).containsExactly("a");
        assertThat(keys).hasSize(2).containsOnly(keys.getFirst());
    }

    @Test
    void theCopyGoesOnAfterRestartsAndOutlivesItsSource() throws Exception {
        open("gone");
        follow(west, false);
        east.stop(1);
        east.restart(1);
        publish(east, "created", "a", "b");
        // No probe asks for this round.
        Site.eventually(() -> copiedOpen(west) == 2);
        east.stop(1);
        try {
            west.stop(1);
            west.restart(1);
            Site.eventually(() ->
                    Objects.equals(promote(west, true, true).json().pipelines().get(0).open(), 2L));
            assertThat(promote(west, true, false).json().pipelines().get(0).mayRepeat())
                    .isEqualTo("all stages and outputs since its last copy");
        } finally {
            east.restart(1);
        }
        publish(west, "approved", "b");
        west.admin().pipelines().resume("gone/fulfil");
        assertThat(chargeUntil(west, 1)).containsExactly("b");
    }

    @Test
    void addedPartitionsInheritAPause() {
        open("grown");
        follow(west, false);

        east.admin().pipelines().pause("grown/fulfil");
        String grown = SHOP.replace("partitions: 2", "partitions: 4").replace("NS", shop);
        east.admin()
                .apply(
                        ChangeSet.of("test", grown)
                                .withAllowDataLoss(List.of("Stream/grown/orders")));
        Site.eventually(() ->
                west.status("grown/orders", Probe.SOURCE_AND_PROGRESS).stream()
                                .flatMap(row -> row.pipelines().stream())
                                .filter(FollowerRow::paused)
                                .count()
                        == 4);
    }

    @Test
    void unreadEventsThatTheMirrorHasDeletedStopAPlannedPromotion() {
        open("short");
        east.admin().pipelines().pause("short/fulfil");
        publish(east, "created", "a");
        follow(west, false);
        assertThat(west.admin().metadata(List.of("short/orders")).getFirst().partitions())
                .hasSize(2);
        west.admin().trim("short/orders", 0, -1);
        Site.patiently()
                .ignoreExceptions()
                .untilAsserted(() -> west.admin().trim("short/orders", 1, -1));

        assertThat(promote(west, false, false).shortfall()).isEqualTo(FailureKind.CONFLICT);

        east.admin().pipelines().resume("short/fulfil");
        assertThat(promoteAtRest(west).pipelines().get(0).open()).isOne();
    }

    @Test
    void aPromotionNamesWhatStaysBehindAndRunsTheLatestGraph() {
        open("names");
        mirror(west, false, false);
        west.awaitLink(shop);
        Report<PromotionResult> refused = promote(west, false, false);
        assertThat(refused.shortfall()).isEqualTo(FailureKind.CONFLICT);
        assertThat(refused.json().warnings().toString())
                .contains("Pipeline/names/fulfil stays behind", "Schedule/names/leap stays behind");

        follow(west, false);
        apply(east, SHOP.replace("2d", "3d"));
        assertThat(promoteAtRest(west).warnings()).isEmpty();
        assertThat(west.admin().get("Pipeline", shop, "fulfil").getFirst().yaml()).contains("3d");
    }

    @Test
    void aPipelineWithoutACopyIsNamedAndBeginsPaused() {
        open("blank");
        follow(west, false);
        apply(
                west,
                "{kind: Pipeline, metadata: {namespace: NS, name: absent}, spec: {input: orders, mirror: true, stages: [{name: s}]}}");
        west.awaitState(
                "blank/orders", "copying", "the state of the pipeline absent is not copied");
        assertThat(promote(west, false, false).shortfall()).isEqualTo(FailureKind.CONFLICT);
        assertThat(promote(west, true, false).json().warnings().toString())
                .contains("blank/absent has no complete copy");
        Site.until(() -> west.admin().pipelines().describe("blank/absent").paused());
    }

    @Test
    void theMarksOfALaterRedriveAndAPauseAreCopied() {
        open("marks");
        follow(west, false);
        east.publish("marks/letters", "sent back");
        apply(
                east,
                "{kind: Group, metadata: {namespace: NS, name: redrive-pipeline.fulfil}, spec: {stream: letters, start: latest}}");
        east.admin().pause("marks/redrive-pipeline.fulfil");
        apply(east, "{kind: Group, metadata: {namespace: NS, name: held}, spec: {stream: paid}}");
        apply(
                west,
                "{kind: Group, metadata: {namespace: NS, name: held}, spec: {stream: paid, mirror: true}}");
        west.admin().pause("marks/held");
        promoteAtRest(west);
        assertThat(ProgressSteps.progress(west, "marks/letters"))
                .containsExactly("redrive-pipeline.fulfil/0@2[]");
        assertThat(west.admin().group("marks/redrive-pipeline.fulfil").paused()).isTrue();
        assertThat(west.admin().group("marks/held").paused()).as("a local pause").isTrue();
    }

    @Test
    void aStateWaitsForItsOutputsSoThatAForcedPromotionLosesNone() throws Exception {
        open("gated");
        publish(east, "created", "a");
        publish(east, "approved", "a");
        follow(west, false);
        Site.eventually(() -> copiedOpen(west) == 1);
        // An open transaction holds back the copy of the later output.
        try (Transaction open = east.client().begin()) {
            open.publish("gated/paid", Event.ofType("paid", "undecided"));
            west.awaitRows("gated/paid", row -> row.lagRecords() > 0);
            try (var _ = worker(east, new CountDownLatch(0))) {
                west.awaitRows("gated/paid", row -> row.lagRecords() > 1);
            }
            assertThat(west.status("gated/orders", Probe.SOURCE_AND_PROGRESS))
                    .flatMap(MirrorRow::pipelines)
                    .anyMatch(row -> !row.fresh());
            ClientTools.of(west.admin())
                    .promotions()
                    .promote(
                            west.admin().get("Stream", shop, "").stream()
                                    .map(ObjectInfo::id)
                                    .toList());
        }
        assertThat(chargeUntil(west, 1)).containsExactly("a");
        assertThat(keys).hasSize(2).containsOnly(keys.getFirst());
    }

    @Test
    void aCancelledCallerWaitsForTheInputOfItsChild() {
        shop = "calls";
        apply(
                east,
                """
                {kind: Namespace, metadata: {name: NS}}
                ---
                {kind: Stream, metadata: {namespace: NS, name: orders}}
                ---
                {kind: Stream, metadata: {namespace: NS, name: parcels}}
                ---
                {kind: Pipeline, metadata: {namespace: NS, name: child}, spec: {input: parcels, triggers: [never], stages: [{name: s}]}}
                ---
                {kind: Pipeline, metadata: {namespace: NS, name: fulfil}, spec: {input: orders, stages: [{name: s, call: child}]}}
                """);
        west.link(shop, east.url());
        publish(east, "created", "a");
        Site.until(() -> east.admin().pipelines().describe("calls/child").instances().open() == 1);
        String id =
                east.admin()
                        .pipelines()
                        .instances("calls/fulfil", InstanceFilter.ALL)
                        .getFirst()
                        .id();
        follow(west, false);
        assertThatThrownBy(() -> promote(west, false, true, "calls/parcels"))
                .hasMessageContaining("would be separated from Pipeline/calls/child");

        // An open transaction holds back the copy of the cancellation.
        try (Transaction open = east.client().begin()) {
            open.publish("calls/parcels", Event.ofType("other", "undecided"));
            west.awaitRows("calls/parcels", row -> row.lagRecords() > 0);
            east.admin().pipelines().abandon("calls/fulfil", id);
            west.awaitRows("calls/parcels", row -> row.lagRecords() > 1);
            assertThat(west.status("calls/orders", Probe.SOURCE_AND_PROGRESS))
                    .flatMap(MirrorRow::pipelines)
                    .allMatch(row -> row.open() == 1)
                    .hasSize(1);
        }

        assertThat(promoteAtRest(west).warnings()).isEmpty();
        Site.until(() -> west.admin().pipelines().describe("calls/child").instances().open() == 0);
    }

    @Test
    void aClusterTakesOverAfterItHasLostALeader() throws Exception {
        open("three");
        try (Site cluster = new Site(3)) {
            cluster.link(shop, east.url());
            publish(east, "created", "a", "b", "c");
            follow(cluster, false);
            int leader =
                    Integer.parseInt(
                            cluster.admin()
                                    .describe(new ObjectRef("Stream", shop, "orders"))
                                    .partitions()
                                    .getFirst()
                                    .leader());
            assertThat(cluster.metrics(leader)).doesNotContain("hadron_pipeline_open_instances{");
            cluster.stop(leader);
            publish(east, "approved", "a");
            chargeUntil(east, 1);
            cluster.awaitLink(shop);

            assertThat(promoteAtRest(cluster).pipelines().get(0).open()).isEqualTo(2);
            publish(cluster, "approved", "b", "c");
            assertThat(chargeUntil(cluster, 3)).containsExactlyInAnyOrder("a", "b", "c");
            assertThat(charged).containsOnlyOnce("a");
        }
    }
}
