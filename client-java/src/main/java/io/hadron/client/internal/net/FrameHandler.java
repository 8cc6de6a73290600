package io.hadron.client.internal.net;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameCodec;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.wire.Hello;
import io.hadron.proto.wire.Welcome;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last handler of Netty's pipeline: performs the handshake, then passes frames to the {@link
 * Connection}.
 */
final class FrameHandler extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(FrameHandler.class);

    private final String peer;
    private final Hello hello;
    private final Client client;
    private final long handshakeMs;
    private final CompletableFuture<Connection> result;
    private final FrameReader reader;
    private @Nullable ChannelHandlerContext context;
    private @Nullable Connection connection;
    private @Nullable Future<?> handshakeTimer;

    /** The parts that all connections of a client share. */
    record Client(
            int maxFrameBytes, boolean skipsLarger, KnownCluster cluster, Slowdowns slowdowns) {}

    FrameHandler(
            String peer,
            Hello hello,
            long handshakeMs,
            Client client,
            CompletableFuture<Connection> result) {
        this.peer = peer;
        this.hello = hello;
        this.handshakeMs = handshakeMs;
        this.client = client;
        this.result = result;
        this.reader = new FrameReader(Handshake.MAX_ANSWER_BYTES, this::frame);
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        context = ctx;
        int size = FrameCodec.headBytes(hello);
        ByteBuf frame = ctx.alloc().directBuffer(size);
        FrameCodec.write(frame.nioBuffer(0, size), FrameKind.HELLO, null, 0, hello, 0);
        ctx.writeAndFlush(frame.writerIndex(size), ctx.voidPromise());
        handshakeTimer =
                ctx.executor()
                        .schedule(() -> handshakeOver(ctx), handshakeMs, TimeUnit.MILLISECONDS);
    }

    private void handshakeOver(ChannelHandlerContext ctx) {
        if (connection == null) {
            fail(
                    ctx,
                    Failures.of(
                            ErrorCode.UNAVAILABLE,
                            peer + " accepted the connection but did not answer the greeting"));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (connection != null) {
                connection.heard();
            }
            reader.read(bytes);
        } catch (FrameException e) {
            fail(
                    ctx,
                    connection == null
                            ? Handshake.notHadron(peer, e)
                            : Failures.of(
                                    ErrorCode.CONNECTION_LOST,
                                    peer + " broke the protocol: " + e.getMessage()));
        } catch (HadronException e) {
            fail(ctx, e);
        } finally {
            bytes.release();
        }
    }

    private void frame(byte[] bytes) throws FrameException {
        Frame frame = Frame.of(bytes);
        Connection open = connection;
        if (open == null) {
            welcomed(Handshake.answer(frame, peer));
        } else if (open.isOpen()) {
            open.received(frame);
        }
    }

    private void welcomed(Welcome welcome) {
        ChannelHandlerContext ctx = context;
        if (ctx == null || result.isDone()) {
            return;
        }
        client.cluster().check(welcome, peer);
        Connection open = new Connection(ctx.channel(), welcome, peer, client.slowdowns());
        connection = open;
        reader.limit(client.maxFrameBytes());
        if (client.skipsLarger()) {
            reader.skipLarger((correlation, bytes) -> open.skipped(correlation, tooLarge(bytes)));
            reader.screenPushes(open::admits);
        } else {
            reader.screenPushes(open::admitsLarge);
        }
        result.complete(open);
    }

    private static HadronException tooLarge(int bytes) {
        return HadronException.of(
                Fault.of(
                                ErrorCode.RECORD_TOO_LARGE,
                                "a batch of " + bytes + " bytes is too large for a gateway")
                        .withAdvice("Read it with the command line or the Java client."));
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (handshakeTimer != null) {
            handshakeTimer.cancel(false);
        }
        fail(
                ctx,
                Failures.of(
                        ErrorCode.CONNECTION_LOST, "the connection to " + peer + " was closed"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (!(cause instanceof java.io.IOException)) {
            LOG.error("unexpected error on the connection to {}", peer, cause);
        }
        fail(
                ctx,
                HadronException.of(
                        io.hadron.client.Fault.of(
                                ErrorCode.CONNECTION_LOST,
                                "the connection to " + peer + " broke: " + cause.getMessage()),
                        cause));
    }

    private void fail(ChannelHandlerContext ctx, HadronException error) {
        Connection open = connection;
        if (open != null) {
            open.close(error);
        } else {
            result.completeExceptionally(error);
        }
        ctx.close();
    }
}
