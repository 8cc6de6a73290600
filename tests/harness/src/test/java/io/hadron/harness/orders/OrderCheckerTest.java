package io.hadron.harness.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants each defect that F106 and F107 must find. */
class OrderCheckerTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    PLAIN        | r   | item-1@b;item-0@a | [item-0@a, item-1@b] |     |
                    OUT_OF_STOCK | r   | item-1@b          |                      | r   |
                    WITHDRAWN    |     |                   |                      |     |
                    WITHDRAWN    | r   | item-1@b          |                      | r   |
                    PLAIN        |     |                   |                      |     | not charged once
                    STUCK        | r;s |                   |                      | r   | not charged once
                    WITHDRAWN    |     |                   |                      | r   | not charged once
                    WITHDRAWN    | r   |                   |                      |     | shipped or refunded
                    WITHDRAWN    | r   | item-0@a;item-1@b | [item-0@a, item-1@b] | r   | shipped or refunded
                    STUCK        | r   |                   |                      | r;r | shipped or refunded
                    PLAIN        | r   | item-0@a;item-1@b |                      | r   | wrong branch
                    STUCK        | r   | item-0@a;item-0@b |                      | r   | not picked once
                    WITHDRAWN    | r   | item-0@a          | [item-0@a]           |     | not picked once
                    OUT_OF_STOCK | r   |                   |                      | r   | not picked once
                    PLAIN        | r   | item-1@b;item-0@a | [item-1@b, item-0@a] |     | the join differs
                    PLAIN        | r   | item-0@a;item-1@b | [item-0@a, item-1@c] |     | the join differs
                    STUCK        | r   |                   |                      | s   | another receipt
                    """)
    void anOrderOfTwoItems(
            Order.Fate fate,
            @Nullable String paid,
            @Nullable String picked,
            @Nullable String labels,
            @Nullable String refunded,
            @Nullable String problem) {
        List<String> found =
                new OrderChecker(stream(paid), stream(picked), stream(labels), stream(refunded))
                        .problems(List.of(new Order(2, fate)));

        if (problem == null) {
            assertThat(found).isEmpty();
        } else {
            assertThat(found).singleElement().asString().contains(problem);
        }
    }

    @Test
    void anOrderThatShouldStillWait() {
        assertThat(new OrderChecker(stream("r"), Map.of(), Map.of(), Map.of()).problems(List.of()))
                .containsExactly("W1: unexpected outputs of order-2");
    }

    private static Map<String, List<String>> stream(@Nullable String values) {
        return values == null ? Map.of() : Map.of("order-2", List.of(values.split(";")));
    }
}
