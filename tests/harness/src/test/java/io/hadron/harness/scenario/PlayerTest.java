package io.hadron.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which scenarios are run and which are skipped. */
class PlayerTest {
    @TempDir private Path folder;

    @Test
    void whatContainersCanNotPlayIsSkippedAndKeepsItsPage() throws IOException {
        Scenario scenario = Catalog.of("F87");
        Path page = folder.resolve("F87.md");
        Files.writeString(page, "as it was");
        var options = new TrialOptions(1, 3, true, 1, "an/image", Map.of());
        Result result = new Player(folder, Silence.STREAM).play(scenario, options);
        assertThat(result.verdict()).isEqualTo(Result.Verdict.SKIPPED);
        assertThat(result.notes()).singleElement().asString().contains("nodes in processes");
        Report.in(folder).write(scenario, result);
        assertThat(page).hasContent("as it was");
    }

    @Test
    void aMissedPauseHasItsOwnVerdictAndHidesNoLoss() throws IOException {
        assertThat(verdict(true, true)).isEqualTo(Result.Verdict.GOOD);
        assertThat(verdict(false, true)).isEqualTo(Result.Verdict.SLOW);
        assertThat(verdict(true, false)).isEqualTo(Result.Verdict.BAD);
        assertThat(verdict(false, false)).isEqualTo(Result.Verdict.BAD);
    }

    private Result.Verdict verdict(boolean shortPause, boolean kept) throws IOException {
        Scenario.Script script =
                trial -> {
                    trial.expectShortPause(shortPause, "V2: more than 200 ms without writes");
                    trial.expect(kept, "P1: a record is gone");
                };
        var options = new TrialOptions(1, 3, true, 1, "", Map.of());
        return new Player(folder, Silence.STREAM)
                .play(Scenario.of("T02", "planted", "P1 V2", 1, script), options)
                .verdict();
    }
}
