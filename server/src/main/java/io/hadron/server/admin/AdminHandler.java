package io.hadron.server.admin;

import io.hadron.server.admin.AdminPages.Page;
import io.hadron.server.config.HostPort;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.timeout.ReadTimeoutException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers GET and HEAD requests of one connection. On the admin port's event loop. */
final class AdminHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(AdminHandler.class);
    private static final String BEARER = "Bearer ";
    private static final int MAX_WAITING = 16;

    private record Asked(
            String path, boolean keepAlive, CompletableFuture<Optional<Page>> refusal) {}

    /** Answers leave in the order of the requests, though the check of a token may take time. */
    private final ArrayDeque<Asked> waiting = new ArrayDeque<>();

    private final AdminPages pages;
    private final Runnable onRequest;

    AdminHandler(AdminPages pages, Runnable onRequest) {
        this.pages = pages;
        this.onRequest = onRequest;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        if (!context.channel().isWritable() || waiting.size() >= MAX_WAITING) {
            // The client asks without reading, and its answers would fill the memory.
            context.close();
            return;
        }
        onRequest.run();
        int query = request.uri().indexOf('?');
        String path = query < 0 ? request.uri() : request.uri().substring(0, query);
        boolean keep = request.decoderResult().isSuccess() && HttpUtil.isKeepAlive(request);
        Asked asked = new Asked(path, keep, refusal(context, request, path));
        waiting.add(asked);
        if (asked.refusal.isDone()) {
            sendDecided(context);
        } else {
            var _ =
                    asked.refusal.whenCompleteAsync(
                            (_, _) -> sendDecided(context), context.executor());
        }
    }

    private void sendDecided(ChannelHandlerContext context) {
        while (!waiting.isEmpty() && waiting.getFirst().refusal.isDone()) {
            Asked asked = waiting.removeFirst();
            send(context, answer(asked), asked.keepAlive);
        }
    }

    private static void send(ChannelHandlerContext context, Page page, boolean keep) {
        ByteBuf body = ByteBufUtil.writeUtf8(context.alloc(), page.body());
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, page.status(), body);
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, page.type())
                .set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes())
                .set("X-Content-Type-Options", "nosniff")
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store");
        if (page.status().equals(HttpResponseStatus.METHOD_NOT_ALLOWED)) {
            response.headers().set(HttpHeaderNames.ALLOW, "GET, HEAD");
        }
        if (page.status().equals(HttpResponseStatus.UNAUTHORIZED)) {
            response.headers().set(HttpHeaderNames.WWW_AUTHENTICATE, "Bearer realm=\"hadron\"");
        }
        response.headers()
                .set(
                        HttpHeaderNames.CONNECTION,
                        keep ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE);
        ChannelFuture sent = context.writeAndFlush(response);
        if (!keep) {
            sent.addListener(ChannelFutureListener.CLOSE);
        }
    }

    private CompletableFuture<Optional<Page>> refusal(
            ChannelHandlerContext context, FullHttpRequest request, String path) {
        if (request.decoderResult().isFailure()) {
            return CompletableFuture.completedFuture(Optional.of(badRequest()));
        }
        // The codec omits the body of a response to HEAD.
        if (!request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
            return CompletableFuture.completedFuture(
                    Optional.of(
                            Page.text(
                                    HttpResponseStatus.METHOD_NOT_ALLOWED,
                                    "only GET and HEAD are served\n")));
        }
        String header = request.headers().get(HttpHeaderNames.AUTHORIZATION, "");
        String token =
                header.regionMatches(true, 0, BEARER, 0, BEARER.length())
                        ? header.substring(BEARER.length()).strip()
                        : "";
        InetSocketAddress client = (InetSocketAddress) context.channel().remoteAddress();
        return pages.refusal(
                path, token, HostPort.inAddress(client.getHostString()) + ":" + client.getPort());
    }

    private Page answer(Asked asked) {
        try {
            return asked.refusal.join().orElseGet(() -> pages.get(asked.path));
        } catch (RuntimeException e) {
            LOG.error("an admin page failed", e);
            return Page.text(HttpResponseStatus.INTERNAL_SERVER_ERROR, "failed; see the log\n");
        }
    }

    private static Page badRequest() {
        return Page.text(HttpResponseStatus.BAD_REQUEST, "malformed HTTP request\n");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof IOException) && !(cause instanceof ReadTimeoutException)) {
            LOG.warn("closing an admin connection", cause);
        }
        context.close();
    }
}
