package io.hadron.server.peer;

import io.hadron.core.model.SecurityMode;
import io.hadron.server.nodekey.KeyMismatchException;
import io.hadron.server.nodekey.NodeKey;
import io.hadron.server.nodekey.NodeTls;
import io.hadron.server.tls.PacedWrites;
import io.hadron.server.tls.WorkerHandshake;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Adds TLS with the node key to connections between nodes. Event loop. */
final class PeerTls {

    /** No plain connection begins with this byte: its first frame is short. */
    private static final int TLS_HANDSHAKE = 0x16;

    /** Not shared with clients, whose handshakes must not delay a node that reconnects. */
    private static final Executor HANDSHAKES =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().name("hadron-peer-handshake").daemon().factory());

    private final NodeKey key;
    private final SecurityMode mode;
    private final @Nullable NodeTls dialing;

    /** Waits for the key if this node dials with it. */
    PeerTls(NodeKey key, SecurityMode mode) {
        this.key = key;
        this.mode = mode;
        this.dialing = mode.dialsTls() ? key.await() : null;
    }

    void prepare(Channel channel, boolean dialed) {
        if (!dialed) {
            channel.pipeline().addFirst(new FirstByte());
        } else if (dialing != null) {
            channel.pipeline()
                    .addFirst(handler(channel, dialing.client()), new PacedWrites(channel));
        }
    }

    /** Returns true if the connection is plain although this node requires TLS. */
    boolean refuses(Channel channel) {
        return mode == SecurityMode.REQUIRED && channel.pipeline().get(SslHandler.class) == null;
    }

    /**
     * Describes a failure of TLS without quoting received bytes. Returns null for other failures.
     */
    static @Nullable String describe(Throwable failure) {
        if (!(failure instanceof SSLHandshakeException)
                && !(failure instanceof DecoderException
                        && failure.getCause() instanceof SSLException)) {
            return null;
        }
        KeyMismatchException mismatch = KeyMismatchException.in(failure);
        return mismatch == null
                ? "the received bytes are not valid TLS 1.3"
                : mismatch.getMessage();
    }

    private static SslHandler handler(Channel channel, SslContext context) {
        SslHandler handler = context.newHandler(channel.alloc(), HANDSHAKES);
        handler.setHandshakeTimeoutMillis(0); // PeerConnection limits the whole handshake
        // The default would delay the report of a node that has stopped reading by three seconds.
        handler.setCloseNotifyFlushTimeoutMillis(1);
        return handler;
    }

    /** Chooses between TLS and plain for an accepted connection, then removes itself. */
    private final class FirstByte extends ChannelInboundHandlerAdapter {

        /** Bytes that wait for the key. Reading is paused meanwhile. */
        private final List<ByteBuf> early = new ArrayList<>();

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (!early.isEmpty()) {
                early.add(bytes);
            } else if (bytes.getByte(bytes.readerIndex()) == TLS_HANDSHAKE) {
                early.add(bytes);
                ctx.channel().config().setAutoRead(false);
                var _ =
                        key.load()
                                .whenCompleteAsync(
                                        (tls, failure) -> {
                                            if (failure != null) {
                                                ctx.fireExceptionCaught(failure);
                                            } else if (ctx.channel().isActive()) {
                                                begin(ctx.channel(), tls);
                                            }
                                        },
                                        ctx.executor());
            } else {
                ctx.pipeline().remove(this);
                ctx.fireChannelRead(bytes);
            }
        }

        private void begin(Channel channel, NodeTls tls) {
            SslHandler handler = handler(channel, tls.server());
            channel.pipeline()
                    .addFirst(
                            new WorkerHandshake(channel, handler, HANDSHAKES),
                            new PacedWrites(channel));
            List<ByteBuf> received = List.copyOf(early);
            early.clear();
            channel.pipeline().remove(this);
            received.forEach(channel.pipeline()::fireChannelRead);
            channel.pipeline().fireChannelReadComplete();
            channel.config().setAutoRead(true);
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext ctx) {
            early.forEach(ByteBuf::release);
            early.clear();
        }
    }
}
