package io.hadron.bench.sustain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.bench.load.FakeBroker;
import io.hadron.bench.load.Pace;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FlowTest {
    private static final Turn HUNDRED = Turn.of(Turn.Mode.COUNTED, 1_000, 0.1);

    private final FakeBroker broker = new FakeBroker();

    @Test
    void aStallCountsForEachRecordThatWasDueDuringIt() throws InterruptedException {
        broker.refuses =
                sequence -> {
                    if (sequence == 0) {
                        Pace.of(5, System.nanoTime()).await(1);
                    }
                    return false;
                };
        try (Flow flow = open(Flow.PATIENCE)) {
            Slice slice = flow.run(HUNDRED);

            assertThat(slice.records()).isEqualTo(100);
            assertThat(slice.latency().p50()).isGreaterThan(140);
            assertThat(flow.run(HUNDRED).records()).isEqualTo(100);
            flow.verify();
        }
    }

    @Test
    void aLostRecordFailsTheTurnAndTheColdRead() {
        broker.loses = sequence -> sequence == 99;
        try (Flow flow = open(Duration.ofMillis(100))) {
            assertThatThrownBy(() -> flow.run(HUNDRED)).hasMessageContaining("missing");
            assertThatThrownBy(() -> flow.readAll(() -> {})).hasMessageContaining("missing");
        }
    }

    @Test
    void eachGroupThatCatchesUpMustGetEveryRecord() throws InterruptedException {
        try (Flow flow = open(Flow.PATIENCE)) {
            flow.run(HUNDRED);
            assertThat(flow.consumeAll(0).records())
                    .as("the first poll, which has all here, is not timed")
                    .isZero();

            broker.doubles = sequence -> sequence == 150;
            assertThatThrownBy(() -> flow.run(HUNDRED)).hasMessageContaining("1 duplicates");
            assertThatThrownBy(() -> flow.consumeAll(0)).hasMessageContaining("1 duplicates");
        }
    }

    @Test
    void aDuplicateDoesNotHideALoss() {
        broker.loses = sequence -> sequence == 7;
        broker.doubles = sequence -> sequence == 8;
        try (Flow flow = open(Flow.PATIENCE)) {
            assertThatThrownBy(() -> flow.run(HUNDRED))
                    .hasMessageContaining("1 of 100 records missing, 1 duplicates");
        }
    }

    private Flow open(Duration patience) {
        return new Flow(
                new Order.Open("s", "", Shape.HANDLED, 2, 0, Map.of()).spec(),
                broker,
                Shape.HANDLED,
                0,
                patience);
    }
}
