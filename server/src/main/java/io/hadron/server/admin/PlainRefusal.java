package io.hadron.server.admin;

import io.hadron.server.tls.Protection;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.util.Set;

/**
 * Answers plain requests on a port that requires TLS. Probes pass, since they often cannot use TLS
 * and carry no secret.
 */
final class PlainRefusal extends ChannelInboundHandlerAdapter {
    private static final Set<String> PROBES = Set.of("/health", "/ready");
    private static final String TEXT =
            "this page requires TLS: use https://. Only /health and /ready answer plain requests\n";

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        FullHttpRequest request = (FullHttpRequest) message;
        if (Protection.of(ctx.channel()) != Protection.PLAIN
                || PROBES.contains(request.uri().split("\\?", 2)[0])) {
            ctx.fireChannelRead(request);
            return;
        }
        request.release();
        FullHttpResponse response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        HttpResponseStatus.FORBIDDEN,
                        ByteBufUtil.writeAscii(ctx.alloc(), TEXT));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.TEXT_PLAIN)
                .set(HttpHeaderNames.CONTENT_LENGTH, TEXT.length())
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        ctx.writeAndFlush(response);
        ctx.close();
    }
}
