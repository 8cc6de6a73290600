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
class WorkersDemoTest {
    @Test
    void linesAndWordsAreExactAlthoughWorkersAreKilled() {
        CliRun demo = CliRun.offline().run("demo", "workers");

        assertThat(demo.code()).as(demo.err()).isZero();
        assertThat(demo.json().path("killedWorkers").asInt()).isEqualTo(4);
        assertThat(demo.json().at("/webhook/received").asInt()).isEqualTo(3_000);
    }
}
