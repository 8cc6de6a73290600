package io.hadron.server.peer;

import static io.hadron.server.peer.PeerNetworkTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.replication.PeerMessage;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.network.SendRound;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Held messages and direct writes between two nodes. */
class PeerOutboxTest {
    private static final PeerMessage MESSAGE = new PeerMessage.EntriesAck(1, 1, 1);

    private final List<Watched> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(Watched::close);
    }

    private Watched node(String mode, String timing) throws IOException {
        String yaml =
                "{security: {mode: %s}, cluster: {secret: %s}, peer: {port: 0, %s}}"
                        .formatted(mode, "a".repeat(32), timing);
        nodes.add(new Watched(nodes.size() + 1, ConfigLoader.parse("test", yaml)));
        return nodes.getLast();
    }

    private static void connect(Watched one, Watched two) {
        two.begin(1, one.place(1));
        one.begin(1, two.place(1));
        await("a connection", () -> one.network.isUp(two.node()) && two.network.isUp(one.node()));
    }

    private static void sendInRound(Watched from, Watched to, long group) {
        try (var _ = SendRound.open()) {
            from.network.send(to.node(), group, MESSAGE, List.of());
            from.network.flush();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "required"})
    void heldMessagesLeaveInOrderWithTheNextOneAtAReleaseAndAtTheStop(String mode)
            throws IOException {
        Watched one = node(mode, "heartbeat: 1m, timeout: 10m");
        Watched two = node(mode, "heartbeat: 1m, timeout: 10m");
        connect(one, two);
        sendInRound(two, one, 9);
        await("the dialed node's message", () -> one.heard.size() == 1);

        one.network.hold(two.node(), 1, MESSAGE, List.of());
        sendInRound(one, two, 2);
        await("both messages", () -> two.heard.size() == 2);
        one.network.hold(two.node(), 3, MESSAGE, List.of());
        one.network.release(two.node());
        await("the released message", () -> two.heard.size() == 3);
        one.network.hold(two.node(), 4, MESSAGE, List.of());
        one.close();
        await("the last message", () -> two.heard.size() == 4);

        assertThat(two.heard).map(Watched.Heard::group).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void aFlushLeavesHeldMessagesQueued() {
        var channel = new EmbeddedChannel();
        PeerOutbox outbox = new PeerOutbox(channel, 1 << 20, () -> {});
        outbox.hold(1, MESSAGE, List.of());
        outbox.flush();
        channel.runPendingTasks();
        assertThat(channel.outboundMessages()).isEmpty();
        outbox.release();
        channel.runPendingTasks();
        assertThat(channel.finishAndReleaseAll()).isTrue();
    }

    @Test
    void aNodeWhoseEventLoopHangsIsLostAlthoughItsShardsSend() throws IOException {
        Watched one = node("open", "heartbeat: 50ms, timeout: 1m");
        Watched two = node("open", "heartbeat: 50ms, timeout: 1s");
        connect(one, two);
        var goOn = new CompletableFuture<Void>();
        one.network.loop().execute(goOn::join);
        try {
            await(
                    "the verdict",
                    () -> {
                        sendInRound(one, two, 1);
                        return two.events.contains("lost 1");
                    });
        } finally {
            goOn.complete(null);
        }
    }
}
