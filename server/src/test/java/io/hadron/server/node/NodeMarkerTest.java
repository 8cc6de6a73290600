package io.hadron.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.server.fixture.InProcessNode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeMarkerTest {
    @TempDir Path machine;

    @Test
    void aMissingMountIsRefusedUntilTheOperatorDeletesTheMarker() throws Exception {
        Path data = machine.resolve("data");
        Path marker = machine.resolve("hadron-node/id");
        try (var node = new InProcessNode(data)) {
            node.restart("node.marker=" + marker);
            node.stop();
            Path volume = Files.move(data, machine.resolve("volume"));
            Files.createDirectory(data);

            assertThatThrownBy(() -> InProcessNode.startFrom(node.config()))
                    .hasMessageContaining("there is no Hadron data")
                    .isInstanceOfSatisfying(
                            NodeStartException.class,
                            refusal -> assertThat(refusal.advice()).contains("delete " + marker));
            assertThat(data).isEmptyDirectory();

            Files.delete(marker);
            node.restart();
            assertThatThrownBy(() -> node.restart("node.data=" + volume))
                    .hasStackTraceContaining("holds another node");
            Files.writeString(marker, "\0\0\0\0");
            assertThatThrownBy(() -> node.restart("node.data=" + machine.resolve("empty")))
                    .hasStackTraceContaining("holds no node's id");
            assertThatThrownBy(() ->
                            node.restart(
                                    "node.data=" + volume, "node.marker=" + volume.resolve("id")))
                    .hasStackTraceContaining("must lie outside node.data");
        }
    }
}
