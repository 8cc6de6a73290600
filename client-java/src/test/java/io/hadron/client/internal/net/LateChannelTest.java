package io.hadron.client.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.hadron.client.HadronException;
import io.hadron.proto.frame.FrameCodec;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.FrameHead;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.ReadOpenRequest;
import io.hadron.proto.wire.ReadOpened;
import io.hadron.proto.wire.ReadPush;
import io.hadron.proto.wire.Welcome;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A suspended node resumes and opens channels that the client requested long ago. */
class LateChannelTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Connection connection =
            new Connection(
                    channel,
                    Welcome.getDefaultInstance(),
                    "n1",
                    new Slowdowns(List.of(), text -> {}));
    private final List<String> heard = new ArrayList<>();

    private final ReplyHandler reply =
            new ReplyHandler() {
                @Override
                public void replied(Frame frame) {
                    heard.add("opened");
                }

                @Override
                public void failed(HadronException error) {
                    heard.add("failed");
                }
            };

    private final ChannelHandler handler =
            new ChannelHandler() {
                @Override
                public void pushed(Frame frame) {
                    heard.add("pushed");
                }

                @Override
                public void ended(HadronException why) {
                    heard.add("ended");
                }
            };

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private long open() {
        ReadOpenRequest request = ReadOpenRequest.getDefaultInstance();
        long id = connection.open(Method.READ_OPEN, request, TIMEOUT, reply, handler);
        assertThat(sent()).containsExactly(FrameKind.REQUEST + " " + id);
        return id;
    }

    private void receive(FrameKind kind, @Nullable Method method, long id, MessageLite header)
            throws Exception {
        ByteBuffer bytes = ByteBuffer.allocate(FrameCodec.headBytes(header));
        FrameCodec.write(bytes, kind, method, id, header, 0);
        connection.received(Frame.of(bytes.array()));
    }

    private List<String> sent() {
        channel.runPendingTasks();
        List<String> frames = new ArrayList<>();
        ByteBuf frame;
        while ((frame = channel.readOutbound()) != null) {
            FrameHead head = headOf(frame);
            frames.add(head.kind() + " " + head.correlation());
            frame.release();
        }
        return frames;
    }

    private static FrameHead headOf(ByteBuf frame) {
        try {
            return FrameCodec.read(frame.nioBuffer(), 0);
        } catch (FrameException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void nothingComesThroughAChannelThatWasGivenUpAndItIsClosed() throws Exception {
        long id = open();
        connection.expire(System.nanoTime() + TIMEOUT.toNanos() + 1);
        assertThat(heard).containsExactly("failed");
        receive(FrameKind.RESPONSE, Method.READ_OPEN, id, ReadOpened.getDefaultInstance());
        receive(FrameKind.PUSH, null, id, ReadPush.getDefaultInstance());
        assertThat(heard).containsExactly("failed");
        assertThat(sent()).containsExactly(FrameKind.CLOSE + " " + id);
    }

    @Test
    void oneThatWasOpenedInTimeStays() throws Exception {
        long id = open();
        receive(FrameKind.RESPONSE, Method.READ_OPEN, id, ReadOpened.getDefaultInstance());
        connection.expire(System.nanoTime() + TIMEOUT.toNanos() + 1);
        receive(FrameKind.PUSH, null, id, ReadPush.getDefaultInstance());
        assertThat(heard).containsExactly("opened", "pushed");
        assertThat(sent()).isEmpty();
    }
}
