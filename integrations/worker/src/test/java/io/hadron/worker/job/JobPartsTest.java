package io.hadron.worker.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.operations.work.StoredResult;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Split;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JobPartsTest {
    @Test
    void aListingTakes100000InputsAndIgnoresRepeats() {
        JobListing listing = new JobListing();
        IntStream.rangeClosed(0, 100_000)
                .forEach(i -> listing.add(Split.of("f" + i % 100_000, "", 1)));

        assertThat(listing.total()).isEqualTo(100_000);
        assertThatThrownBy(() -> listing.add(Split.of("more", "", 1)))
                .isInstanceOf(Fatal.class)
                .hasMessageContaining("100,000");
    }

    @Test
    void onlyOneWholeValueCountsAsJson() {
        assertThat(
                        Stream.of("{\"a\": [1]}\n", "12", "\"x\"")
                                .map(text -> ResultStore.formOf(text.getBytes(UTF_8))))
                .containsOnly(StoredResult.Form.JSON);
        assertThat(
                        Stream.of(
                                        "",
                                        "1 2",
                                        "{}{}",
                                        "{\"a\":",
                                        "\"x",
                                        "[\"a\nb\"]",
                                        "007",
                                        "\ufeff{}")
                                .map(text -> ResultStore.formOf(text.getBytes(UTF_8))))
                .containsOnly(StoredResult.Form.TEXT);
        assertThat(ResultStore.formOf(new byte[] {(byte) 0xff}))
                .isEqualTo(StoredResult.Form.BINARY);
    }

    @Test
    void tasksKeepTheirStoredBytes() {
        assertThat(new JobPlanner.Position(5, 2).encode())
                .asHexString()
                .isEqualTo("0100000000000000050000000000000002");
        assertThat(new Inputs(3, List.of(Split.of("a", "b", 4))).asPage().data())
                .asHexString()
                .isEqualTo(
                        "01 0000000000000003 00000001 0000000161 0000000162 0000000000000004 00000000"
                                .replace(" ", ""));
    }
}
