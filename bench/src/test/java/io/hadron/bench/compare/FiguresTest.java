package io.hadron.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.hadron.bench.load.Latency;
import io.hadron.bench.load.LoadResult;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the way from the system's numbers to the lines of a report. */
class FiguresTest {
    @Test
    void medianAndSpread() {
        assertThat(new Samples(List.of(3.0, 1.0, 2.0)).median()).isEqualTo(2);
        assertThat(new Samples(List.of(1.0, 4.0, 3.0, 2.0)).median()).isEqualTo(2.5);
        assertThat(new Samples(List.of(3.0, 1.0, 2.0)).spread()).isEqualTo(1);
        assertThat(new Samples(List.of()).median()).isNaN();
    }

    @Test
    void aClusterIsAtRestWhenItsProcessorTimeFallsNoMore() {
        var falling = List.of(20.0, 10.0, 6.0, 5.8, 5.9).iterator();
        assertThat(IdleCluster.settle(falling::next)).isEqualTo(4);
        double[] ever = {1e9};
        assertThat(IdleCluster.settle(() -> ever[0] /= 2)).as("it gives up").isEqualTo(24);
    }

    @Test
    void aRepeatedLoadHasAShortWarmUpAndTheSameRecords() {
        Step step =
                new Step(
                        "id",
                        "title",
                        Metric.MIB_PER_SECOND,
                        new Bar.None(),
                        List.of(),
                        List.of("produce", "--warmup", "400", "--records", "400"));
        assertThat(step.repetition())
                .containsExactly("produce", "--warmup", "20", "--records", "400");
    }

    @Test
    void processNamesMayHoldAnything() {
        ProcessStat stat =
                ProcessStat.parse(
                        7, "7 (a) b (c) S 3 7 7 0 -1 4194304 1 2 3 4 250 150 30 20 20 0 9");

        assertThat(stat.parent()).isEqualTo(3);
        assertThat(stat.cpuSeconds()).isEqualTo(4.0, within(1e-9));
        assertThat(stat.reapedCpuSeconds()).isEqualTo(0.5, within(1e-9));
    }

    @Test
    void thisProcessIsSeen() {
        long self = ProcessHandle.current().pid();
        assertThat(ProcessStat.of(self)).isPresent();
        assertThat(ProcessStat.all()).containsKey(self);
        assertThat(ProcessStat.residentMib(self)).isPositive();
    }

    @Test
    void barsJudge() {
        assertThat(new Bar.RatioAtLeast(2).holds(200, 100)).isTrue();
        assertThat(new Bar.RatioAtLeast(2).holds(199, 100)).isFalse();
        assertThat(new Bar.RatioAtMost(0.5).holds(5, 10)).isTrue();
        assertThat(new Bar.RatioAtMost(0.5).holds(6, 10)).isFalse();
        assertThat(new Bar.ValueAtMost(2).holds(1.9, Double.NaN)).isTrue();
        assertThat(new Bar.ValueAtMost(2).holds(2.1, Double.NaN)).isFalse();
    }

    @Test
    void clustersAreComparedInEveryDurability() {
        List<Session> sessions = ClusterSessions.of(true, id -> true);

        assertThat(ids(sessions).toList())
                .doesNotHaveDuplicates()
                .contains(
                        "produce-always-fsync-64KiB",
                        "produce-always-512KiB",
                        "produce-always-lz4-64KiB",
                        "produce-os-512KiB",
                        "latency-20000",
                        "one-by-one");
        assertThat(sessions)
                .filteredOn(session -> session.id().matches("produce-always-\\d.*"))
                .hasSize(2)
                .allMatch(session -> session.fsync(Side.HADRON) && !session.fsync(Side.KAFKA));
    }

    @Test
    void natsGetsOneRecordAtATimeAndSyncs() {
        List<Session> sessions =
                ClusterSessions.of(true, id -> true).stream()
                        .filter(session -> !session.steps(Side.NATS).isEmpty())
                        .toList();

        assertThat(sessions).singleElement().matches(session -> session.fsync(Side.NATS));
        assertThat(sessions.getFirst().steps(Side.NATS))
                .extracting(Step::id)
                .containsExactly("one-by-one");
        assertThat(sessions.getFirst().steps(Side.KAFKA)).hasSize(3);
    }

    @Test
    void natsHasALineOfItsOwnIfItWasMeasured() {
        List<Session> sessions = ClusterSessions.of(true, id -> id.equals("one-by-one"));
        Series hadron = oneByOne(Side.HADRON, 1.0);
        Series kafka = oneByOne(Side.KAFKA, 0.8);

        List<Row> rows = Rows.of(sessions, List.of(hadron, kafka, oneByOne(Side.NATS, 1.6)));

        assertThat(rows.get(0).ratio()).isEqualTo(1.25);
        assertThat(rows.get(1).id()).isEqualTo("one-by-one-nats");
        assertThat(rows.get(1).ratio()).isEqualTo(0.625);
        assertThat(rows.get(1).holds()).isTrue();
        assertThat(Rows.of(sessions, List.of(hadron, kafka))).hasSize(rows.size() - 1);
    }

    @Test
    void sessionsHaveOneStepForEachLoad() {
        List<String> ids = ids(Sessions.of(false, id -> true)).toList();

        assertThat(ids)
                .doesNotHaveDuplicates()
                .contains(
                        "produce-always-64KiB",
                        "produce-always-512KiB",
                        "produce-os-none-64KiB",
                        "produce-os-lz4-512KiB",
                        "latency-always-5000",
                        "latency-os-20000",
                        "consume-batch",
                        "consume-each",
                        "tx-move-1",
                        "tx-bulk")
                .contains("handler-plain", "handler-share", "small-32", "small-500", "connections")
                .hasSize(24);
        assertThat(ids(Sessions.of(true, id -> id.startsWith("latency-os"))))
                .containsExactly("latency-os-5000", "latency-os-20000");
    }

    @Test
    void measurementsBecomeRows() {
        List<Session> sessions = Sessions.of(true, id -> id.equals("produce-os-none-64KiB"));
        List<Series> measured =
                List.of(
                        new Series(
                                measurement(Side.HADRON, 150, 9),
                                measurement(Side.HADRON, 200, 1.0),
                                3,
                                true),
                        new Series(
                                measurement(Side.HADRON, 170, 9),
                                measurement(Side.HADRON, 220, 1.2),
                                3,
                                true),
                        new Series(
                                measurement(Side.KAFKA, 40, 9),
                                measurement(Side.KAFKA, 100, 1.0),
                                6,
                                true));

        List<Row> rows = Rows.of(sessions, measured);

        assertThat(rows).hasSize(6);
        assertThat(rows.getFirst().ratio()).isEqualTo(2.1);
        assertThat(rows.getFirst().holds()).isTrue();
        assertThat(rows.get(1).title()).startsWith("first minute: ");
        assertThat(rows.get(1).ratio()).isEqualTo(4);
        assertThat(rows.get(4).hadron().median())
                .as("brokers and client")
                .isEqualTo(2.1, within(1e-9));
        Row cpu = rows.get(2);
        assertThat(cpu.title()).startsWith("broker CPU: ");
        assertThat(cpu.hadron().median()).isEqualTo(1.1, within(1e-9));
        assertThat(cpu.bar()).isEqualTo(new Bar.RatioAtMost(1.5));
    }

    @Test
    void loadsAreRepeatedUntilTheBrokerStopsImproving() {
        assertThat(series(42, 70, 100, 103, 102, 500).steady().result().mibPerSecond())
                .isEqualTo(102);
        assertThat(series(28, 31, 41, 39, 80, 100).loads()).as("one slow load").isEqualTo(6);
        assertThat(series(100, 100, 100, 500).loads()).isEqualTo(3);
        assertThat(series(1, 2, 4, 8, 16, 32, 64).loads()).isEqualTo(6);
    }

    @Test
    void loadsAtAFixedRateAreRepeatedUntilTheCpuTimeStopsFalling() {
        var cpu = List.of(9.0, 6.0, 3.0, 3.1, 3.0).iterator();
        Series series =
                Series.run(
                        Metric.P99_MS,
                        Series.MOST,
                        true,
                        () -> measurement(Side.KAFKA, 5, cpu.next()));
        assertThat(series.loads()).isEqualTo(5);
    }

    @Test
    void loadsAtAFixedRateAreRepeatedWhileTheLatencyFalls() {
        var p50 = List.of(7.0, 5.0, 4.9, 4.9).iterator();
        Series series =
                Series.run(
                        Metric.P50_MS,
                        Series.MOST,
                        true,
                        () -> oneByOne(Side.KAFKA, p50.next()).steady());
        assertThat(series.loads()).isEqualTo(4);
    }

    @Test
    void aDisturbedLoadNeitherEndsASeriesNorStandsForIt() {
        Measurement disturbed = new Measurement("id", Side.KAFKA, result(5, 0), 1, 100, 0.4);
        var loads =
                List.of(
                                measurement(Side.KAFKA, 10, 1),
                                measurement(Side.KAFKA, 20, 1),
                                disturbed,
                                measurement(Side.KAFKA, 30, 1),
                                disturbed)
                        .iterator();

        Series series = Series.run(Metric.MIB_PER_SECOND, 5, true, loads::next);

        assertThat(series.loads()).isEqualTo(5);
        assertThat(series.steady().result().mibPerSecond()).isEqualTo(30);
    }

    private static Series series(double... rates) {
        var next = DoubleStream.of(rates).iterator();
        return Series.run(
                Metric.MIB_PER_SECOND,
                Series.MOST,
                true,
                () -> measurement(Side.KAFKA, next.nextDouble(), 1));
    }

    private static Stream<String> ids(List<Session> sessions) {
        return sessions.stream().flatMap(session -> session.steps().stream()).map(Step::id);
    }

    private static Measurement measurement(Side side, double mib, double brokerCpu) {
        return new Measurement("produce-os-none-64KiB", side, result(mib, 0), brokerCpu, 100, 0);
    }

    private static Series oneByOne(Side side, double p50) {
        Measurement load = new Measurement("one-by-one", side, result(1, p50), 1, 100, 0);
        return new Series(load, load, 1, false);
    }

    private static LoadResult result(double mib, double p50) {
        return new LoadResult(
                1_000_000, 1, 1_000_000, mib, new Latency(p50, 0, 0, 0, 0), 0, 1, 1, null, null);
    }
}
