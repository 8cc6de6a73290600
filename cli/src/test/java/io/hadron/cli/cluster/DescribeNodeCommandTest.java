package io.hadron.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.operations.Json;
import org.junit.jupiter.api.Test;

/** The text output of {@code node describe}. */
class DescribeNodeCommandTest {
    @Test
    void groupsAreNamedAndTheRestIsCounted() {
        ObjectNode node = Json.object().put("id", "2").put("leaders", 4_000).put("onlyCopies", 1);
        ObjectNode groups = node.putObject("groups");
        groups.putArray("leaders").add("SPC a/b/0").add("SCC a/b/0");
        groups.putArray("onlyCopies").add("SPC a/b/0");
        groups.putArray("learners");
        assertThat(DescribeNodeCommand.text(node))
                .isEqualTo(
                        """
                        id: 2
                        leaders: 4000
                        onlyCopies: 1

                        only copies:
                          SPC a/b/0

                        leader of:
                          SPC a/b/0
                          SCC a/b/0
                          and 3998 more: --all lists them
                        """);
    }
}
