package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.schedule.ScheduleDriver;
import io.hadron.control.schedule.ScheduleSight;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.model.Labels;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.proto.wire.ScheduleStatus;
import io.hadron.storage.memory.MemoryDisk;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A yearly schedule that was created in 1970, on a partition whose clock jumps. */
class ScheduleDriverTest {
    private static final MetadataView SCHEMA =
            Schemas.of(
                    Schemas.document("Stream", "orders", ""),
                    Schemas.document("Schedule", "s", "cron: '@yearly', stream: orders"));
    private static final ScheduleInfo SCHEDULE = SCHEMA.schedules().iterator().next();

    private final PartitionBench bench = new PartitionBench(new MemoryDisk(), 1, SCHEMA, 1 << 30);
    private final ScheduleDriver driver =
            new ScheduleDriver(bench.shard, bench.clock, () -> Optional.of(bench.partition));

    @AfterEach
    void close() throws InterruptedException {
        bench.close();
    }

    private static long newYear(int year) {
        return Instant.parse(year + "-01-01T00:00:00Z").toEpochMilli();
    }

    private ScheduleStatus in(int year) {
        bench.on(() ->
                bench.clock.now = StreamClock.of(() -> Instant.ofEpochMilli(newYear(year) + 5)));
        driver.follow(SCHEDULE);
        bench.until(
                () -> bench.partition.log().committedEnd() == bench.partition.log().endOffset());
        return status();
    }

    private ScheduleStatus status() {
        return bench.ask(() -> ScheduleSight.of(SCHEDULE, bench.partition, driver.problem()))
                .status(driver.past());
    }

    @Test
    void theLastEventOutlivesItsRecordAndTheExpiryOfProducers() {
        assertThat(in(1970).hasLastOffset()).isFalse();
        long offset = in(1971).getLastOffset();
        bench.on(() -> {
            bench.clock.now = StreamClock.of(() -> Instant.ofEpochMilli(newYear(1972) - 1));
            bench.partition.trim(offset + 1, _ -> {});
            bench.partition.enforceRetention();
        });
        bench.until(() -> bench.partition.log().lowMark() > offset);
        assertThat(in(1971).getLastOffset()).isEqualTo(offset);
        assertThat(in(1972).getLastOffset()).isEqualTo(offset + 1);
    }

    @Test
    void aJumpAheadSkipsAndAJumpBackRepeatsNothing() {
        ScheduleStatus late = in(1975);
        assertThat(late.getLastMs()).isEqualTo(newYear(1975));
        assertThat(late.getSkipped()).isEqualTo(4);
        assertThat(late.getSkippedFromMs()).isEqualTo(newYear(1971));

        ScheduleStatus back = in(1973);
        assertThat(back.getState()).isEqualTo("ahead");
        assertThat(back.getNextMs(0)).isEqualTo(newYear(1976));
        assertThat(in(1975)).isEqualTo(late);
        assertThat(in(1976).getSkipped()).isZero();
    }

    @Test
    void aRefusalIsShownAndRetried() {
        bench.on(() -> bench.partition.setDiskFull(true));
        ScheduleStatus stuck = in(1971);
        assertThat(stuck.getState()).isEqualTo("overdue");
        assertThat(stuck.getProblem()).contains("disk is full");

        bench.on(() -> bench.partition.setDiskFull(false));
        bench.until(() -> driver.problem().isEmpty());
        assertThat(status().getState()).isEqualTo("waiting");
        assertThat(status().getLastMs()).isEqualTo(newYear(1971));
    }

    @Test
    void theNumberOfSchedulesIsLimited() {
        List<DesiredObject> more =
                IntStream.range(0, ScheduleSpec.MAX_SCHEDULES)
                        .<DesiredObject>mapToObj(i ->
                                new DesiredObject(
                                        QualifiedName.of("default", "s" + i),
                                        Labels.NONE,
                                        SCHEDULE.spec(),
                                        Origin.NONE))
                        .toList();
        assertThat(
                        Planner.plan(SCHEMA, ChangeSet.apply("", more, ChangeSet.Options.NONE))
                                .problems())
                .singleElement()
                .asString()
                .contains("2001 schedules");
    }
}
