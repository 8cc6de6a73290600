package io.hadron.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The continuous build accepts only the skips in {@code .ci/skips}. */
class ListedSkipsTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({
        "'', 0, 5 passed",
        "'', 0, SKIPPED a.JobRunTest.warAndPeaceHasItsFiveCounts(): no novel",
        "'', 1, SKIPPED a.JobRunTest.another(): no novel",
        "'', 1, SKIPPED container: no container engine runs",
        "no-engine, 0, SKIPPED container: no container engine runs",
        "no-engine, 1, SKIPPED a.ContainersTest.kill(): there is no image",
        "no-engine not-root, 0, SKIPPED bare: needs root",
        "no-engine not-root, 1, SKIPPED a.OutboxTest.rows(): needs MySQL"
    })
    void aSkipNeedsALineWhoseConditionHolds(String conditions, int exitCode, String line)
            throws Exception {
        Path log = Files.writeString(folder.resolve("log"), line + "\n");
        Process check =
                new ProcessBuilder(
                                "awk",
                                "-v",
                                "conditions=" + conditions,
                                "-f",
                                ".ci/parts/skips.awk",
                                ".ci/skips",
                                log.toString())
                        .directory(Project.ROOT.toFile())
                        .start();
        assertThat(check.waitFor()).isEqualTo(exitCode);
    }
}
