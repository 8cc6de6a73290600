package io.hadron.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.proto.AccessTokens;
import io.hadron.server.auth.SecuredNode;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class AdminTokenCommandTest {
    private final ByteArrayOutputStream messages = new ByteArrayOutputStream();
    @TempDir Path data;

    private Path run() throws Exception {
        return AdminTokenCommand.run(data, new PrintStream(messages, true, StandardCharsets.UTF_8));
    }

    @Test
    void refusesADirectoryWithoutANode() {
        assertThatThrownBy(this::run).hasMessageContaining("no Hadron data");
        assertThat(data).isEmptyDirectory();
    }

    @Test
    @Tag("slow")
    void endsALockoutOfARunningAndOfAStoppedNode() throws Exception {
        String second;
        try (SecuredNode node = SecuredNode.start(data)) {
            String first = node.adminToken();
            second = Files.readString(run()).strip();
            assertThat(node.page("/", second)).startsWith("200");
            assertThat(node.page("/", first)).startsWith("401");
        }
        run();
        assertThat(messages.toString(StandardCharsets.UTF_8))
                .contains("is registered", "next start")
                .doesNotContain(AccessTokens.PREFIX);
        try (SecuredNode node = SecuredNode.start(data)) {
            assertThat(node.page("/", node.adminToken())).startsWith("200");
            assertThat(node.page("/", second)).startsWith("401");
        }
    }
}
