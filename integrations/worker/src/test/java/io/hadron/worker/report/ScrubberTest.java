package io.hadron.worker.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.plugin.Fatal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScrubberTest {
    private final Scrubber scrubber = new Scrubber();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Bearer a/b+c=d1234",
                "a/b+c=d1234",
                "a%2Fb%2Bc%3Dd1234",
                "a\\/b+c=d1234",
                "YS9iK2M9ZDEyMzQ"
            })
    void masksASecretAsOtherSystemsEchoIt(String echo) {
        scrubber.remember("Bearer a/b+c=d1234");
        assertThat(scrubber.scrub("x" + echo + "y")).isEqualTo("x***y");
    }

    @Test
    void masksOverlapsWhollyAndShortSecretsOnlyAsWords() {
        List.of("abcdefgh", "efghijkl", "test").forEach(scrubber::remember);
        assertThat(scrubber.scrub("abcdefghijkl latest key=test")).isEqualTo("*** latest key=***");
    }

    @Test
    void cutsOnlyAfterMasking() {
        scrubber.remember("opensesame");
        assertThat(scrubber.describe(new Fatal("x".repeat(995) + "opensesame\nmore")))
                .endsWith("x*** m...");
    }

    @Test
    void noSecretAppearsInTheLogEvenIfItIsPrintedInParts() {
        scrubber.remember("first-line\nsecond-line");
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream out = ScrubbedOutput.around(new PrintStream(log, true, UTF_8), scrubber);
        out.print("clé first-");
        out.flush();
        out.print("line\nsecond-line\n");
        assertThat(log.toString(UTF_8)).isEqualTo("clé ***\n***\n");
    }
}
