package io.hadron.proto.frame;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MethodTest {
    @Test
    void eachMethodHasItsOwnNumberThatFitsAFrame() {
        assertThat(IntStream.rangeClosed(0, 0xffff).mapToObj(Method::of).filter(Objects::nonNull))
                .containsExactlyInAnyOrder(Method.values());
    }
}
