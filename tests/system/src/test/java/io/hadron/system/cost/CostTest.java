package io.hadron.system.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.bench.cost.ShortForm;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short form of {@code hadron bench cost}. */
@Tag("slow")
class CostTest {
    @Test
    void syncsAndAllocationsStayNearTheirBaseline(@TempDir Path dir) throws Exception {
        assumeTrue(
                Files.exists(Path.of("/proc/self/task"))
                        && Files.isExecutable(Path.of("/usr/bin/gcc")),
                "the counts need Linux and gcc");

        assertThat(new ShortForm(Path.of("../..").toRealPath(), dir, System.out).check())
                .as("if the change is intended, run ./hadron bench cost --rewrite")
                .isEmpty();
    }
}
