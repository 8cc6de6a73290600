package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What a client promises for the keys 0, 1, 2 and so on, which it got in this order. */
enum Promise {
    EXACTLY_ONCE,
    AT_LEAST_ONCE;

    /** Checks that the rows have the keys below {@code count}, in order in each partition. */
    void check(List<Row> rows, int count) {
        checkKeys(rows, count);
        rows.stream()
                .collect(Collectors.groupingBy(Row::place))
                .forEach((place, its) ->
                        assertThat(its.stream().map(Row::key).distinct())
                                .as("order in %s", place)
                                .isSorted());
    }

    /** Checks that the rows have the keys below {@code count}, in any order. */
    void checkKeys(List<Row> rows, int count) {
        Set<Integer> seen = new HashSet<>();
        List<Row> repeated = rows.stream().filter(row -> !seen.add(row.key())).toList();
        assertThat(rows).isNotEmpty();
        assertThat(IntStream.range(0, count).filter(key -> !seen.contains(key)))
                .as("lost keys")
                .isEmpty();
        assertThat(seen).filteredOn(key -> key >= count).as("unknown keys").isEmpty();
        if (this == EXACTLY_ONCE) {
            assertThat(repeated).as("repeated records").isEmpty();
        }
    }
}
