package io.hadron.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.bench.load.Latency;
import io.hadron.bench.load.LoadResult;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class PairsTest {
    private static final Broker NODE = new Broker(Side.HADRON, List.of(), "", Path.of(""));
    private static final Variant PLAIN = new Variant("plain", NODE);
    private static final Variant TLS = new Variant("TLS", NODE);
    private static final Step STEP =
            AccessRun.produce("tls", Metric.MIB_PER_SECOND, new Bar.RatioAtLeast(0.7), "");

    private final Findings findings =
            new Findings(new PrintStream(OutputStream.nullOutputStream()));

    private static Measurement load(double mib, int errors, double others) {
        LoadResult result =
                new LoadResult(1, 1, 1, mib, new Latency(0, 0, 0, 0, 0), errors, 1, 1, null, null);
        return new Measurement("tls", Side.HADRON, result, 1, 1, others);
    }

    @Test
    void theVariantsTakeTurnsAndRatiosStayWithinMeasuredPairs() {
        Iterator<Integer> rates = List.of(1, 99, 100, 90, 100, 200, 400, 240).iterator();

        Pairs.run((_, _) -> load(rates.next(), 0, 0), STEP, PLAIN, TLS, 1, 3).report(findings);

        assertThat(findings.summary().figures())
                .contains(
                        new Findings.Figure("tls: MiB/s, ratio", 0.6, 0.5, 0.9, ">= 0.7 x", false));
        assertThat(findings.holds()).isFalse();
    }

    @Test
    void disturbedAndFailedLoadsDoNotPass() {
        Pairs.run((_, _) -> load(1, 0, 0), STEP, PLAIN, TLS, 0, 1).report(findings);
        assertThat(findings.holds()).isTrue();

        Pairs.run((_, _) -> load(1, 0, 0.5), STEP, PLAIN, TLS, 0, 1).report(findings);
        assertThat(findings.holds()).isFalse();

        assertThatThrownBy(() -> Pairs.run((_, _) -> load(1, 1, 0), STEP, PLAIN, TLS, 0, 1))
                .hasMessageContaining("has failed");
    }
}
