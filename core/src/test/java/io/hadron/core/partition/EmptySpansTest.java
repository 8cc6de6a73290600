package io.hadron.core.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class EmptySpansTest {
    private final EmptySpans spans = new EmptySpans();

    @Test
    void joinedSpansNeverCountARecordAsEmpty() {
        int gaps = 3 * EmptySpans.MOST;
        for (long i = 0; i < gaps; i++) {
            spans.add(10 * i, 10 * i + 7, 7);
        }

        assertThat(spans.encode()).hasSize(24 * EmptySpans.MOST);
        assertThat(spans.countFrom(0)).isEqualTo(7L * gaps);
        for (long i = 0; i <= gaps; i++) {
            long exact = 7 * (gaps - i);
            assertThat(spans.countFrom(10 * i))
                    .isBetween(10 * i >= spans.exactFrom() ? exact : 0, exact);
        }
    }

    @Test
    void storedBytesNeverChange() {
        byte[] bytes = HexFormat.of().parseHex("000000000000000100000000000000090000000000000005");
        spans.restore(bytes);

        assertThat(spans.countFrom(2)).isEqualTo(4);
        assertThat(spans.exactFrom()).isEqualTo(9);
        assertThat(spans.encode()).isEqualTo(bytes);
    }
}
