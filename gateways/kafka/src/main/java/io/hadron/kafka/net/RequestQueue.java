package io.hadron.kafka.net;

import io.hadron.control.session.OutOfBuffersException;
import io.hadron.control.session.Payload;
import io.hadron.control.share.Team;
import io.hadron.kafka.api.Route;
import io.hadron.kafka.auth.Login;
import io.hadron.server.config.LimitsConfig;
import io.hadron.server.network.ClientSocket;
import io.hadron.server.network.PayloadBuffers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.jspecify.annotations.Nullable;

/**
 * The unanswered requests of a connection. Consecutive Produce requests overlap, so that they share
 * syncs. Every other request runs alone. Answers leave in order. One event loop.
 */
final class RequestQueue {
    private final ClientState client;
    private final ClientSocket socket;
    private final Deadlines deadlines;
    private final LimitsConfig limits;
    private final ArrayDeque<OpenExchange<?>> open = new ArrayDeque<>(4);
    private @Nullable Throttle throttle;
    private Team team = Team.UNLIMITED;

    RequestQueue(ClientState client, ClientSocket socket, Deadlines deadlines) {
        this.client = client;
        this.socket = socket;
        this.deadlines = deadlines;
        this.limits = client.shared.host.config().limits();
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** Whether a request with this key may begin. If not, a wake follows. */
    boolean admits(ApiKeys key) {
        if (socket.channel().isActive() && !socket.channel().isWritable()) {
            return false;
        }
        boolean produce = key == ApiKeys.PRODUCE;
        if (!open.isEmpty()
                && !(produce
                        && open.getLast().key() == key
                        && open.size() < limits.maxRequests())) {
            return false;
        }
        if (Login.precedes(key)) {
            return true;
        }
        if (!client.login.isComplete()) {
            return false;
        }
        if (throttle == null) {
            throttle = new Throttle(client);
            team = client.door().team();
        }
        return !produce || !throttle.holdsProduce();
    }

    /** Takes over the frame and its reservation. */
    void start(Route<?> route, ByteBuf frame) {
        var memory =
                new RequestMemory(
                        PayloadBuffers.of(frame), socket.account(), client.shared.heap, team);
        ParsedFrame parsed = memory.parse(route, client.login.expectsBareToken());
        client.login.noteName(parsed.header().clientId());
        OpenExchange<?> exchange = new OpenExchange<>(client, route, parsed, memory);
        open.add(exchange);
        if (throttle == null) {
            exchange.start(Long.MAX_VALUE);
        } else {
            throttle.start(exchange);
        }
    }

    /** Sends the answers that are due, with one flush. */
    void sendAnswers() {
        boolean wrote = false;
        while (!open.isEmpty()) {
            OpenExchange.End end = open.element().end();
            if (end == null) {
                break;
            }
            OpenExchange<?> exchange = open.remove();
            try {
                client.shared.meters.count(exchange.key(), end.response());
                if (end.response() != null) {
                    write(encode(exchange, end.response(), end.payloads()));
                    wrote = true;
                } else if (end.cause() != null) {
                    closeHere(end.cause());
                }
            } catch (RefusedFrame | OutOfBuffersException e) {
                closeHere(String.valueOf(e.getMessage()));
            } finally {
                end.release();
            }
        }
        if (wrote) {
            socket.channel().flush();
        }
    }

    /** No answer may follow a missing one. */
    private void closeHere(String cause) {
        abandon();
        client.link.closeAfterAnswers(cause);
    }

    private List<ByteBuf> encode(
            OpenExchange<?> exchange, AbstractResponse response, List<Payload> payloads) {
        if (exchange.isBare()) {
            byte[] token = ((SaslAuthenticateResponse) response).saslAuthBytes();
            return List.of(
                    Unpooled.buffer(Integer.BYTES + token.length)
                            .writeInt(token.length)
                            .writeBytes(token));
        }
        if (throttle != null) {
            throttle.answered(response, payloads);
        }
        return AnswerWriter.encode(exchange.header(), response.data(), payloads, this::allocate);
    }

    private ByteBuf allocate(int bytes) {
        if (bytes > limits.outboundPerConnection().bytes()) {
            throw new RefusedFrame(
                    "an answer of " + bytes + " bytes is above limits.outboundPerConnection");
        }
        return socket.allocate(bytes);
    }

    private void write(List<ByteBuf> parts) {
        Channel channel = socket.channel();
        long bytes = 0;
        for (ByteBuf part : parts) {
            bytes += part.readableBytes();
        }
        long total = bytes;
        deadlines.writing(total);
        for (int i = 0; i < parts.size() - 1; i++) {
            var _ = channel.write(parts.get(i));
        }
        var _ =
                channel.write(parts.getLast())
                        .addListener(result -> {
                            deadlines.written(total);
                            if (result.isSuccess()) {
                                socket.events().sent(total);
                            } else {
                                client.link.onLoop(client.link::end);
                            }
                        });
    }

    void hurry() {
        open.forEach(OpenExchange::hurry);
    }

    void abandon() {
        while (!open.isEmpty()) {
            open.remove().abandon();
        }
    }
}
