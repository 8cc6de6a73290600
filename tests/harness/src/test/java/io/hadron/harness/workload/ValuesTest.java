package io.hadron.harness.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The checker compares short descriptions of values, so a damaged value needs a different
 * description.
 */
class ValuesTest {
    private static final String NAME = "producer-1-7";
    private static final String LARGE = Values.large(NAME);

    @Test
    void aWholeValueIsToldInAFewWords() {
        assertThat(Values.told(Values.large(NAME))).startsWith(NAME).hasSizeLessThan(50);
        assertThat(Values.told(NAME)).isEqualTo(NAME);
    }

    static Stream<Arguments> damage() {
        return Stream.of(
                damage("its last letter is lost", all -> all.substring(0, all.length() - 1)),
                damage("half of it is lost", all -> all.substring(0, all.length() / 2)),
                damage("only its name is left", all -> NAME),
                damage("only its name and the colon are left", all -> NAME + ":"),
                damage("a page of it is zero", all -> with(all, 300_000, "\0".repeat(4096))),
                damage("its beginning is zero", all -> with(all, 0, "\0".repeat(4096))),
                damage("a letter is another", all -> with(all, 500_000, "#")),
                damage("it goes on with another's", all -> NAME + another().substring(12)),
                damage("it is another's", all -> another()),
                damage("it is gone", all -> ""));
    }

    private static Arguments damage(String what, UnaryOperator<String> done) {
        return Arguments.of(what, done);
    }

    private static String another() {
        return Values.large("producer-1-8");
    }

    private static String with(String all, int at, String other) {
        return all.substring(0, at) + other + all.substring(at + other.length());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("damage")
    void damageIsTold(String what, UnaryOperator<String> done) {
        assertThat(Values.told(done.apply(LARGE)))
                .as(what)
                .isNotEqualTo(Values.told(LARGE))
                .hasSizeLessThan(200);
    }
}
