package io.hadron.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The share of other processes covers only the time between two measurements. */
class OtherLoadTest {
    private static final long INIT = 1;
    private static final long KERNEL = 2;
    private static final long TERMINAL = 10;
    private static final long SHELL = 11;
    private static final long BENCH = 12;
    private static final long BROKER = 13;
    private static final long STRANGER = 20;

    @Test
    void theEndOfTheStartingShellAddsNoTime() {
        var terminal = new ProcessStat(TERMINAL, INIT, 5, 2_800);
        OtherLoad before = at(0, terminal, process(SHELL, TERMINAL, 0), process(BENCH, SHELL, 1));
        OtherLoad after = at(1, terminal, process(BENCH, INIT, 1));

        assertThat(after.shareSince(before)).isZero();
    }

    @Test
    void strangersCountButBrokersAndTheKernelDoNot() {
        ProcessStat bench = process(BENCH, INIT, 1);
        OtherLoad before = at(0, bench, process(KERNEL, 0, 7), process(STRANGER, INIT, 100));
        OtherLoad after =
                at(
                        1,
                        bench,
                        process(KERNEL, 0, 8),
                        process(STRANGER, INIT, 100.5),
                        process(BROKER, BENCH, 1));

        assertThat(after.shareSince(before))
                .isCloseTo(0.5 / Runtime.getRuntime().availableProcessors(), within(1e-9));
    }

    private static ProcessStat process(long pid, long parent, double cpuSeconds) {
        return new ProcessStat(pid, parent, cpuSeconds, 0);
    }

    private static OtherLoad at(int second, ProcessStat... processes) {
        return OtherLoad.of(
                TimeUnit.SECONDS.toNanos(second),
                Stream.of(processes).collect(Collectors.toMap(ProcessStat::pid, each -> each)),
                BENCH,
                0);
    }
}
