package io.hadron.server.tls;

import io.hadron.proto.tls.AcceptedHandshake;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Stands in for an accepted connection's TLS handler until a worker has finished the handshake. The
 * handlers behind it must limit the time, and write nothing meanwhile.
 */
public final class WorkerHandshake extends ByteToMessageDecoder
        implements AcceptedHandshake.Connection {
    private final Channel channel;
    private final SslHandler tls;
    private final AcceptedHandshake handshake;

    public WorkerHandshake(Channel channel, SslHandler tls, Executor worker) {
        this.channel = channel;
        this.tls = tls;
        this.handshake = new AcceptedHandshake(tls.engine(), worker, channel.eventLoop(), this);
        tls.setHandshakeTimeoutMillis(0);
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        handshake.advance();
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        handshake.cancel();
    }

    @Override
    public ByteBuffer received() {
        return internalBuffer().nioBuffer();
    }

    @Override
    public void skip(int bytes) {
        internalBuffer().skipBytes(bytes);
    }

    @Override
    public void send(byte[] bytes) {
        var _ = channel.pipeline().context(this).writeAndFlush(Unpooled.wrappedBuffer(bytes));
    }

    @Override
    public void finished() {
        // The handler itself reports the success only with the first data.
        channel.pipeline()
                .replace(this, null, tls)
                .fireUserEventTriggered(SslHandshakeCompletionEvent.SUCCESS);
    }

    @Override
    public void failed(Throwable cause) {
        if (channel.isRegistered()) {
            channel.pipeline().fireExceptionCaught(new DecoderException(cause));
        }
    }

    @Override
    public void release() {
        ReferenceCountUtil.release(tls.engine());
    }
}
