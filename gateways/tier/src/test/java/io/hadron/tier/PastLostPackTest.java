package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.ReadMemory;
import io.hadron.client.StageOutcome;
import io.hadron.client.StartAt;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.client.internal.ClientTools;
import io.hadron.objectstore.DirectoryStore;
import io.hadron.operations.backup.restore.Restore;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.operations.backup.run.BackupPlan;
import io.hadron.operations.backup.run.BackupRun;
import io.hadron.operations.data.RecordFilter;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.finding.Finding;
import io.hadron.operations.finding.Findings;
import io.hadron.operations.link.LinkStatus;
import io.hadron.operations.page.Follower;
import io.hadron.operations.page.Selection;
import io.hadron.operations.tier.TierLoss;
import io.hadron.operations.tier.TierTrim;
import io.hadron.operations.tier.TierVerification;
import io.hadron.operations.tier.TierVerification.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Readers stop at a lost pack, continue when its loss is accepted, and report the loss. */
@Tag("campaign")
class PastLostPackTest {
    private static final String STREAM = "default/holed";

    @AutoClose private final TieredCluster cluster = new TieredCluster(1);
    private final CopySite site = CopySite.of(cluster);
    @TempDir private Path folder;

    private static final class AmpleMemory implements ReadMemory {
        @Override
        public int largestBatch() {
            return 1 << 20;
        }

        @Override
        public boolean tryTake(long bytes) {
            return true;
        }

        @Override
        public void give(long bytes) {}
    }

    private void create(String offsets) {
        cluster.apply(
                "Stream", "holed", "offsets: " + offsets + ", retention: {local: {time: 1s}}");
        addTwo(0);
    }

    private void addTwo(int from) {
        site.publish("holed", from, from + 2, 100);
        site.awaitOnlyInTier("holed");
    }

    /** Loses the records 2 and 3 of six. Nothing has read them, so no cache has them. */
    private void loseTheMiddle() throws IOException {
        List<Path> earlier = cluster.packs();
        addTwo(2);
        List<Path> lost = cluster.packs().stream().filter(pack -> !earlier.contains(pack)).toList();
        addTwo(4);
        for (Path pack : lost) {
            Files.delete(pack);
        }
    }

    private void acceptAsAdvised() {
        patiently()
                .until(
                        this::findings,
                        found -> found.toString().contains("hadron tier accept-loss"));
        var status =
                TierLoss.accept(site, STREAM, new Position(0, 0), false, (_, _, _) -> true, _ -> {})
                        .json()
                        .getFirst();
        assertThat(status.first()).isZero();
        assertThat(status.lost()).singleElement().matches(gap -> gap.end() - gap.first() == 2);
    }

    private List<Finding> findings() {
        return new Findings()
                .check(site, "").json().stream()
                        .filter(found -> found.kind() == Finding.Kind.TIER_DAMAGED)
                        .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"spaced", "dense"})
    void theClusterNoticesWithoutAReaderAndAGroupCountsTheGap(String offsets) throws IOException {
        create(offsets);
        loseTheMiddle();
        acceptAsAdvised();
        patiently().until(this::findings, List::isEmpty);
        assertThat(
                        new TierVerification(site, STREAM, new Position(0, 0))
                                .run((_, _, _) -> true)
                                .json()
                                .ok())
                .isTrue();
        assertThat(site.admin().audit(1).getFirst().action()).isEqualTo("tier-loss-accepted");

        cluster.apply("Group", "g", "stream: holed, start: first");
        try (var consumer = cluster.client().subscription("holed").group("g").open()) {
            for (int i = 0; i < 4; i++) {
                consumer.poll(cluster.timeout()).ackAndWait();
            }
        }
        patiently().until(() -> site.admin().group("g"), group -> group.lag() == 0);
        assertThat(site.admin().group("g").partitions().getFirst().totals().skipped()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"spaced", "dense"})
    void aPipelineContinues(String offsets) throws IOException {
        create(offsets);
        loseTheMiddle();
        cluster.apply("Pipeline", "p", "input: holed, start: first, stages: [{name: a}]");
        Set<String> seen = ConcurrentHashMap.newKeySet();
        try (var _ =
                cluster.client()
                        .stage("p", "a")
                        .handle(task -> {
                            seen.add(task.root().id());
                            return StageOutcome.done();
                        })) {
            patiently()
                    .until(
                            this::pipeline,
                            now ->
                                    now.instances().done() == 2
                                            && now.problems().toString().contains(".pack"));

            acceptAsAdvised();

            patiently()
                    .until(
                            this::pipeline,
                            now ->
                                    now.instances().done() == 4
                                            && !now.problems().toString().contains(".pack"));
            assertThat(seen).containsExactlyInAnyOrder("0", "1", "4", "5");
            assertThat(pipeline().instances().lost()).isEqualTo(2);
        }
    }

    private PipelineInfo pipeline() {
        return site.admin().pipelines().describe("p");
    }

    @ParameterizedTest
    @ValueSource(strings = {"spaced", "dense"})
    void aMirrorContinues(String offsets) throws IOException {
        create(offsets);
        loseTheMiddle();
        try (var other = new TieredCluster(1)) {
            other.apply("Link", "home", "url: '" + cluster.url() + "'");
            other.apply(
                    "Stream",
                    "holed",
                    "offsets: " + offsets + ", mirror: {link: home, recordsOnly: true}");
            patiently()
                    .until(
                            () -> LinkStatus.of(other, "home").getFirst(),
                            row -> String.valueOf(row.problem()).contains(".pack"));

            acceptAsAdvised();

            Long end = site.local("holed").end();
            patiently()
                    .until(
                            () -> LinkStatus.of(other, "home").getFirst(),
                            row -> end.equals(row.end()) && row.lostOffsets() == 2);

            assertThat(CopySite.of(other).read("holed", 4)).isEqualTo(site.read("holed", 4));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"spaced", "dense"})
    void aBackupContinues(String offsets) throws Exception {
        create(offsets);
        backUp();
        loseTheMiddle();
        assertThat(backUp()).singleElement().asString().contains("the damaged offsets", STREAM);

        acceptAsAdvised();

        assertThat(backUp()).isEmpty();
        assertThat(site.said())
                .anyMatch(line -> line.contains("2 offsets of " + STREAM + " were lost"));
        // A later point of the chain lacks the same records.
        backUp();
        site.said().clear();
        try (var store = new DirectoryStore(folder)) {
            Restore.run(
                    site,
                    store,
                    new RestoreOptions(
                            null,
                            List.of(STREAM),
                            "default/restored",
                            null,
                            false,
                            false,
                            null,
                            true,
                            false));
        }
        assertThat(site.read("restored", 4)).isEqualTo(site.read("holed", 4));
        assertThat(site.said())
                .anyMatch(line -> line.contains("the point lacks") && line.contains(STREAM));
    }

    @Test
    void recordsThatADiskStillHasAreGivenUpOnlyOnRequest() throws IOException {
        cluster.apply("Stream", "holed", "offsets: dense, retention: {local: {size: 2MiB}}");
        site.publish("holed", 0, 12, 100 << 10);
        patiently()
                .until(() ->
                        ClientTools.of(site.admin()).tier().status("", STREAM).getFirst().tierEnd()
                                > 0);
        for (Path pack : cluster.packs()) {
            Files.delete(pack);
        }

        assertThatThrownBy(() ->
                        TierLoss.accept(
                                site,
                                STREAM,
                                new Position(0, 0),
                                false,
                                (_, _, _) -> true,
                                _ -> {}))
                .hasMessageContaining("still readable on the disks");
        assertThat(site.read("holed", 12)).hasSize(12);
        assertThat(
                        TierLoss.accept(
                                        site,
                                        STREAM,
                                        new Position(0, 0),
                                        true,
                                        (_, _, _) -> true,
                                        _ -> {})
                                .json()
                                .getFirst()
                                .lost())
                .isNotEmpty();
    }

    @Test
    void aFollowerCountsTheGapOnce() throws IOException {
        create("dense");
        loseTheMiddle();
        acceptAsAdvised();
        Selection all = new Selection(STREAM, null, StartAt.first(), null, RecordFilter.ALL, 10);
        try (Follower follower = new Follower(site, all, new AmpleMemory())) {
            long lost = 0;
            for (int record = 0; record < 4; record++) {
                assertThat(follower.poll(cluster.timeout(), new RecordJson(false))).isNotNull();
                lost += follower.takeLost();
            }
            assertThat(lost).isEqualTo(2);
        }
    }

    @Test
    void aTrimIntoTheLostPackIsNotEnough() throws Exception {
        create("dense");
        loseTheMiddle();

        TierTrim.before(site, STREAM, new Position(0, 3), _ -> {});

        assertThat(backUp()).singleElement().asString().contains("the damaged offsets 3 of");
    }

    /** Returns the shortfalls of the point. */
    private List<String> backUp() throws Exception {
        List<String> lacked = new ArrayList<>();
        var plan = new BackupPlan(List.of(STREAM), BackupPlan.FULL_EVERY, null);
        try (var run =
                new BackupRun(
                        site, () -> new DirectoryStore(folder), plan, InstantSource.system())) {
            run.once(point -> lacked.addAll(point.coverage().shortfalls()));
        }
        return lacked;
    }
}
