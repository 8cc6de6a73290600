package io.hadron.operations.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StrayRecordsTest {
    @Test
    void laterRecordsAndLaterPartitionsAreNamed() {
        assertThat(StrayRecords.places(List.of(5L, 5L), List.of(5L, 8L, 0L, 2L)))
                .containsExactly("offsets 5 to 7 of partition 1", "offsets 0 to 1 of partition 3");
    }

    @Test
    void allRecordsOfANewTopicAreStray() {
        assertThat(StrayRecords.places(List.of(5L, 5L), List.of(2L, 0L)))
                .containsExactly("offsets 0 to 1 of partition 0");
    }

    @Test
    void anUnknownEndIsNotFine() {
        assertThat(StrayRecords.places(List.of(-1L), List.of(2L)))
                .containsExactly("perhaps offsets up to 1 of partition 0");
    }
}
