package io.hadron.client.internal.net;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.NodeAddress;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.tls.TlsVersions;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.Future;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Adds TLS to a new connection. The {@link FrameHandler} learns of the connection only after the
 * node's certificate was accepted, so no token leaves earlier. On the event loop.
 */
final class TlsOpening extends ChannelInboundHandlerAdapter {
    private static final long CLOSE_MS = 500;

    private final TlsSource tls;
    private final NodeAddress peer;
    private final Duration timeout;
    private final FrameHandler frames;
    private final Consumer<HadronException> onFailure;
    private @Nullable Future<?> timer;
    private boolean answered;
    private boolean failed;

    TlsOpening(
            TlsSource tls,
            NodeAddress peer,
            Duration timeout,
            FrameHandler frames,
            Consumer<HadronException> onFailure) {
        this.tls = tls;
        this.peer = peer;
        this.timeout = timeout;
        this.frames = frames;
        this.onFailure = onFailure;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        ctx.pipeline().addFirst(new FirstAnswer());
        timer =
                ctx.executor()
                        .schedule(
                                () ->
                                        fail(
                                                ctx,
                                                HadronException.of(
                                                        Fault.of(
                                                                        ErrorCode.UNAVAILABLE,
                                                                        peer
                                                                                + " accepted the connection but did not finish the TLS handshake")
                                                                .withAdvice(
                                                                        "Check the port, and see the node's log."),
                                                        FailureCause.TLS,
                                                        null)),
                                timeout.toMillis(),
                                TimeUnit.MILLISECONDS);
        CompletableFuture.supplyAsync(tls::current, tls.worker())
                .thenAcceptAsync(context -> begin(ctx, context), ctx.executor())
                .whenCompleteAsync(
                        (done, error) -> {
                            if (error != null) {
                                exceptionCaught(ctx, error);
                            }
                        },
                        ctx.executor());
    }

    private void begin(ChannelHandlerContext ctx, SslContext context) {
        if (!failed) {
            SslHandler handler = tls.newHandler(context, ctx.alloc(), peer);
            handler.setHandshakeTimeoutMillis(0);
            handler.setCloseNotifyFlushTimeoutMillis(CLOSE_MS);
            ctx.pipeline().addBefore(ctx.name(), null, handler);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (!handshake.isSuccess()) {
                exceptionCaught(ctx, handshake.cause());
            } else if (stopTimer()) {
                ctx.pipeline().addLast(new PacedWrites(ctx.channel()), frames);
                ctx.fireChannelActive();
            }
        } else if (event instanceof SslCloseCompletionEvent end && end.isSuccess()) {
            ctx.executor().execute(ctx::close);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        // In TLS 1.3 a refusal of the client's certificate follows the handshake. Data rules it
        // out.
        answered = timer == null && !failed;
        ctx.fireChannelRead(message);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable failure) {
        Throwable cause =
                failure instanceof DecoderException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        if (answered) {
            ctx.fireExceptionCaught(cause);
        } else {
            fail(ctx, TlsFailures.of(peer, cause, tls.chain()));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (timer != null) {
            exceptionCaught(ctx, new ClosedChannelException());
        }
        ctx.fireChannelInactive();
    }

    private boolean stopTimer() {
        Future<?> running = timer;
        timer = null;
        return running != null && running.cancel(false);
    }

    private void fail(ChannelHandlerContext ctx, HadronException error) {
        if (!failed) {
            failed = true;
            stopTimer();
            onFailure.accept(error);
            // Later, so that the engine can still send its alert.
            ctx.executor().execute(ctx::close);
        }
    }

    /** Recognizes an answer that is not TLS. */
    private final class FirstAnswer extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            byte first = bytes.getByte(bytes.readerIndex());
            if (first == TlsVersions.HANDSHAKE_RECORD || first == TlsVersions.ALERT_RECORD) {
                ctx.fireChannelRead(bytes).pipeline().remove(this);
                return;
            }
            try {
                fail(ctx, TlsFailures.plainAnswer(peer, bytes));
            } finally {
                bytes.release();
            }
        }
    }
}
