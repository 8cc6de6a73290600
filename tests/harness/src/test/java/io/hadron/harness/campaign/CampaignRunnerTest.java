package io.hadron.harness.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.harness.scenario.RecordedRun;
import io.hadron.harness.scenario.Result.Verdict;
import io.hadron.harness.scenario.ResultFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs campaigns that take ten minutes each on a fake clock, and have planted verdicts. */
class CampaignRunnerTest {
    @TempDir private Path root;
    private final Map<String, Verdict> verdicts = new HashMap<>();
    private final Map<String, String> scripts = new HashMap<>();
    private final List<String> played = new ArrayList<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private Instant now = Instant.EPOCH;

    private final class Planted implements Campaign {
        private final String name;

        Planted(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public Group group() {
            return name.equals("c") ? Group.KAFKA : Group.TESTS;
        }

        @Override
        public ProcessBuilder process(Setup setup) {
            played.add(name);
            now = now.plus(Duration.ofMinutes(10));
            return new ProcessBuilder("sh", "-c", scripts.getOrDefault(name, "true"));
        }

        @Override
        public Judgement judge(Setup setup, int exitCode) {
            Verdict verdict = verdicts.getOrDefault(name, Verdict.GOOD);
            return new Judgement(
                    verdict,
                    "",
                    1,
                    "-",
                    verdict == Verdict.GOOD ? List.of() : List.of("x | <y>\nmore"));
        }
    }

    @Test
    void aSecondCallGoesOnWhereTheBudgetEnded() throws Exception {
        assertThat(run("v1", "--budget", "15m")).isZero();
        assertThat(played).containsExactly("a", "b");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("with 1 still due");
        run("v1");
        assertThat(played).containsExactly("c");
        run("v1");
        assertThat(played).isEmpty();
    }

    @Test
    void newCodeBeginsWithTheOldestResult() throws Exception {
        run("v1", "b");
        run("v1", "a");
        run("v2");
        assertThat(played).containsExactly("c", "b", "a");
    }

    @Test
    void aBriefRunDoesNotStandForAFullOne() throws Exception {
        run("v1", "--brief");
        run("v1", "tests");
        assertThat(played).containsExactly("a", "b");
        run("v1", "--brief");
        assertThat(played).isEmpty();
        run("v1", "--brief", "--again", "kafka");
        assertThat(played).containsExactly("c");
    }

    @Test
    void eachRunHasNewSeeds() throws Exception {
        run("v1");
        var first = stored().values().stream().map(RecordedRun::seed).toList();
        run("v1", "--again");
        assertThat(stored().values()).map(RecordedRun::seed).isNotEqualTo(first);
    }

    @Test
    void aBadVerdictStaysUntilNewCodePassesTheSameRun() throws Exception {
        verdicts.put("a", Verdict.BAD);
        assertThat(run("v1")).isEqualTo(CampaignRunner.FAILED);
        assertThat(played).containsExactly("a", "b", "c");
        long seed = stored().get("a").seed();

        verdicts.clear();
        assertThat(run("v1")).isEqualTo(CampaignRunner.FAILED);
        assertThat(played).isEmpty();

        assertThat(run("v2", "--brief")).isZero();
        assertThat(stored().get("a").seed()).isEqualTo(seed);
        assertThat(stored().get("a").brief()).isFalse();
    }

    @Test
    void aMissedPauseHasItsOwnExitCodeAndWord() throws Exception {
        verdicts.put("b", Verdict.SLOW);
        assertThat(run("v1")).isEqualTo(CampaignRunner.MISSED_PAUSE);
        assertThat(root.resolve("docs/reliability/campaigns.md"))
                .content()
                .contains("- `b`, 1970-01-01 `v1`, **missed pause**: x \\| \\<y>\n");
    }

    @Test
    void thePageNamesEachCommitAndDayButOnlyTheCampaignsThatAreNotGood() throws Exception {
        run("v1", "--brief", "a");
        now = now.plus(Duration.ofDays(2));
        verdicts.put("b", Verdict.BAD);
        run("v2", "b");
        assertThat(root.resolve("docs/reliability/campaigns.md"))
                .content()
                .contains(
                        "(`tests`) | 1 of 2 | 1 | 2 tests | 1970-01-01 to 1970-01-03 | `v1` `v2` |",
                        "(`kafka`) | 0 of 1 |",
                        "- `b`, 1970-01-03 `v2`, **BAD**: x",
                        "- Not run yet: `c`.")
                .doesNotContain("`a`");
    }

    @Test
    void aSkipFailsTheRunAndKeepsTheEarlierVerdict() throws Exception {
        run("v1");
        verdicts.put("a", Verdict.SKIPPED);
        assertThat(run("v2")).isEqualTo(CampaignRunner.FAILED);
        assertThat(stored().get("a").commit()).isEqualTo("v1");
    }

    @Test
    void aStoppedCampaignHasNoVerdict() throws Exception {
        scripts.put("b", "kill $$");
        assertThatThrownBy(() -> run("v1")).isInstanceOf(InterruptedException.class);
        assertThat(stored()).containsOnlyKeys("a");
    }

    @Test
    void aCampaignThatHangsIsBad() throws Exception {
        scripts.put("a", "exec sleep 3600");
        var setup = new Campaign.Setup(root, root.resolve("a"), true, 1);
        assertThat(CampaignProcess.run(new Planted("a"), setup, Duration.ZERO).verdict())
                .isEqualTo(Verdict.BAD);
    }

    @Test
    void theFileSurvivesAnEditorAndNamesAConflict() throws Exception {
        run("v1");
        var before = stored();
        Path file = root.resolve("docs/reliability/results.ndjson");
        String text = Files.readString(file);
        Files.writeString(file, "\uFEFF" + text.replace("\n", "\r\n\r\n"));
        assertThat(stored()).isEqualTo(before);
        Files.writeString(file, text + "=======\n");
        assertThatThrownBy(this::stored).hasMessageContaining("results.ndjson:4:");
    }

    @Test
    void wrongArgumentsAreRefusedBeforeAnythingRuns() {
        assertThatThrownBy(() -> run("v1", "--budget", "90")).hasMessageContaining("such as 90m");
        assertThatThrownBy(() -> run("v1", "a", "z"))
                .hasMessageContaining("no campaign or group z");
        assertThat(played).isEmpty();
    }

    private Map<String, RecordedRun> stored() throws IOException {
        return new ResultFile(root.resolve(CampaignPages.FOLDER)).read();
    }

    private int run(String commit, String... words) throws Exception {
        played.clear();
        List<Campaign> all = List.of(new Planted("a"), new Planted("b"), new Planted("c"));
        var printer = new PrintStream(out, true, StandardCharsets.UTF_8);
        return new CampaignRunner(root, all, commit, () -> now, printer)
                .run(CampaignRequest.parse(words));
    }
}
