package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.TierCalls;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Report;
import io.hadron.operations.finding.Finding;
import io.hadron.operations.finding.Findings;
import io.hadron.operations.tier.TierOverview;
import io.hadron.operations.tier.TierPartition;
import io.hadron.operations.tier.TierVerification;
import io.hadron.operations.tier.TierVerification.Position;
import io.hadron.operations.tier.TierVerifyResult;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TierStatusTest {

    @AutoClose
    private static final TieredCluster CLUSTER =
            new TieredCluster(3, TieredCluster.SECURED, "cluster.dormantAfter=1s");

    @AfterEach
    void heal() {
        CLUSTER.bucket.heal();
    }

    @Test
    void anOutageIsShownWithoutTheBucketOrOtherTeamsStreams() {
        fill("theirs", 1, 3);
        awaitTiered("theirs");
        CLUSTER.bucket.outage(true);
        fill("mine", 3, 3);
        CLUSTER.apply("Role", "team", "allow: [{namespace: default, view: [mine]}]");
        leisurely()
                .untilAsserted(() ->
                        assertThat(status("mine"))
                                .allMatch(row ->
                                        row.problem().contains(CLUSTER.directory.toString())));
        // The outage can show before the records are older than the local time.
        leisurely()
                .untilAsserted(
                        () -> assertThat(unsettled("mine")).contains("(and 2 more)", "outage"));
        leisurely().until(() -> unreachable().contains("Stream/default/mine"));

        try (HadronClient team =
                CLUSTER.connect(
                        CLUSTER.admin().access().createToken("team", List.of("team")).secret())) {
            TierCalls calls = ClientTools.of(team.admin()).tier();
            List<TierCalls.Partition> rows = calls.status("", "");
            assertThat(rows).hasSize(3).allMatch(row -> !row.problem().isEmpty());
            assertThat(rows.toString()).doesNotContain("theirs", CLUSTER.directory.toString());
            assertThatThrownBy(() -> calls.verify(rows.getFirst(), 0))
                    .hasMessageContaining("operate");
        }

        CLUSTER.admin().delete(List.of(new ObjectRef("Stream", "default", "theirs")), true, false);
        leisurely().until(() -> unreachable().contains("Cluster"));
        CLUSTER.bucket.heal();
        awaitTiered("mine");
        leisurely().until(() -> !unreachable().contains("Stream/default/mine"));
    }

    @Test
    void aCheckTellsEveryLeaderOfItsDamage() throws Exception {
        fill("unread", 3, 3);
        awaitTiered("unread");
        CLUSTER.awaitDormant("unread");
        MissingPacks packs = new MissingPacks(CLUSTER, "unread");
        var check = new TierVerification(CLUSTER, "default/unread", new Position(0, 0));
        assertThat(check.run((_, _, _) -> true).json().ok()).isFalse();
        awaitRows("unread", row -> row.problem().contains("missing"));
        packs.putBack();
        awaitRows("unread", row -> row.problem().isEmpty());
    }

    @Test
    void stoppedChecksFailAndTogetherCoverEveryPack() {
        fill("long", 3, 3);
        awaitTiered("long");
        TierVerifyResult whole = verify("0/0", true).json();
        assertThat(whole.ok()).isTrue();
        assertThat(whole.packs()).isGreaterThanOrEqualTo(3);

        long packs = 0;
        int runs = 0;
        for (String from = "0/0"; from != null; runs++) {
            Report<TierVerifyResult> part = verify(from, false);
            from = part.json().next();
            packs += part.json().packs();
            assertThat(part.shortfall()).isEqualTo(from == null ? null : FailureKind.UNAVAILABLE);
        }
        assertThat(runs).isEqualTo(3);
        assertThat(packs).isEqualTo(whole.packs());
    }

    /** Comes last, because leaders may move after the restart. */
    @Test
    @Order(Integer.MAX_VALUE)
    void statusNeedsNeitherTheBucketNorALeaderAndWakesNothing() {
        fill("single", 3, 1);
        fill("resting", 3, 3);
        awaitTiered("single");
        awaitTiered("resting");
        // A mark from before the upload may still show. A change of the stream removes it at once.
        CLUSTER.apply(
                "Stream",
                "resting",
                "partitions: 3, replicas: 3, maxRecordSize: 64KiB, retention: {local: {time: 1s}}");
        CLUSTER.awaitDormant("resting");
        ObjectRef resting = new ObjectRef("Stream", "default", "resting");
        List<TierPartition> before = awaitTiered("resting");
        int leader =
                Integer.parseInt(
                        CLUSTER.admin()
                                .describe(new ObjectRef("Stream", "default", "single"))
                                .partitions()
                                .getFirst()
                                .leader());
        CLUSTER.bucket.hold(true);
        assertThat(CLUSTER.metrics(leader)).contains("hadron_tier_bytes{");
        CLUSTER.stop(leader);
        try {
            TierPartition lost = status("single").getFirst();
            assertThat(lost.localBytes()).isNull();
            assertThat(lost.tierBytes()).isPositive();
            assertThat(unsettled("single")).contains("has not answered");
            // A new term would have moved the end.
            leisurely().untilAsserted(() -> assertThat(status("resting")).isEqualTo(before));
            assertThat(CLUSTER.admin().dormantPartitions(resting)).hasSize(3);

            CLUSTER.bucket.heal();
            var check = new TierVerification(CLUSTER, "default/single", new Position(0, 0));
            assertThat(check.run((_, _, _) -> true).shortfall()).isEqualTo(FailureKind.UNAVAILABLE);
        } finally {
            CLUSTER.restart(leader);
        }
    }

    @Test
    @Tag("campaign")
    void pagesCoverThousandsOfPartitions() {
        try (TieredCluster large = new TieredCluster(1)) {
            for (String name : List.of("c", "b", "a")) {
                large.apply("Stream", name, "partitions: 700, retention: {local: {time: 1d}}");
            }
            leisurely()
                    .untilAsserted(() ->
                            assertThat(TierOverview.of(large, "", "").json())
                                    .hasSize(2_100)
                                    .doesNotHaveDuplicates()
                                    .allMatch(row -> row.end() != null));
        }
    }

    /** Each look asks all nodes, and some of the waits are long. */
    private static ConditionFactory leisurely() {
        return patiently().pollInterval(Duration.ofMillis(500));
    }

    private static void fill(String stream, int partitions, int replicas) {
        CLUSTER.apply(
                "Stream",
                stream,
                "partitions: %d, replicas: %d, retention: {local: {time: 1s}}"
                        .formatted(partitions, replicas));
        try (Publisher publisher = CLUSTER.client().publisher(stream)) {
            for (int partition = 0; partition < partitions; partition++) {
                publisher.publish(Event.record("k", "v").partition(partition));
            }
        }
    }

    private static List<TierPartition> status(String stream) {
        return TierOverview.of(CLUSTER, "", stream).json();
    }

    private static String unsettled(String stream) {
        return TierOverview.unsettled(
                CLUSTER, CLUSTER.admin().get("Stream", "default", stream).getFirst());
    }

    private static void awaitRows(String stream, Predicate<TierPartition> wanted) {
        leisurely().until(() -> status(stream).stream().allMatch(wanted));
    }

    private static List<TierPartition> awaitTiered(String stream) {
        return leisurely()
                .until(
                        () -> status(stream),
                        rows ->
                                !rows.isEmpty()
                                        && rows.stream().allMatch(TierStatusTest::isTiered));
    }

    /** The disk need not be empty, since the start of a later term stays on it. */
    private static boolean isTiered(TierPartition row) {
        return row.tierBytes() > 0
                && Objects.equals(row.pendingBytes(), 0L)
                && Objects.equals(row.localFirst(), row.tierEnd());
    }

    private static Report<TierVerifyResult> verify(String from, boolean goesOn) {
        return new TierVerification(CLUSTER, "default/long", Position.parse(from))
                .run((_, _, _) -> goesOn);
    }

    private static List<String> unreachable() {
        return new Findings()
                .check(CLUSTER, "").json().stream()
                        .filter(finding -> finding.kind() == Finding.Kind.TIER_UNREACHABLE)
                        .map(Finding::object)
                        .toList();
    }
}
