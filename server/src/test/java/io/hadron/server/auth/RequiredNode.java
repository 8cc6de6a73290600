package io.hadron.server.auth;

import static io.hadron.server.auth.Line.assertFailure;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Hello;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One node in the mode {@code required} for all tests of a class. */
@Timeout(300)
abstract class RequiredNode {
    static final String PASSWORD = "correct horse battery";
    static SecuredNode node;

    private final List<Line> lines = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        // A line answers no PING.
        node =
                SecuredNode.start(
                        directory.resolve("node"), Map.of("HADRON_NETWORK_HEARTBEAT", "60s"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void hangUp() throws IOException {
        for (Line line : lines) {
            line.close();
        }
    }

    final Line line(String token) throws Exception {
        return line(Line.hello(token));
    }

    final Line line(Hello.Builder hello) throws Exception {
        Line line = new Line(node, hello);
        lines.add(line);
        return line;
    }

    final Line admin() throws Exception {
        return line(node.adminToken());
    }

    final Failure assertRefused(String token, String text) throws Exception {
        Line line = line(token);
        Failure failure = assertFailure(line.greeting, ErrorCode.UNAUTHORIZED, text);
        assertThat(line.wire.ended()).isTrue();
        return failure;
    }

    static String expiring(String name, Duration lifetime) {
        return node.admin()
                .admin()
                .access()
                .createToken(name, List.of("viewer"), lifetime)
                .secret();
    }
}
