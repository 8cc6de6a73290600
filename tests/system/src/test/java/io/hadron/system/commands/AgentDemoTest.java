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
class AgentDemoTest {
    @Test
    void theInterruptedToolIsCalledAgainButPaysOnce() {
        CliRun demo = CliRun.offline().run("demo", "agent");

        assertThat(demo.code()).as(demo.err()).isZero();
        assertThat(demo.json().path("toolCalls").asInt()).isGreaterThan(8);
        assertThat(demo.json().path("refunds").asInt()).isEqualTo(8);
        assertThat(demo.json().path("refundsBeforeApproval").asInt()).isEqualTo(6);
    }
}
