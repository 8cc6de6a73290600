package io.hadron.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundsTest {
    @ParameterizedTest
    @CsvSource({"FIXED, abcabcabc", "ALTERNATING, cbaabccba", "ROTATING, abccabbca"})
    void eachSideGetsItsOwnMeasuredResultsInAnyOrder(Rounds.Order order, String expected) {
        StringBuilder turns = new StringBuilder();
        List<List<String>> results =
                new Rounds(1, 2, order)
                        .run(
                                List.of("a", "b", "c"),
                                (side, round) -> {
                                    turns.append(side);
                                    return side + round;
                                });

        assertThat(turns).hasToString(expected);
        assertThat(results)
                .containsExactly(List.of("a0", "a1"), List.of("b0", "b1"), List.of("c0", "c1"));
    }
}
