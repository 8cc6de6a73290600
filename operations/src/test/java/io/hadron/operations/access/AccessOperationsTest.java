package io.hadron.operations.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.Revocation;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Report;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccessOperationsTest {
    @Test
    void aSilentNodeIsNamedAndMakesTheRevocationFallShort() {
        Report<RevocationResult> report =
                AccessOperations.report("ci", new Revocation(List.of("3"), Duration.ofMinutes(15)));
        assertThat(report.shortfall()).isEqualTo(FailureKind.UNAVAILABLE);
        assertThat(report.json().silentNodes()).containsExactly("3");
        assertThat(report.notes().getFirst()).contains("confirm it: 3", "up to 15");
    }
}
