package io.hadron.control.consumer;

import static io.hadron.control.consumer.Schemas.document;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.stream.RetentionHold.Report;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.RecordHolders;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.partition.AckLevel;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.storage.memory.MemoryDisk;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Age spares the records that a group has not finished, and size does not. */
class RetentionHoldTest extends OnePartition {
    private static final String AN_HOUR = "time: 1h";

    private static MetadataView schema(int level, String retention) {
        return Schemas.atLevel(
                level,
                document("Stream", "orders", "retention: {" + retention + "}"),
                document("Group", "billing", "stream: orders"));
    }

    private static ObjectId billing(MetadataView schema) {
        return Objects.requireNonNull(schema.group(QualifiedName.of("default", "billing"))).id();
    }

    private PartitionBench open(MetadataView schema) {
        groups.groups.put(billing(schema), settings(false));
        PartitionBench bench = new PartitionBench(disk, groups, 1, schema);
        bench.until(() -> bench.consumers.machine().groups().contains(billing(schema)));
        return bench;
    }

    private static long stored(PartitionBench bench, PartitionBench.Fate fate) {
        bench.until(() -> fate.acks.get() == 1);
        return fate.offset;
    }

    private static void letTwoHoursPass(PartitionBench bench) {
        bench.clock.now =
                StreamClock.of(InstantSource.offset(InstantSource.system(), Duration.ofHours(2)));
    }

    private static void checkUntil(PartitionBench bench, BooleanSupplier condition) {
        bench.until(() -> {
            bench.partition.enforceRetention();
            return condition.getAsBoolean();
        });
    }

    /** Runs checks while the store stands still, so nothing is committed. */
    private static long firstAfterChecks(PartitionBench bench) {
        for (int i = 0; i < 10; i++) {
            bench.on(bench.partition::enforceRetention);
        }
        return bench.ask(bench.partition::firstOffset);
    }

    private static List<Report> reports(PartitionBench bench) {
        return bench.partition.trims().hold().reports();
    }

    @Test
    void ageDeletesOnlyTheFinishedRecordsAndNamesTheHolder() throws Exception {
        MetadataView schema = schema(FeatureLevel.NEWEST, AN_HOUR);
        try (PartitionBench bench = open(schema)) {
            long member = bench.subscribe(billing(schema), CHANNEL, 10);
            long _ = stored(bench, bench.produce(5, 10, AckLevel.MAJORITY, 0));
            bench.until(() -> bench.session.delivered() == 5);
            long inFlight = stored(bench, bench.produce(3, 10, AckLevel.MAJORITY, 5));
            bench.until(() -> bench.session.delivered() == 8);
            settleFirst(bench, member);
            letTwoHoursPass(bench);

            checkUntil(
                    bench,
                    () -> bench.partition.firstOffset() >= inFlight && !reports(bench).isEmpty());

            assertThat(firstAfterChecks(bench)).isEqualTo(inFlight);
            assertThat(reports(bench)).containsExactly(new Report(billing(schema), 3, 0));
        }
    }

    @Test
    void anAckFreesItsRecordsOnlyOnceItIsCommitted() throws Exception {
        MetadataView schema = schema(FeatureLevel.NEWEST, AN_HOUR);
        try (PartitionBench bench = open(schema)) {
            long member = bench.subscribe(billing(schema), CHANNEL, 10);
            long first = stored(bench, bench.produce(5, 10, AckLevel.MAJORITY, 0));
            bench.until(() -> bench.session.delivered() == 5);
            letTwoHoursPass(bench);
            checkUntil(bench, () -> !reports(bench).isEmpty());

            settleFirst(bench, member);

            assertThat(firstAfterChecks(bench)).isLessThanOrEqualTo(first);
            checkUntil(bench, () -> bench.partition.firstOffset() == first + 5);
        }
    }

    @Test
    void aDelayedMessageThatTheGroupHasPassedStays() throws Exception {
        MetadataView schema = schema(FeatureLevel.NEWEST, AN_HOUR);
        byte[] tomorrow = Long.toString(System.currentTimeMillis() + 86_400_000).getBytes(US_ASCII);
        List<RecordHeader> delay = List.of(new RecordHeader(ReservedHeaders.DELIVER_AT, tomorrow));
        try (PartitionBench bench = open(schema)) {
            long member = bench.subscribe(billing(schema), CHANNEL, 10);
            long delayed = stored(bench, bench.produce(1, 10, AckLevel.MAJORITY, 0, delay));
            long _ = stored(bench, bench.produce(1, 10, AckLevel.MAJORITY, 1));
            bench.until(() -> bench.session.delivered() == 1);
            settleFirst(bench, member);
            bench.until(() -> bench.session.answered(1));
            letTwoHoursPass(bench);

            checkUntil(bench, () -> bench.partition.trims().hold().finishedEnd() >= delayed);

            assertThat(firstAfterChecks(bench)).isLessThanOrEqualTo(delayed);
        }
    }

    @Test
    void aGroupThatThePartitionDoesNotKnowYetHoldsEverything() throws Exception {
        MetadataView schema = schema(FeatureLevel.NEWEST, AN_HOUR);
        try (PartitionBench bench = new PartitionBench(disk, groups, 1, schema)) {
            long first = stored(bench, bench.produce(5, 10, AckLevel.MAJORITY, 0));
            letTwoHoursPass(bench);
            assertThat(firstAfterChecks(bench)).isLessThanOrEqualTo(first);

            bench.on(() ->
                    bench.consumers
                            .leader()
                            .step(
                                    new ConsumerInput.GroupConfigured(
                                            billing(schema), 1, settings(false), first + 5)));
            checkUntil(bench, () -> bench.partition.firstOffset() == first + 5);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"19 | time: 1h", "20 | time: 1h, unfinished: delete"})
    void ageOvertakesAGroupBelowTheLevelAndOnRequest(int level, String retention) throws Exception {
        try (PartitionBench bench = open(schema(level, retention))) {
            long first = stored(bench, bench.produce(5, 10, AckLevel.MAJORITY, 0));
            letTwoHoursPass(bench);
            assertThat(firstAfterChecks(bench)).isEqualTo(first + 5);
            assertThat(reports(bench)).isEmpty();
        }
    }

    /** The offsets below {@code end} have just come from a backup. */
    private static MetadataView restored(String retention, long end) {
        MetadataState staged =
                Schemas.of(
                        document(
                                "Stream",
                                "orders",
                                "mirror: {restore: t}, retention: {" + retention + "}"),
                        document("Group", "billing", "stream: orders, mirror: true"));
        ObjectId stream = Objects.requireNonNull(staged.group(billing(staged))).streamId();
        var promote =
                new MirrorCommand.Promote(
                        List.of(new MirrorCommand.Promoted(stream, 0, List.of(end))),
                        false,
                        System.currentTimeMillis());
        return MetadataMachine.apply(staged, staged.version() + 1, promote).state();
    }

    @Test
    void aGroupHoldsRestoredRecordsAlsoIfOthersMayBeDeleted() throws Exception {
        MetadataView schema = restored("time: 1h, unfinished: delete", 5);
        try (PartitionBench bench = open(schema)) {
            long member = bench.subscribe(billing(schema), CHANNEL, 10);
            long first = stored(bench, bench.produce(5, 10, AckLevel.MAJORITY, 0));
            bench.until(() -> bench.session.delivered() == 5);
            long later = stored(bench, bench.produce(3, 10, AckLevel.MAJORITY, 5));
            letTwoHoursPass(bench);
            assertThat(firstAfterChecks(bench)).isLessThanOrEqualTo(first);

            settleFirst(bench, member);

            checkUntil(bench, () -> bench.partition.firstOffset() == later + 3);
        }
    }

    @Test
    void sizeSparesUnfinishedRestoredRecordsAndTheirHolderIsReported() throws Exception {
        MetadataView schema = restored("size: 1MiB", 5);
        try (PartitionBench bench = open(schema)) {
            long member = bench.subscribe(billing(schema), CHANNEL, 10);
            long first = stored(bench, bench.produce(5, 10, AckLevel.MAJORITY, 0));
            bench.until(() -> bench.session.delivered() == 5);
            for (int i = 5; i < 13; i++) {
                long _ = stored(bench, bench.produce(1, 400_000, AckLevel.MAJORITY, i));
            }
            assertThat(firstAfterChecks(bench)).isLessThanOrEqualTo(first);
            checkUntil(
                    bench,
                    () ->
                            bench.partition.trims().hold().reports().stream()
                                    .anyMatch(report -> report.held() > 0 && report.lost() == 0));

            settleFirst(bench, member);

            checkUntil(bench, () -> bench.partition.firstOffset() > first);
        }
    }

    @Test
    void sizeOvertakesAGroupAndAlsoALaterLeaderReportsIt() throws Exception {
        MetadataView schema = schema(FeatureLevel.NEWEST, "size: 1MiB");
        long kept;
        try (PartitionBench bench = open(schema)) {
            long first = stored(bench, bench.produce(1, 400_000, AckLevel.MAJORITY, 0));
            for (int i = 1; i < 4; i++) {
                long _ = stored(bench, bench.produce(1, 400_000, AckLevel.MAJORITY, i));
            }
            kept = first + 2;

            checkUntil(bench, () -> !reports(bench).isEmpty());

            assertThat(reports(bench)).containsExactly(new Report(billing(schema), 0, kept));
            bench.until(
                    () -> bench.store.bounds(PartitionBench.STREAM_GROUP).lowMark() == first + 2);
        }
        disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
        try (PartitionBench bench = new PartitionBench(disk, groups, 2, schema)) {
            checkUntil(bench, () -> !reports(bench).isEmpty());
            assertThat(reports(bench)).containsExactly(new Report(billing(schema), 0, kept));
        }
    }

    @Test
    void aPipelineHoldsOnlyItsOwnInput() {
        MetadataView schema =
                Schemas.of(
                        document("Stream", "orders", "retention: {time: 1h}"),
                        document("Stream", "idle", "retention: {time: 1h}"),
                        document("Stream", "returns", "retention: {time: 1h}"),
                        document("Pipeline", "bill", "input: orders, stages: [{name: s}]"),
                        document("Pipeline", "refund", "input: returns, stages: [{name: s}]"),
                        document("Pipeline", "ship", "input: orders, stages: [{name: s}]"));
        List<String> holds = new ArrayList<>();
        for (var stream : schema.streams()) {
            RecordHolders.of(schema, stream.id(), stream.spec().retention())
                    .forEach(holder -> holds.add(holder.ref().name() + " " + stream.ref().name()));
        }
        assertThat(holds).containsExactlyInAnyOrder("bill orders", "ship orders", "refund returns");
    }

    @Test
    void shareGroupsAndTheMarksOfRedrivesAreNoHolders() {
        MetadataView schema =
                Schemas.of(
                        document("Stream", "orders", "retention: {time: 1h}"),
                        document("Stream", "dead", "retention: {time: 1h}"),
                        document("Group", "billing", "stream: orders, deadLetter: dead"),
                        document("Group", "queue, labels: {kafka/group: share}", "stream: orders"),
                        document("Group", "redrive.billing", "stream: dead"),
                        document("Group", "redrive.own", "stream: orders"),
                        document("Group", "repairs", "stream: dead"));
        List<String> holders = new ArrayList<>();
        for (var stream : schema.streams()) {
            RecordHolders.of(schema, stream.id(), stream.spec().retention())
                    .forEach(holder -> holders.add(holder.ref().name()));
        }
        assertThat(holders).containsExactlyInAnyOrder("billing", "redrive.own", "repairs");
    }

    /** The partition has the letters of two groups, and no group of its own. */
    private static MetadataView ofLetters(String retention) {
        return Schemas.of(
                document("Stream", "orders", "retention: {" + retention + "}"),
                document("Stream", "in", ""),
                document("Group", "billing", "stream: in, deadLetter: orders"),
                document("Group", "healthy", "stream: in, deadLetter: orders"));
    }

    private static long letter(PartitionBench bench, String group, int bytes, int sequence) {
        var owner = new RecordHeader("hadron-dl-group", group.getBytes(US_ASCII));
        return stored(bench, bench.produce(1, bytes, AckLevel.MAJORITY, sequence, List.of(owner)));
    }

    @Test
    void ageStopsAtTheFirstLetterOfAnOwnerAndNamesOnlyThatOwner() throws Exception {
        MetadataView schema = ofLetters(AN_HOUR);
        try (PartitionBench bench = new PartitionBench(disk, groups, 1, schema)) {
            long _ = letter(bench, "deleted", 10, 0);
            long own = letter(bench, "billing", 10, 1);
            letTwoHoursPass(bench);

            checkUntil(
                    bench, () -> bench.partition.firstOffset() >= own && !reports(bench).isEmpty());

            assertThat(firstAfterChecks(bench)).isEqualTo(own);
            assertThat(reports(bench)).containsExactly(new Report(billing(schema), 1, 0));
        }
    }

    @Test
    void lettersExpireOnRequest() throws Exception {
        MetadataView schema = ofLetters("time: 1h, unfinished: delete");
        try (PartitionBench bench = new PartitionBench(disk, groups, 1, schema)) {
            long own = letter(bench, "billing", 10, 0);
            letTwoHoursPass(bench);
            assertThat(firstAfterChecks(bench)).isEqualTo(own + 1);
        }
    }

    @Test
    void theLettersThatSizeDeletesAreALossOfTheirOwner() throws Exception {
        MetadataView schema = ofLetters("size: 1MiB");
        try (PartitionBench bench = new PartitionBench(disk, groups, 1, schema)) {
            long first = letter(bench, "billing", 400_000, 0);
            assertThat(firstAfterChecks(bench)).isLessThanOrEqualTo(first);
            for (int i = 1; i < 4; i++) {
                long _ = letter(bench, "billing", 400_000, i);
            }

            checkUntil(bench, () -> !reports(bench).isEmpty());

            assertThat(reports(bench)).containsExactly(new Report(billing(schema), 0, 2));
        }
    }
}
