package io.hadron.client.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronException.Outcome;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.Welcome;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The default heartbeat of five seconds, on a clock that the test moves. */
class HeartbeatTest {
    private static final int REST_MS = 12_500;

    private final EmbeddedChannel channel = new EmbeddedChannel();

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    @Test
    void aRestingConnectionSendsNothing() {
        Connection connection = connect(REST_MS);
        for (int beat = 0; beat < 10; beat++) {
            pass(REST_MS);
            connection.heard();
        }
        assertThat(connection.isOpen()).isTrue();
        assertThat(channel.outboundMessages()).isEmpty();
    }

    @Test
    void anOlderNodeGetsHeartbeats() {
        connect(0);
        pass(11_000);
        assertThat(channel.outboundMessages()).hasSize(4);
    }

    @Test
    void aFrozenNodeIsNoticedAtRestSoTheNextCallIsDefinite() {
        Connection connection = connect(REST_MS);
        pass(17_500);
        assertThat(call(connection)).isCompletedWithValue(Outcome.DEFINITE);
    }

    @Test
    void aCallJustBeforeABeatOutlastsAStallOfTheNode() {
        Connection connection = connect(REST_MS);
        pass(12_000);
        CompletableFuture<Outcome> call = call(connection);
        channel.runPendingTasks();
        assertThat(channel.outboundMessages()).as("sent at once").hasSize(1);
        pass(12_000);
        assertThat(call).isNotDone();
        assertThat(channel.outboundMessages()).as("heartbeats").hasSizeGreaterThan(1);
        pass(3_000);
        assertThat(call).isCompletedWithValue(Outcome.UNKNOWN);
    }

    private Connection connect(int restMs) {
        channel.freezeTime();
        Welcome welcome = Welcome.newBuilder().setHeartbeatMs(5_000).setRestMs(restMs).build();
        return new Connection(channel, welcome, "n1", new Slowdowns(List.of(), text -> {}));
    }

    private static CompletableFuture<Outcome> call(Connection connection) {
        return Calls.send(
                        connection,
                        Method.METADATA,
                        MetadataRequest.getDefaultInstance(),
                        MetadataResponse.parser(),
                        Duration.ofHours(1))
                .handle((answer, error) -> Calls.errorOf(error).outcome());
    }

    private void pass(int ms) {
        for (int passed = 0; passed < ms; passed += 100) {
            channel.advanceTimeBy(100, TimeUnit.MILLISECONDS);
            channel.runPendingTasks();
        }
    }
}
