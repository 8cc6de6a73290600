package io.hadron.worker.source;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ChangeSet;
import io.hadron.core.model.Owned;
import io.hadron.operations.work.Report;
import io.hadron.operations.work.SourceReset;
import io.hadron.operations.work.Task;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.RetryAfter;
import io.hadron.plugin.Split;
import io.hadron.worker.TestCluster;
import io.hadron.worker.Worker;
import io.hadron.worker.WorkerOptions;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SourceTasksTest extends WithSource {
    @Test
    @Tag("slow")
    void smallFilesShareTurnsAndAnIdlePollStoresNoId() {
        source.files(2_500, 1);
        Worker first = start("parallel: 2");
        assertThat(output(2_500).stream().sorted().toList())
                .isEqualTo(source.records().stream().sorted().toList());
        assertThat(offsets(Owned.PROGRESS).committedEnd()).isLessThan(250);
        first.close();
        await("the count", () -> counted() == 2_500);

        long end = offsets(Owned.SEEN).committedEnd();
        Worker second = tenant.worker("w2", 1, source);
        await("a trim", () -> offsets(Owned.SEEN).lowMark() >= 2_500);
        source.awaitListings(3);
        second.close();
        assertThat(offsets(Owned.SEEN).committedEnd()).isEqualTo(end);
        assertThat(counted()).isEqualTo(2_500);
    }

    @Test
    void aKillWithinAFileRepeatsAndStrandsNothing() {
        source.files(3, 4);
        AtomicBoolean within = holdAt("f1:2");
        Worker first = start("parallel: 1");
        await("the middle of the file", within::get);
        tenant.kill(first);
        assertThat(counted()).isLessThan(12);
        tenant.worker("w2", 1, source);
        assertThat(output(12))
                .containsExactlyInAnyOrderElementsOf(source.records())
                .containsSubsequence("f1:0", "f1:1", "f1:2", "f1:3");
        await("the count", () -> counted() == 12);
    }

    @Test
    void everyLineArrivesOnceThoughTheLeaderIsLostWithinAFile() {
        source.files(3, 4);
        AtomicBoolean within = holdAt("f1:2");
        start("parallel: 2");
        await("the middle of the file", within::get);
        cluster.withoutNode(gate::countDown);
        source.awaitListings(2);
        assertThat(output(12)).containsExactlyInAnyOrderElementsOf(source.records());
    }

    @Test
    void theSourceHearsOfACommitWhenItsRecordsAreStored() {
        source.files(3, 1);
        List<Boolean> stored = new CopyOnWriteArrayList<>();
        source.onEnd = id -> stored.add(tenant.values("out").contains(id + ":0"));
        start("parallel: 1");
        await("three calls", () -> stored.size() == 3);
        assertThat(stored).containsOnly(true);
    }

    @Test
    void aFatalOrFailingFileLeavesItsPackWithItsCheckpoint() {
        source.files(4, 2);
        source.onRead =
                record -> {
                    switch (record) {
                        case "f1:1" -> throw new Fatal("bad line");
                        case "f2:0" -> throw new IOException("not now");
                        default -> {}
                    }
                };
        start("parallel: 1");
        assertThat(output(5)).containsExactlyInAnyOrder("f0:0", "f0:1", "f1:0", "f3:0", "f3:1");
        Task parked = parked();
        assertThat(List.of(parked.id(), parked.checkpointText(), parked.error()))
                .containsExactly("f1", "1", "bad line");
        source.onRead = _ -> {};
        retry(parked);
        assertThat(output(8)).containsExactlyInAnyOrderElementsOf(source.records());
        await("the count", () -> counted() == 8);
    }

    @Test
    void aFileThatHangsLeavesItsPack() {
        source.files(3, 1);
        holdAt("f1:0");
        start("parallel: 1, timeout: 1s");
        assertThat(output(3)).containsExactlyInAnyOrderElementsOf(source.records());
        assertThat(tenant.records(owned(Owned.TASKS)).stream().map(Task::decode))
                .anyMatch(task -> task.id().equals("f1") && task.failures() > 0);
    }

    @Test
    void aPackThatKeepsLosingItsLeaseIsDissolved() {
        start("parallel: 1");
        Task pack = Part.firstTask(List.of(Split.of("a", "1", 1), Split.of("b", "1", 1)));
        tenant.client()
                .inTransaction(
                        tx -> tx.publish(owned(Owned.TASKS), pack.withLostLeases(10).event()));
        assertThat(output(2)).containsExactlyInAnyOrder("a:0", "b:0");
        assertThat(
                        tenant.records(owned(Owned.TASKS)).stream()
                                .map(record -> Task.decode(record).id()))
                .contains("a", "b");
    }

    @Test
    void anOutageDoesNotMakeATaskOfEachFile() {
        source.files(30, 1);
        Set<String> tried = ConcurrentHashMap.newKeySet();
        source.onRead =
                record -> {
                    tried.add(record);
                    throw new IOException("down");
                };
        start("parallel: 1");
        await("an attempt at each file", () -> tried.size() == 30);
        assertThat(
                        tenant.records(owned(Owned.TASKS)).stream()
                                .map(record -> Task.decode(record).id())
                                .filter(id -> id.matches("f\\d+"))
                                .distinct())
                .hasSizeLessThanOrEqualTo(PackTurn.OUTAGE);
        source.onRead = _ -> {};
        assertThat(output(30)).containsExactlyInAnyOrderElementsOf(source.records());
    }

    @Test
    void aBadFileIsParkedWithItsNameLineAndCauseAndStays() throws IOException {
        write("a.csv", "n\n1\n", "2001");
        write("b.csv", "n\n\"open\n", "2001");
        write("c.csv", "n\n3\n", "2001");
        apply(
                "source: directory, parallel: 1, config: {path: in, format: csv, after: delete, settle: 0s, poll: 100ms}");
        tenant.worker("w1", 1);
        assertThat(parked().error()).contains("b.csv", "line 2", "quot");
        await(
                "the deletions",
                () ->
                        Arrays.equals(
                                tenant.files().resolve("in").toFile().list(),
                                new String[] {"b.csv"}));
        assertThat(tenant.values("out")).hasSize(2);
    }

    @Test
    void aShardWaitsForAllParentsAlsoEmptyAndUnlistedOnes() {
        source.shard("a", 2, "expired");
        AtomicBoolean within = holdAt("a:1");
        start("parallel: 4");
        await("the parent", within::get);
        source.splits.clear();
        source.splits.addAll(
                List.of(
                        new Split("child", "1", Split.ENDLESS, List.of("empty", "b")),
                        new Split("empty", "0", Split.ENDLESS, List.of("a")),
                        new Split("b", "1", Split.ENDLESS, List.of())));
        output(2);
        source.awaitListings(3);
        gate.countDown();
        assertThat(output(4)).containsExactly("a:0", "b:0", "a:1", "child:0");
    }

    @Test
    @Tag("slow")
    void trimmingKeepsADelayedTaskAndTheCount() {
        source.shard("a", 280);
        source.shard("late", 1, "a");
        source.onRead =
                record -> {
                    if (record.equals("late:0")) {
                        throw new RetryAfter("later", Duration.ofHours(1));
                    }
                };
        Worker worker = start("parallel: 2");
        Admin admin = tenant.client().admin();
        String group = tenant.document("in").group();
        await(
                "the delay",
                () ->
                        admin.delayed(group, 9).stream()
                                .anyMatch(task ->
                                        task.due().isAfter(Instant.now().plusSeconds(600))));
        source.awaitListings(3);
        worker.close();
        tenant.worker("w2", 1, source);
        await(
                "the trims",
                () -> offsets(Owned.TASKS).lowMark() > 0 && offsets(Owned.PROGRESS).lowMark() > 0);
        source.awaitListings(1);
        assertThat(tenant.records(owned(Owned.TASKS)).stream().map(Task::decode))
                .anyMatch(task -> task.error().contains("later"));
        assertThat(counted()).isEqualTo(280);
    }

    @Test
    void aFullSeenParksThePlannerUntilTheLimitIsRaised() {
        source.files(12, 1);
        apply("source: scripted, config: {poll: 100ms, maxFiles: 9}");
        Worker worker = tenant.worker("w1", 2, source);
        Task planner = parked();
        assertThat(planner.error()).contains("9 files", "maxFiles");
        await(
                "the end of all tasks",
                () -> tenant.client().admin().group(owned(Owned.TASKS)).lag() == 0);
        assertThat(output(9)).hasSize(9);
        worker.close();
        apply("source: scripted, config: {poll: 100ms, maxFiles: 12}");
        retry(planner);
        tenant.worker("w2", 2, source);
        source.awaitListings(2);
        assertThat(new HashSet<>(output(12))).hasSize(12);
    }

    @Test
    void aResetFencesARunningTurnAndKeepsThePause() {
        source.files(1, 3);
        AtomicBoolean within = holdAt("f0:1");
        start("parallel: 2");
        await("the middle of the file", within::get);
        Admin admin = tenant.client().admin();
        admin.pause(tenant.document("in").group());
        SourceReset.reset(tenant.client(), tenant.name(), "in", StartAt.first());
        gate.countDown();
        assertThat(admin.group(tenant.document("in").group()).paused()).isTrue();
        admin.resume(tenant.document("in").group());
        await("the second reading", () -> counted() == 3);
        assertThat(output(4)).containsExactly("f0:0", "f0:0", "f0:1", "f0:2");
    }

    @Test
    @Tag("slow")
    void aResetToATimeSkipsOlderFilesAndOutlivesAnApply() throws IOException {
        write("a", "old", "2001");
        write("b", "new", "2003");
        String spec = "source: directory, parallel: 1, config: {path: in, settle: 0s, poll: 100ms}";
        apply(spec);
        long created = tenant.document("in").createdMs();
        SourceReset.reset(tenant.client(), tenant.name(), "in", StartAt.latest());
        assertThat(Starts.of(tenant.document("in")).time()).isAfter(Instant.ofEpochMilli(created));
        SourceReset.reset(
                tenant.client(), tenant.name(), "in", StartAt.parse("2002-01-01T00:00:00Z"));
        apply(spec);
        tenant.worker("w1", 1);
        assertThat(output(1)).containsExactly("new");
    }

    @Test
    void aPackKeepsItsBytes() {
        Task task =
                Part.task(
                        List.of(
                                new Part(Split.of("a", "", 1), new byte[] {7}),
                                new Part(Split.of("b", "", 2), new byte[] {8})),
                        0);
        assertThat(task.checkpoint()).containsExactly(7);
        assertThat(HexFormat.of().formatHex(task.data()))
                .isEqualToIgnoringWhitespace(
                        "01 0000000161 00000000 0000000000000001 00000000 00000001"
                                + " 0000000162 00000000 0000000000000002 00000000 0000000108");
    }

    @Test
    void tasksCannotBeRepeatedOrDroppedThroughTheirGroup() {
        apply("source: scripted");
        Admin admin = tenant.client().admin();
        assertThatThrownBy(() -> admin.seek(owned(Owned.TASKS), StartAt.first()))
                .hasMessageContaining("hadron connector reset");
        assertThatThrownBy(() -> admin.cancelDelayed(owned(Owned.TASKS), 0, 0))
                .hasMessageContaining("hadron connector reset");
    }

    @Test
    void aWorkerWithoutFilesLeavesADirectoryToOthers() throws IOException {
        write("a", "x", "2001");
        apply("source: directory");
        Worker bare =
                tenant.worker(
                        new WorkerOptions(tenant.name(), "bare")
                                .timing(TestCluster.FAST)
                                .memoryUse(() -> 0));
        await(
                "the refusal",
                () ->
                        bare.report().work().stream()
                                .anyMatch(work -> work.health() == Report.Health.REFUSED));
        tenant.worker("w1", 1);
        assertThat(output(1)).containsExactly("x");
    }

    @Test
    void linesGetIdsForAnOutTable() throws IOException {
        write("a", "x\nx\n", "2001");
        tenant.apply("{kind: Stream, metadata: {name: out}, spec: {type: OutTable}}");
        tenant.apply(
                "{kind: Connector, metadata: {name: in}, spec: {source: directory, output: out}}");
        tenant.worker("w1", 1);
        output(2);
        assertThat(tenant.records("out"))
                .extracting(Message::id)
                .containsExactly("in/a@4-978307200000:1", "in/a@4-978307200000:2");
    }

    @Test
    void aFatalListingParksThePlannerOnlyAfterTheLastShard() {
        source.shard("a", 1);
        source.shard("child", 1, "a");
        AtomicBoolean within = holdAt("a:0");
        start("parallel: 2");
        await("the parent", within::get);
        source.onList =
                () -> {
                    throw new Fatal("no right to list");
                };
        source.awaitListings(2);
        gate.countDown();

        assertThat(output(2)).containsExactly("a:0", "child:0");
        assertThat(parked().error()).isEqualTo("no right to list");
    }

    @Test
    @Tag("slow")
    void aFileThatExceedsTheHeapSaysSoAndHoldsUpNoOther() {
        source.files(2, 1);
        source.onRead =
                record -> {
                    if (record.equals("f0:0")) {
                        throw new OutOfMemoryError();
                    }
                };
        start("parallel: 1");
        assertThat(output(1)).containsExactly("f1:0");
        assertThat(tenant.records(owned(Owned.TASKS)).stream().map(Task::decode))
                .anyMatch(task -> task.id().equals("f0") && task.error().contains("HADRON_HEAP"));
    }

    @Test
    void aPlanWarnsOfRepeatedFilesAndOfALostPause() {
        apply("source: directory, config: {maxAge: 1d}");
        assertThat(plan("maxAge: 9d")).contains("beyond the old maxAge").doesNotContain("paused");
        assertThat(plan("path: other")).contains("also if it was paused");
    }

    private String plan(String config) {
        String yaml =
                "{kind: Connector, metadata: {name: in}, spec: {source: directory, output: out, config: {%s}}}"
                        .formatted(config);
        return tenant.client()
                .admin()
                .plan(ChangeSet.of("x.yaml", yaml).withNamespace(tenant.name()))
                .toString();
    }
}
