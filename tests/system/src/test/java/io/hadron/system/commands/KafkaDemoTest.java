package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("e2e")
@Tag("slow")
@Tag("campaign")
@Timeout(600)
class KafkaDemoTest {
    @Test
    void flightsAreExactAlthoughANodeIsKilled() {
        CliRun demo = CliRun.offline().run("demo", "kafka");

        assertThat(demo.code()).as(demo.err()).isZero();
        assertThat(demo.json().path("consumed").asInt()).isEqualTo(20_000);
        assertThat(demo.json().path("stored").asInt()).isEqualTo(20_000);
    }
}
