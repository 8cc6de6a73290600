package io.hadron.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A shell script plays the node. */
class NodeProcessTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String SERVE = "echo ready hadron://[::1]:7 http://h:8 pid=1; read line";

    private static NodeCommand script(String text) {
        return NodeCommand.launcher(Path.of("hadron")).under(List.of("sh", "-c", text));
    }

    @Test
    void aStopKeepsTheLastWords() throws Exception {
        NodeProcess node =
                script("trap 'echo bye >&2; exit 5' TERM; echo ready; while :; do sleep 0.05; done")
                        .start("n");
        node.awaitReady(LIMIT);
        assertThat(node.stop(LIMIT)).isEqualTo(5);
        assertThat(node.log()).isEqualTo("ready\nbye");
    }

    @Test
    void aPausedNodeThatCannotStopIsKilled() throws Exception {
        NodeProcess node = script("trap '' TERM; " + SERVE).start("n");
        ReadyLine ready = node.awaitReady(LIMIT);
        node.signal("STOP");
        node.stopOrKill(Duration.ZERO);
        assertThat(node.awaitExit(LIMIT)).isEqualTo(128 + 9);
        assertThat(ready.port()).isEqualTo(7);
        assertThat(ready.httpPort()).isEqualTo(8);
    }

    @Test
    void anEndBeforeTheReadyLineIsReportedWithTheLog() throws Exception {
        NodeProcess node =
                script("echo $* $HADRON_A $HADRON_B >&2; exit 3")
                        .arguments("start")
                        .set(Map.of("HADRON_A", "a", "HADRON_B", "b"))
                        .clearSettings("HADRON_B")
                        .errors(ProcessBuilder.Redirect.PIPE)
                        .start("n");
        assertThatThrownBy(() -> node.awaitReady(LIMIT))
                .hasMessage("n has exited:\nserver start b")
                .hasRootCauseMessage("n ended with exit code 3");
    }

    @Test
    void theCommonFlagsComeFromTheArgumentFile() {
        assertThat(Jvm.flags("-ea"))
                .contains("--enable-native-access=ALL-UNNAMED")
                .endsWith("-ea")
                .allMatch(flag -> flag.startsWith("-"));
    }
}
