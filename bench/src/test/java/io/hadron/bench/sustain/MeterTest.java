package io.hadron.bench.sustain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeterTest {
    private final Meter meter = new Meter();

    @Test
    void onlyTheLastTwoSlicesCount() {
        List<Slice> slices = new ArrayList<>();
        for (int micros : new int[] {900, 800, 700, 600, 500}) {
            meter.addTimed(micros * 1000L);
            slices.add(meter.cut(1));
        }

        assertThat(slices).allMatch(slice -> slice.records() == 1);
        assertThat(slices.getLast().latency().max()).isEqualTo(0.5);
        assertThat(slices.getLast().counted().max()).isEqualTo(0.6);
    }

    @Test
    void aRefusedRecordFailsTheLoad() {
        new Ack(meter, new Offsets(1), 0).done(new IllegalStateException("refused"));

        assertThat(meter.records()).isZero();
        assertThatThrownBy(() -> meter.await(System.nanoTime())).hasMessageContaining("refused");
    }
}
