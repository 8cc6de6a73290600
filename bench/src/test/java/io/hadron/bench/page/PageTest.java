package io.hadron.bench.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.bench.output.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class PageTest {
    private static final Origin REAL =
            new Origin("2020-01-01", "abcdef12", "a machine", true, false);
    private static final Origin TRIAL =
            new Origin("2020-01-01", "abcdef12", "a machine", true, true);
    private static final String README =
            "before\n" + Headlines.BEGIN + "old\n" + Headlines.END + "\nafter";

    @Test
    void theCommittedFilesAreDrawnFromTheCommittedResults() throws IOException {
        Path manual = Path.of("../docs/benchmarks");
        Results results = new Results(manual, null);
        List<Round> rounds = results.rounds();
        String readme = Files.readString(Path.of("../README.md"));
        String advice = "run ./hadron bench page --draw";

        assertThat(manual.resolve("README.md")).as(advice).hasContent(new Page(rounds).markdown());
        assertThat(manual.resolve(FeaturesPage.FILE))
                .as(advice)
                .hasContent(new FeaturesPage(rounds, results.features()).markdown());
        assertThat(manual.resolve(FeaturesPage.FILE))
                .content()
                .doesNotContain(FeatureResult.MISSING);
        assertThat(results.features())
                .as("a section describes the load of today's command")
                .allMatch(result -> result.command().equals(result.feature().command));
        assertThat(manual.resolve(Chart.FILE)).as(advice).hasContent(Chart.svg(rounds));
        assertThat(readme).as(advice).isEqualTo(Headlines.replace(readme, rounds));
    }

    @Test
    void aRowInWhichHadronIsBehindSaysSoEverywhere() {
        List<Round> rounds =
                List.of(
                        pair(Subject.LATENCY, 3, 2),
                        pair(Subject.LATENCY, 1, 2),
                        pair(Subject.LATENCY, 8, 2));

        assertThat(new Page(rounds).markdown())
                .contains(
                        "| 3.00 ms | Kafka without sync: 2.00 ms | 1.50 (0.50 to 4.00) | **behind in 2 of 3 pairs** |")
                .doesNotContain("abcdef12");
        assertThat(Chart.svg(rounds)).contains("bad\">1.50 ×, behind in 2 of 3 pairs");
        assertThat(Headlines.replace(README, rounds))
                .startsWith("before")
                .endsWith("after")
                .doesNotContain("old")
                .contains(
                        "- Median latency, one record at a time: 3.00 ms, against 2.00 for Kafka without sync.");
    }

    @Test
    void aRatioAgreesWithTheTwoFiguresBesideIt() {
        List<Round> rounds =
                List.of(
                        pair(Subject.LATENCY, 0.304, 0.396),
                        pair(Subject.LATENCY, 0.2, 0.1),
                        pair(Subject.LATENCY, 0.9, 0.6));

        assertThat(new Page(rounds).markdown())
                .contains(
                        "| 0.30 ms | Kafka without sync: 0.40 ms | 0.75 (0.77 to 2.00) | ahead in 1 of 3 pairs");
    }

    @Test
    void onePairIsNoHeadline() {
        List<Round> rounds = List.of(pair(Subject.CATCH_UP_SMALL, 120, 100));

        assertThat(new Page(rounds).markdown()).contains("| ahead |", "only 1 of 3 pairs");
        assertThat(Headlines.replace(README, rounds)).doesNotContain("120");
    }

    @Test
    void theReadmeHasBothKindsOfWorkersAndNamesTheOneThatIsBehind() {
        Round round =
                new Round(
                        Subject.WORKFLOWS,
                        5,
                        REAL,
                        List.of(
                                run(Contender.HADRON, 9_000),
                                run(Contender.PYTHON, 800),
                                run(Contender.RESTATE, 900),
                                run(Contender.DBOS, 400)),
                        "");
        List<Round> rounds = List.of(round, round, round);

        assertThat(Headlines.replace(README, rounds))
                .contains("| Java: 9,000 workflows/s; Python: 800 | Restate: 900; DBOS: 400 |")
                .containsOnlyOnce("\n- ")
                .contains("Python workers: 800 workflows/s, against 900 for Restate.");
        assertThat(new Page(rounds).markdown())
                .contains(
                        "| Restate: 900 workflows/s | 10.0 (10.0 to 10.0) | ahead |",
                        "| 0.89 (0.89 to 0.89) | **behind** |");
    }

    @Test
    void theRetiredRowRateNamesItsSuccessorsAndItsResultsAreNotShown(@TempDir Path dir)
            throws IOException {
        Results results = new Results(dir, null);
        results.add(pair(Subject.RATE, 12_345, 100));
        results.add(pair(Subject.P99_30K, 1, 1));

        assertThat(dir.resolve("README.md")).content().doesNotContain("`rate`", "12,345");
        assertThatThrownBy(command(dir, "--only=rate")::call)
                .hasMessageContaining("p99_30k has saved results");
    }

    @Test
    void aPeerWithoutAnyRateGivesNoRatio() {
        List<Round> rounds = List.of(pair(Subject.CATCH_UP, 120, 0));

        assertThat(new Page(rounds).markdown()).contains("| n/a |");
        assertThat(Chart.svg(rounds)).doesNotContain("NaN", "Infinity");
    }

    @Test
    void anotherBuildIsComparedOnlyOutsideThePages() {
        Run earlier = new Run(Contender.BEFORE, "Hadron 12345678", 8, List.of(), Map.of());
        List<Round> rounds =
                List.of(
                        new Round(
                                Subject.RESTART,
                                0,
                                REAL,
                                List.of(run(Contender.HADRON, 2), earlier),
                                ""));

        assertThat(new Page(rounds).markdown() + new FeaturesPage(rounds, List.of()).markdown())
                .contains("2.00 s")
                .doesNotContain("earlier build", "12345678");
        assertThat(Page.comparison(Standing.of(Part.RESTARTS, rounds), Contender.HADRON))
                .contains("earlier build: 8.00 s");
    }

    @Test
    void warmingAndOtherLoadAreNamed() {
        List<Run> runs =
                List.of(
                        new Run(
                                Contender.HADRON,
                                "Hadron",
                                9,
                                List.of(9., 9., 9., 9., 8.),
                                Map.of(Detail.RESTING_CPU, 20.)),
                        new Run(
                                Contender.KAFKA,
                                "Kafka",
                                9,
                                List.of(9., 9., 9., 9., 10.),
                                Map.of(Detail.OTHER_LOAD, 9., Detail.COMPILER_CPU, 30.)));

        assertThat(
                        Doubts.of(
                                List.of(
                                        new Round(Subject.IDLE, 300, REAL, runs, ""),
                                        pair(Subject.CATCH_UP, 9, 7),
                                        pair(Subject.CATCH_UP, 8, 8),
                                        pair(Subject.CATCH_UP, 7, 9))))
                .containsExactly(
                        "`catch_up`, Kafka without sync: still getting faster at the end.",
                        "`idle`, Hadron: still getting faster at the end; the resting clusters took 20 % of a core.",
                        "`idle`, Kafka without sync: the compilers took 30 % of a core; other load took more than 8 % of the machine in 1 of 1 runs.");
    }

    @Test
    void resultsThatNameNoSidesAreStillRead() {
        Round round = pair(Subject.THROUGHPUT, 2, 1);

        assertThat(Json.parse(Json.line(round).replaceAll("\"side\":\"\\w+\",", ""), Round.class))
                .isEqualTo(round);
    }

    @Test
    void aTrialIsMarkedAndStaysOutOfTheReadme() {
        List<Round> rounds =
                List.of(new Round(Subject.SYNCS, 0, TRIAL, List.of(run(Contender.HADRON, 3)), ""));

        assertThat(new Page(rounds).markdown()).contains("This is a trial");
        assertThat(new FeaturesPage(rounds, List.of()).markdown())
                .contains("This is a trial", "| 3.00 |");
        assertThat(Chart.svg(rounds)).contains("Trial");
        assertThatThrownBy(() -> Headlines.replace(README, rounds)).hasMessageContaining("trial");
    }

    @Test
    void savedResultsAreNotDroppedUnasked(@TempDir Path dir) throws IOException {
        new Results(dir, null).add(pair(Subject.IDLE, 1, 1));

        assertThatThrownBy(command(dir, "--only=IDLE")::call)
                .hasMessageContaining("--continue to keep");
        assertThatThrownBy(command(dir, "--continue --trial=5")::call)
                .hasMessageContaining("other times");
        Files.writeString(dir.resolve(Results.FILE), "{}", StandardOpenOption.APPEND);
        assertThatThrownBy(command(dir, "--draw")::call).hasMessageContaining("line 2");
    }

    private static PageCommand command(Path dir, String arguments) {
        PageCommand command = new PageCommand();
        new CommandLine(command)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .parseArgs(arguments.split(" "));
        command.dir = dir;
        return command;
    }

    private static Round pair(Subject subject, double hadron, double peer) {
        return new Round(
                subject,
                subject.load.seconds,
                REAL,
                List.of(run(Contender.HADRON, hadron), run(Contender.KAFKA, peer)),
                "");
    }

    private static Run run(Contender side, double figure) {
        return new Run(side, "broker", figure, List.of(), Map.of());
    }
}
