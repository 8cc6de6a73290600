package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.session.RecordingFeed;
import org.junit.jupiter.api.Test;

class ChannelsTest {
    private final Channels channels = new Channels();

    @Test
    void theLateEndOfAChannelDoesNotHideItsSuccessorFromTheCheck() throws RequestFailure {
        ClientChannel<?, ?> closed = open(new RecordingFeed<>());
        channels.remove(closed.id());
        RecordingFeed<?, ?> successor = new RecordingFeed<>();
        open(successor);

        closed.end(Failure.getDefaultInstance());
        Api api = Shop.api();
        api.enforce((_, _, _) -> false);
        channels.checkAgain(new Checkpoint(api, successor.caller(), channels));

        assertThat(successor.ended).isDone();
    }

    @Test
    void aRequestOnARevokedConnectionMayBeSentAgain() {
        Api api = Shop.api();
        api.enforce((_, _, _) -> false);
        ApiConnection connection = api.connect(RecordingFeed.CALLER);
        connection.close();

        assertThat(connection.checkpoint.refusal("TEST", Needs.EVERY_CALLER))
                .extracting(Failure::getCode, Failure::getOutcome)
                .containsExactly(ErrorCode.CONNECTION_LOST.number(), Outcome.DEFINITE);
    }

    private ClientChannel<?, ?> open(RecordingFeed<?, ?> feed) throws RequestFailure {
        ClientChannel<?, ?> channel =
                new ClientChannel<>(channels, 1, "TEST", Needs.EVERY_CALLER, feed);
        channel.attach(
                new Channels.Source() {
                    @Override
                    public void grant(Credit credit) {}

                    @Override
                    public void close(boolean lost, Runnable then) {
                        then.run();
                    }
                });
        return channel;
    }
}
