package io.hadron.harness.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** Plants a client that falls back to a plain connection. */
class DowngradesTest {
    @Test
    void aPlainSecondAttemptIsSeen() throws Exception {
        assertThat(
                        Downgrades.firstBytes(port -> {
                            send(port, 0x16);
                            send(port, 0);
                        }))
                .containsExactly(0x16, 0);
    }

    private static void send(int port, int first) {
        try (Socket socket = Ports.plain(port)) {
            socket.getOutputStream().write(first);
            assertThat(socket.getInputStream().read()).isNegative();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
