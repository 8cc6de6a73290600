package io.hadron.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.peer.NodeAnswer;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class NodeCallsTest {
    private static final NodeId ASKED = new NodeId(2);

    private final NodeCalls asking = new NodeCalls();
    private final NodeCalls asked = new NodeCalls();

    /** The answer arrives from the sender, and then the connection to the asked node breaks. */
    private ByteString call(NodeId sender) throws IOException {
        return asking.call(
                ASKED,
                "ACCESS_SYNC",
                ByteString.EMPTY,
                out -> {
                    asked.called(
                            new NodeId(1),
                            out.getCall(),
                            back -> asking.answered(sender, back.getAnswer()));
                    asking.down(ASKED);
                });
    }

    private void answerWith(int bytes) {
        ByteString response = ByteString.copyFrom(new byte[bytes]);
        asked.receiver =
                (_, _, reply) -> reply.accept(NodeAnswer.newBuilder().setResponse(response));
    }

    @Test
    void anEmptyResponseConfirms() throws IOException {
        answerWith(0);
        assertThat(call(ASKED)).isEmpty();
    }

    @Test
    void anotherNodeCannotConfirm() {
        answerWith(0);
        assertThatThrownBy(() -> call(new NodeId(3))).hasMessage("the connection was closed");
    }

    @Test
    void aStartingNodeConfirmsNothing() {
        assertThatThrownBy(() -> call(ASKED)).hasMessage("it is starting");
    }

    @Test
    void anAnswerBeyondAFrameFailsOnlyItsCall() {
        answerWith(1 << 20);
        assertThatThrownBy(() -> call(ASKED)).hasMessage("the answer is too large");
    }
}
