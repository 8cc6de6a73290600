package io.hadron.bench.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.bench.cost.count.Count;
import io.hadron.bench.cost.work.Protocol;
import io.hadron.bench.cost.work.Unit;
import io.hadron.bench.output.Json;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CostRowsTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);

    @Test
    void workAtRestAndARareEventDoNotCount() {
        List<Slice> load = List.of(slice(1, 350), slice(2, 400), slice(1, 9000));

        assertThat(Figure.of(Count.WAKES, load, List.of(slice(1, 50)), 1, 2.0))
                .isEqualTo(new Figure(3.0, 0.0, 2.0, null));
    }

    @Test
    void countsThatAreMissingOrLostInNoiseAreNotZero() {
        CostTable table = new CostTable(out);
        CostRow row =
                new CostRow(
                        "row",
                        1,
                        0,
                        Map.of(
                                Count.WAKES,
                                        Figure.of(
                                                Count.WAKES,
                                                List.of(slice(1, 40)),
                                                List.of(slice(1, 50)),
                                                1,
                                                0.0),
                                Count.SYNCS, Figure.lacking("no gcc", 3.0)),
                        null);
        table.add(row);
        table.foot();

        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("<0.20 (0)", "n/a (3)", "n/a, syncs: no gcc");
        assertThat(Json.line(row))
                .contains(
                        "\"syncs\":{\"value\":null,\"noise\":null,\"floor\":3.0,\"missing\":\"no gcc\"}");
        assertThatThrownBy(() -> Baseline.Entry.of(row)).hasMessage("cannot count syncs: no gcc");
    }

    @Test
    void theLowestSliceSurvivesTwoDisturbedOnes() {
        List<Slice> load = List.of(slice(1, 950), slice(1, 350), slice(1, 550));

        assertThat(Figure.lowest(Count.WAKES, load, List.of(slice(1, 70), slice(1, 50)), 0.0))
                .isEqualTo(new Figure(3.0, 2.0, 0.0, null));
    }

    @Test
    void floorsFollowFromTheNodes() {
        Case handled = new Case(Unit.HANDLED, Protocol.NATIVE, false);

        assertThat(Floor.of(handled, 3))
                .containsAllEntriesOf(
                        Map.of(
                                Count.SYNCS,
                                3.0,
                                Count.SYSTEM_CALLS,
                                15.0,
                                Count.WAKES,
                                7.0,
                                Count.KERNEL_COPIES,
                                9.0));
        assertThat(Floor.of(handled, 1))
                .containsAllEntriesOf(
                        Map.of(
                                Count.SYNCS,
                                1.0,
                                Count.SYSTEM_CALLS,
                                5.0,
                                Count.WAKES,
                                3.0,
                                Count.KERNEL_COPIES,
                                3.0));
    }

    @ParameterizedTest
    @CsvSource({
        "5.9, 1199, ",
        "2, 10, ",
        "6, 1000, 6.00 syncs",
        "5, 1200, 200 allocated bytes",
        "0, 1000, 0.00 syncs"
    })
    void theCheckFailsAtAFifthMoreAndAtADeadCounter(double syncs, double bytes, String problem) {
        assertThat(check(subject -> row(subject, syncs, bytes)))
                .hasSize(problem == null ? 0 : ShortForm.CASES.size())
                .allMatch(text -> text.contains(problem));
    }

    @Test
    void theCheckRepeatsOnlyADisturbedRow() {
        AtomicInteger calls = new AtomicInteger();

        assertThat(check(subject -> row(subject, calls.incrementAndGet() == 2 ? 9 : 5, 1000)))
                .isEmpty();
        assertThat(calls).hasValue(ShortForm.CASES.size() + 1);
    }

    @Test
    void aFilterNeedsAllItsWords() {
        assertThat(Case.matching(List.of("http-batch", "record-kafka-TLS")))
                .map(Case::name)
                .containsExactly("record-kafka-tls", "batch-http-plain", "batch-http-tls");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--only record,bach | no row matches 'bach'",
                "--only record-batch | no row matches",
                "--only , | --only needs",
                "--nodes 2 | 1 or 3",
                "--seconds 0 | 3 to 20",
                "--dir pom.xml | writable directory",
                "--check --rewrite | either",
                "--rewrite --nodes 1 | leave out --nodes"
            })
    void badOptionsAreRefused(String arguments, String message) {
        StringWriter errors = new StringWriter();
        CommandLine command =
                new CommandLine(new CostCommand())
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .setErr(new PrintWriter(errors));

        assertThat(command.execute(arguments.split(" "))).isEqualTo(2);
        assertThat(errors.toString().lines().findFirst().orElseThrow()).contains(message);
    }

    private List<String> check(Function<Case, CostRow> measure) {
        Baseline baseline =
                new Baseline(
                        ShortForm.CASES.stream()
                                .map(each -> new Baseline.Entry(each.name(), 5, 1000))
                                .toList());
        return new ShortForm(Path.of(""), Path.of(""), out).compare(baseline, measure).problems();
    }

    private static CostRow row(Case subject, double syncs, double bytes) {
        return new CostRow(
                subject.name(),
                1,
                0,
                Map.of(
                        Count.SYNCS,
                        new Figure(syncs, 0.0, 3.0, null),
                        Count.ALLOCATED,
                        new Figure(bytes, 0.0, 0.0, null)),
                null);
    }

    private static Slice slice(double seconds, long wakes) {
        return new Slice(seconds, 100, Map.of(Count.WAKES, wakes));
    }
}
