package io.hadron.raft.transport;

import io.hadron.core.model.SecurityMode;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelDuplexHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelPromise;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import org.jspecify.annotations.Nullable;

/**
 * Adds TLS to an accepted connection whose first byte begins a handshake. gRPC greets at once, so
 * its writes are held until then. Removes itself when the connection is admitted.
 */
final class FirstByte extends ChannelDuplexHandler {
    private static final int TLS_HANDSHAKE = 0x16;
    private static final long HANDSHAKE_SECONDS = 10;

    private record Write(Object message, ChannelPromise promise) {}

    private final SilentConnections port;
    private final @Nullable RatisTls tls;
    private final Queue<Write> writes = new ArrayDeque<>();

    /** Bytes that wait for the TLS context. Reading is paused meanwhile. */
    private final Queue<ByteBuf> early = new ArrayDeque<>();

    private @Nullable Future<?> timer;

    FirstByte(SilentConnections port, @Nullable RatisTls tls) {
        this.port = port;
        this.tls = tls;
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        writes.add(new Write(message, promise));
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (!early.isEmpty()) {
            early.add(bytes);
        } else if (tls != null && bytes.getByte(bytes.readerIndex()) == TLS_HANDSHAKE) {
            early.add(bytes);
            port.beganHandshake(ctx.channel());
            ctx.channel().config().setAutoRead(false);
            var _ =
                    tls.server()
                            .whenCompleteAsync(
                                    (context, failure) -> {
                                        if (failure != null) {
                                            port.refuse(
                                                    ctx.channel(),
                                                    "TLS cannot be set up: " + failure);
                                        } else if (ctx.channel().isActive()) {
                                            addTls(ctx, context);
                                        }
                                    },
                                    ctx.executor());
        } else if (tls != null && tls.mode() == SecurityMode.REQUIRED) {
            bytes.release();
            port.refuse(
                    ctx.channel(),
                    "it does not use TLS, and security.mode is required here. If it is a node,"
                            + " set its security.mode to mixed or required");
        } else {
            ctx.pipeline().remove(this);
            ctx.fireChannelRead(bytes);
        }
    }

    /** Not passed on: gRPC would ask for more bytes while reading is paused. */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {}

    private void addTls(ChannelHandlerContext ctx, SslContext context) {
        ctx.pipeline()
                .addFirst(
                        new WorkerHandshake(
                                ctx.channel(),
                                context.newHandler(ctx.alloc()),
                                RatisTls.HANDSHAKES));
        Runnable giveUp = () -> port.refuse(ctx.channel(), "its TLS handshake took too long");
        timer = ctx.executor().schedule(giveUp, HANDSHAKE_SECONDS, TimeUnit.SECONDS);
        List<ByteBuf> received = List.copyOf(early);
        early.clear();
        received.forEach(ctx.pipeline()::fireChannelRead);
        ctx.pipeline().fireChannelReadComplete();
        ctx.channel().config().setAutoRead(true);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            ctx.pipeline().remove(this);
        } else {
            ctx.fireUserEventTriggered(event);
        }
    }

    /** Also called when the connection is closed: then the writes fail. */
    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        if (timer != null) {
            timer.cancel(false);
        }
        port.forget(ctx.channel());
        early.forEach(ByteBuf::release);
        early.clear();
        while (!writes.isEmpty()) {
            Write next = writes.remove();
            var _ = ctx.write(next.message(), next.promise());
        }
        ctx.flush();
    }

    /** Not passed on: gRPC would wait for its goodbye to be written. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause.getCause() instanceof SSLException) {
            port.refuse(
                    ctx.channel(),
                    "its TLS handshake has failed. If it is a node, compare cluster.secret"
                            + " and cluster.otherSecret on both nodes");
        } else {
            var _ = ctx.close();
        }
    }
}
