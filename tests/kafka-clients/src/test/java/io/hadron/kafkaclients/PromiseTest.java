package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PromiseTest {
    @ParameterizedTest
    @CsvSource({
        "EXACTLY_ONCE, 0112, repeated",
        "AT_LEAST_ONCE, 002, lost",
        "AT_LEAST_ONCE, 021, order",
        "AT_LEAST_ONCE, 0123, unknown"
    })
    void findsAPlantedFault(Promise promise, String keys, String fault) {
        List<Row> rows =
                keys.chars().mapToObj(key -> new Row("t", 0, 0, key - '0', "", "")).toList();

        assertThatThrownBy(() -> promise.check(rows, 3)).hasMessageContaining(fault);
    }
}
