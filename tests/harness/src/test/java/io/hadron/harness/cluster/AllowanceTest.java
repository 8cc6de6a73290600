package io.hadron.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The limits for a node's resources follow from its settings. */
class AllowanceTest {
    private static final long MIB = 1L << 20;

    /** Memory for metadata, and memory that no setting limits. */
    private static final long REST = (16 + 256) * MIB;

    @Test
    void defaultsAreThoseOfTheNode() {
        Footprint bound =
                Allowance.of(
                        List.of(
                                "-XX:MaxDirectMemorySize=704m",
                                "-Xmx320m",
                                "-XX:TieredStopAtLevel=1"),
                        "a.jar",
                        Map.of());
        assertThat(bound.memory()).isEqualTo((320 + 704 + 32 + 64 + 48) * MIB + REST);
    }

    @Test
    void settingsCount() {
        Footprint bound =
                Allowance.of(
                        List.of("-Xmx320m", "-XX:MaxDirectMemorySize=2g", "-Xmx1g"),
                        "a.jar",
                        Map.of(
                                "HADRON_LIMITS_DIRECT_MEMORY", "512MiB",
                                "HADRON_STORAGE_BLOCK_CACHE", "8MiB",
                                "HADRON_STORAGE_MEMTABLES", "16 MiB"));
        assertThat(bound.memory()).isEqualTo((1024 + 512 + 64 + 8 + 16 + 240) * MIB + REST);
    }

    @Test
    void directMemoryIsBoundedByTheHeapIfNothingElseIsSaid() {
        long small = Allowance.of(List.of("-Xmx100m"), "a.jar", Map.of()).memory();
        long large = Allowance.of(List.of("-Xmx200m"), "a.jar", Map.of()).memory();
        assertThat(large - small).isEqualTo(2 * 100 * MIB);
    }
}
