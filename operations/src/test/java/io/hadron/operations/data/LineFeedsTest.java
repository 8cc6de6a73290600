package io.hadron.operations.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class LineFeedsTest {
    @Test
    void theFirstLineFeedInTheRangeIsFoundAmongAnyBytes() {
        byte[] bytes = new byte[24];
        for (int other = 0; other < 256; other++) {
            for (int at = 1; at < bytes.length; at++) {
                Arrays.fill(bytes, (byte) other);
                bytes[0] = '\n';
                bytes[at] = '\n';
                assertThat(LineFeeds.first(bytes, 1, 20))
                        .isEqualTo(other == '\n' ? 1 : Math.min(at, 20));
            }
        }
    }
}
