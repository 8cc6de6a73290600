package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.Transaction;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.BackupCalls;
import io.hadron.client.internal.admin.BackupSurvey;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.core.compaction.Marks;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.operations.backup.format.Contents;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.format.PointWriter;
import io.hadron.operations.backup.format.SavedDocument;
import io.hadron.operations.backup.format.SavedProgress;
import io.hadron.operations.backup.format.SavedStream;
import io.hadron.operations.backup.inspect.StatusLines;
import io.hadron.testkit.LocalHadron;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BackupRunTest {
    private SourceNode node;

    @BeforeAll
    void start(@TempDir Path data) throws Exception {
        node = new SourceNode(data);
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private Transaction open(BackupRig rig, String key) {
        Transaction open = node.client.begin(Duration.ofMinutes(5));
        open.publish(rig.name, Event.record(key, key)).offset();
        return open;
    }

    @Test
    void anOpenTransactionIsInTheFirstPointAfterItsCommit() throws Exception {
        BackupRig rig = new BackupRig(node.client, "open", "");
        rig.publish("a");
        Transaction kept = open(rig, "kept");
        Transaction dropped = open(rig, "dropped");
        rig.publish("b");
        Manifest first = rig.point();
        kept.commit();
        Manifest second = rig.point();
        dropped.rollback();
        assertThat(rig.keys(rig.point())).containsExactly("a", "kept", "b");
        assertThat(rig.keys(second)).containsExactly("a", "kept", "b");
        assertThat(rig.keys(first)).containsExactly("a", "b");
        assertThat(second.full()).isFalse();
        assertThat(rig.said).noneMatch(line -> line.contains("anew"));
    }

    @Test
    @Tag("slow")
    void aRepeatedCutReplacesTheGapsOfTheSpoiledOne() throws Exception {
        BackupRig rig = new BackupRig(node.client, "spoiled", "");
        BackupRig other = new BackupRig(node.client, "replaced", "");
        rig.plan =
                new BackupPlan(
                        List.of("default/spoiled", "default/replaced"),
                        BackupPlan.FULL_EVERY,
                        null);
        rig.point();
        Transaction late = open(rig, "late");
        Transaction lost = open(other, "lost");
        rig.publish("a");
        Manifest point =
                pointWithChangeAfterTheCut(
                        rig,
                        () -> {
                            late.commit();
                            lost.rollback();
                            rig.admin().delete(List.of(other.ref()), true);
                            other.define("");
                        });
        assertThat(rig.said)
                .contains("The cut is repeated: an object was created, changed or deleted.");
        assertThat(rig.keys(point)).containsExactly("late", "a");
    }

    /** All new batches must follow an open intent, so that the first pack begins after the cut. */
    private static Manifest pointWithChangeAfterTheCut(BackupRig rig, Runnable change)
            throws InterruptedException {
        return rig.point(
                new WatchedStore(
                        rig.store,
                        file -> {
                            if (file.endsWith(".pack")) {
                                change.run();
                            }
                        }));
    }

    @Test
    void aChangeOfTheSchemaAfterTheCutRepeatsNothing() throws Exception {
        BackupRig rig = new BackupRig(node.client, "grown", "");
        BackupRig idle = new BackupRig(node.client, "idle", "");
        rig.point();
        Transaction late = open(rig, "late");
        rig.publish("a");
        Manifest point =
                pointWithChangeAfterTheCut(
                        rig,
                        () -> {
                            late.commit();
                            rig.define("partitions: 2");
                            rig.admin().delete(List.of(idle.ref()), true);
                        });
        assertThat(rig.keys(point)).containsExactly("a");
        assertThat(rig.contents(point).streams().getFirst().partitions()).hasSize(1);
        assertThat(rig.keys(rig.point())).containsExactly("late", "a");
    }

    @Test
    void batchesOfAFormerLeaderAreNotStored() throws Exception {
        BackupRig rig = new BackupRig(node.client, "deposed", "");
        long end = rig.publish("a") + 1;
        BackupSurvey survey = SourceCluster.of(rig, rig.plan.streams(), List::of).survey(false);
        PartitionCopy copy = new PartitionCopy(survey.streams().getFirst(), 0);
        long laterTerm = survey.leader(copy.group()).term() + 1;
        try (PointWriter writer = new PointWriter(rig.store, survey.cluster(), 1, null)) {
            CopyRound round =
                    new CopyRound(
                            rig,
                            ClientTools.of(rig.client.admin()).copies(),
                            survey,
                            writer,
                            _ -> {});
            round.add(
                    copy,
                    new PartitionEnd(laterTerm, 0, end, OffsetRanges.empty(), 0, Marks.NONE, 0),
                    end);
            assertThatThrownBy(round::run).hasMessageContaining("a former leader");
            assertThat(copy.settledEnd()).isZero();
        }
    }

    @Test
    void aPointNamesTheBranchOfADocument() throws Exception {
        BackupRig rig = new BackupRig(node.client, "deployed", "");
        rig.admin()
                .apply(
                        ChangeSet.of("test", "{kind: Stream, metadata: {name: deployed}, spec: {}}")
                                .withBranch("main", 42));
        assertThat(rig.contents(rig.point()).documents())
                .filteredOn(document -> document.branch().equals("main"))
                .extracting(SavedDocument::revision)
                .containsExactly(42L);
    }

    @Test
    void aGroupThatIsNewerThanTheSurveyIsLeftOut() {
        BackupRig rig = new BackupRig(node.client, "joined", "");
        SourceCluster source = SourceCluster.of(rig, rig.plan.streams(), List::of);
        BackupSurvey survey = source.survey(true);
        rig.admin()
                .apply(
                        ChangeSet.of(
                                "test",
                                "{kind: Group, metadata: {name: newer}, spec: {stream: joined}}"));
        try (PointWriter writer = new PointWriter(rig.store, survey.cluster(), 1, null);
                StatusLines status = new StatusLines(rig::say, "")) {
            PointCopy records = new PointCopy(rig, writer, null, true, status);
            Contents saved =
                    await().atMost(rig.timeout())
                            .ignoreExceptionsInstanceOf(HadronException.class)
                            .until(
                                    () ->
                                            new CutAttempt(
                                                            source,
                                                            survey,
                                                            records,
                                                            new PointStates(rig, writer, status))
                                                    .run(),
                                    _ -> true);
            assertThat(saved.progress()).isEmpty();
        }
    }

    @Test
    void everyPointHasWholeTransactions() throws Exception {
        BackupRig rig = new BackupRig(node.client, "whole", "partitions: 4");
        AtomicBoolean stop = new AtomicBoolean();
        AtomicInteger commits = new AtomicInteger();
        var load =
                CompletableFuture.runAsync(() -> {
                    while (!stop.get()) {
                        node.client.inTransaction(tx ->
                                IntStream.range(0, 7)
                                        .forEach(i ->
                                                tx.publish(rig.name, Event.record("k" + i, ""))));
                        commits.incrementAndGet();
                    }
                });
        try {
            for (int round = 0; round < 2; round++) {
                int least = commits.get() + 10;
                await().atMost(rig.timeout()).until(() -> commits.get() >= least);
                int records = rig.keys(rig.point()).size();
                assertThat(records % 7).isZero();
                assertThat(records / 7).isGreaterThanOrEqualTo(least);
            }
        } finally {
            stop.set(true);
            load.get();
        }
    }

    @Test
    void aCommitWaitsUntilAForgottenHoldExpires() {
        BackupRig rig = new BackupRig(node.client, "held", "");
        Transaction waiting = open(rig, "a");
        BackupCalls calls = ClientTools.of(rig.admin()).backups();
        BackupSurvey survey = calls.survey(rig.plan.streams(), false);
        AtomicLong holder = new AtomicLong();
        await().atMost(rig.timeout())
                .ignoreExceptionsInstanceOf(HadronException.class)
                .until(() -> !calls.hold(survey, holder.incrementAndGet()).isEmpty());
        waiting.commit();
        assertThatThrownBy(() -> calls.release(survey, holder.get()))
                .hasMessageContaining("has expired");
    }

    @Test
    void trimmedOffsetsAreReportedOnceAndANewStreamIsCopiedAnew() throws Exception {
        BackupRig rig = new BackupRig(node.client, "trimmed", "");
        rig.publish("a");
        Manifest first = rig.point();
        rig.publish("b");
        rig.publish("c");
        rig.admin().trim(rig.name, 0, rig.publish("d"));
        assertThat(rig.keys(rig.point())).containsExactly("d");
        assertThat(rig.keys(rig.point())).containsExactly("d");
        rig.admin().delete(List.of(rig.ref()), true);
        rig.define("");
        rig.admin().metadata(List.of(rig.name));
        rig.publish("e");
        assertThat(rig.keys(rig.point())).containsExactly("e");
        assertThat(rig.keys(first)).containsExactly("a");
        assertThat(rig.said)
                .filteredOn(line -> line.startsWith("warning"))
                .singleElement()
                .asString()
                .contains("2 offsets of default/trimmed");
    }

    @Test
    @Tag("slow")
    void aMissedTombstoneBringsNoKeyBack() throws Exception {
        BackupRig rig =
                new BackupRig(
                        node.client,
                        "prices",
                        "retention: {compact: true, compactAfter: 1s, tombstoneTime: 1s}");
        rig.publish("gone");
        rig.publish("stays");
        rig.point();
        long tombstone = rig.publish(Event.tombstone("gone"));
        rig.publish("stays"); // the last record is never removed

        await().atMost(rig.timeout())
                .until(() -> {
                    try (Reader reader = node.client.reader(rig.name).open()) {
                        Message first = reader.poll(rig.timeout());
                        return first != null && first.offset() > tombstone;
                    }
                });
        assertThat(rig.keys(rig.point())).containsExactly("stays");
        assertThat(rig.said).anyMatch(line -> line.contains("prices/0 is copied anew"));
    }

    @Test
    void aPointHasTheProgressAndThePauseOfAGroup() throws Exception {
        BackupRig rig = new BackupRig(node.client, "read", "");
        rig.publish("a");
        long head = rig.publish("b");
        rig.admin()
                .apply(
                        ChangeSet.of(
                                "test",
                                "{kind: Group, metadata: {name: readers}, spec: {stream: read}}"));
        rig.admin().seek("readers", new StartAt.Offset(head), 0);
        rig.admin().pause("readers");
        Contents saved = rig.contents(rig.point());
        assertThat(saved.progress()).extracting(SavedProgress::head).containsExactly(head);
        assertThat(saved.documents())
                .filteredOn(SavedDocument::paused)
                .extracting(document -> document.ref().name())
                .containsExactly("readers");
    }

    @Test
    @Tag("slow")
    void aSourceThatWentBackIsCopiedAnewAndAnotherClusterIsRefused(@TempDir Path folder)
            throws Exception {
        Path live = folder.resolve("live");
        Path cold = folder.resolve("cold");
        BackupRig rig;
        try (SourceNode first = new SourceNode(live)) {
            rig = new BackupRig(first.client, "cold", "");
            rig.publish("a");
        }
        try (Stream<Path> files = Files.walk(live)) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        cold.resolve(live.relativize(file)),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        try (SourceNode second = new SourceNode(live)) {
            rig.client = second.client;
            rig.publish("b");
            rig.point();
        }
        try (SourceNode third = new SourceNode(cold)) {
            rig.client = third.client;
            rig.publish("c");
            rig.publish("d");
            assertThat(rig.keys(rig.point())).containsExactly("a", "c", "d");
        }
        rig.client = node.client;
        rig.define("");
        assertThatThrownBy(rig::point).hasMessageContaining("belongs to another cluster");
    }

    @Test
    @Tag("slow")
    void aTokenThatReadsOnlyAPartSavesNothing() throws Exception {
        String guide = Files.readString(Path.of("../docs/guide/backups.md"));
        String role = guide.substring(guide.indexOf("kind: Role"), guide.lastIndexOf("```"));
        try (LocalHadron secured = LocalHadron.startSecured().applyYaml(role);
                HadronClient operator = secured.connectAs("operator");
                HadronClient backup = secured.connectAs("backup")) {
            BackupRig rig = new BackupRig(secured, "guarded", "");
            rig.plan = new BackupPlan(List.of(), BackupPlan.FULL_EVERY, null);
            secured.inTransaction(tx -> tx.publish(rig.name, Event.record("a", "a")));
            rig.client = operator;
            assertThatThrownBy(rig::point).hasMessageContaining("lacks the right consume");
            assertThat(rig.store.files).isEmpty();
            rig.client = backup;
            assertThat(rig.contents(rig.point()).documents())
                    .extracting(document -> document.ref().name())
                    .containsExactlyInAnyOrder("default", "guarded", "backup");

            secured.applyYaml(
                    "{kind: Job, metadata: {name: words}, spec: {run: wordcount, source: directory, config: {path: books}}}");
            assertThatThrownBy(() -> rig.publish("b"))
                    .hasMessageContaining("lacks the right publish");
            assertThat(rig.contents(rig.point()).streams()).anyMatch(SavedStream::isOwned);
        }
    }
}
