package io.hadron.operations.data;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UnpublishedTest {
    private static String advice(long next, long... failed) {
        Unpublished lines = new Unpublished("line");
        for (long line : failed) {
            lines.add(line);
        }
        return lines.advice(next);
    }

    @Test
    void namesTheLineToGoOnFrom() {
        assertThat(advice(7)).isEqualTo("to publish the rest, continue from line 7");
        assertThat(advice(7, 5, 6)).isEqualTo("to publish the rest, continue from line 5");
        assertThat(advice(1)).isEqualTo("nothing was published");
        assertThat(advice(3, 1, 2)).isEqualTo("nothing was published");
    }

    @Test
    void namesThoseThatFailedAmongOthers() {
        assertThat(advice(12, 2, 5, 6, 7))
                .isEqualTo("not published: line 2, 5 to 7, and all from line 12 on");
        assertThat(advice(12, 2, 10, 11))
                .isEqualTo("not published: line 2, and all from line 10 on");
        long[] odd = new long[30];
        for (int i = 0; i < odd.length; i++) {
            odd[i] = 2L * i + 1;
        }
        assertThat(advice(60, odd))
                .contains(" and 10 more, see the receipts, and all from line 60 on");
    }
}
