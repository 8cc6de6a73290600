package io.hadron.kafka.net;

import io.hadron.kafka.api.Route;
import io.hadron.kafka.auth.Link;
import io.hadron.server.network.ClientSocket;
import io.hadron.server.session.OutOfMemory;
import io.hadron.server.tls.PortTls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One accepted socket. Each event leads to {@link #advance}, which does all work that is due. */
final class Connection extends ChannelInboundHandlerAdapter implements Link {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);
    private static final long LINGER_MS = 1000;

    private enum Stage {
        SERVING,
        /** Takes no further request, and answers the open ones. */
        DRAINING,
        /** Waits until the client has the last answer. */
        LINGERING,
        ENDED
    }

    final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Connections shared;
    private final ClientSocket socket;
    private final DuplexChannel channel;
    private final Duration timeout;
    private final ClientState client;
    private final Deadlines deadlines;
    private final FrameReader reader;
    private final RequestQueue requests;
    private final AtomicBoolean woken = new AtomicBoolean();
    private final List<Future<?>> timers = new ArrayList<>(2);
    private Stage stage = Stage.SERVING;
    private boolean inputEnded;
    private boolean lingers;

    Connection(Connections shared, ClientSocket socket) {
        this.shared = shared;
        this.socket = socket;
        this.channel = socket.channel();
        this.timeout = shared.host.config().network().frameTimeout();
        this.client = new ClientState(shared, socket, this);
        this.deadlines = new Deadlines(timeout, System::nanoTime);
        this.reader = new FrameReader(socket, shared.rules, this::wake);
        this.requests = new RequestQueue(client, socket, deadlines);
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        long tick = timeout.toNanos() / 4;
        // All connections tick at the same moments, so that one wake of the loop serves them all.
        long first = tick - Math.floorMod(System.nanoTime(), tick);
        timers.add(
                client.loop()
                        .scheduleAtFixedRate(this::checkTime, first, tick, TimeUnit.NANOSECONDS));
        String excess = socket.enter();
        String refusal = shared.add(this);
        if (refusal != null) {
            abort(refusal);
        } else if (excess != null) {
            abort(excess);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf chunk = (ByteBuf) message;
        socket.events().received(chunk.readableBytes());
        if (stage != Stage.SERVING) {
            chunk.release();
            return;
        }
        reader.add(chunk);
        if (socket.lacksRequiredTls()) {
            abort(
                    "this node requires TLS, and the connection is plain: set security.protocol=SASL_SSL");
        } else {
            advance();
        }
    }

    private void advance() {
        try {
            requests.sendAnswers();
            boolean held = stage == Stage.SERVING && !takeFrames();
            if (inputEnded) {
                requests.hurry();
                if (!held) {
                    drain();
                }
            } else if (stage != Stage.ENDED) {
                channel.config().setAutoRead(!held);
            }
            if (stage == Stage.DRAINING && requests.isEmpty()) {
                linger();
            }
        } catch (RefusedFrame e) {
            closeAfterAnswers(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    /** Starts the requests that have arrived. Returns false if the next one waits for the node. */
    private boolean takeFrames() {
        while (stage == Stage.SERVING && reader.hasBytes()) {
            Route<?> route = reader.peek(client.login.expectsBareToken());
            if (route != null
                    && !((reader.hasBegun() || requests.admits(route.key())) && reader.reserve())) {
                deadlines.awaitNoFrame();
                reader.shrink();
                return false;
            }
            ByteBuf frame = route == null ? null : reader.read();
            if (route == null || frame == null) {
                deadlines.awaitFrame(reader.length());
                break;
            }
            deadlines.awaitNoFrame();
            requests.start(route, frame);
        }
        return true;
    }

    @Override
    public void wake() {
        if (!woken.getAndSet(true)) {
            onLoop(() -> {
                woken.set(false);
                advance();
            });
        }
    }

    @Override
    public void onLoop(Runnable action) {
        try {
            channel.eventLoop().execute(action);
        } catch (RejectedExecutionException e) {
            LOG.debug("the event loops have stopped", e);
        }
    }

    private void checkTime() {
        String missed = deadlines.missed(client.login.isOwed());
        if (missed != null) {
            abort(missed);
        } else if (requests.isEmpty() && !reader.hasBytes() && deadlines.isIdle()) {
            end();
        }
    }

    @Override
    public void closeAfterAnswers(String cause) {
        log(cause);
        drain();
    }

    @Override
    public void abort(String cause) {
        log(cause);
        end();
    }

    private void log(String cause) {
        if (stage == Stage.SERVING) {
            shared.log.closed(client.describe(), cause);
        }
    }

    void drain() {
        if (stage == Stage.SERVING) {
            stage = Stage.DRAINING;
            lingers = reader.hasBytes() || !requests.isEmpty();
            reader.discard();
            requests.hurry();
            endAfter(timeout.toMillis());
            wake();
        }
    }

    /** A close with unread bytes resets the connection, and the client loses the last answers. */
    private void linger() {
        stage = Stage.LINGERING;
        var _ =
                channel.writeAndFlush(Unpooled.EMPTY_BUFFER)
                        .addListener(sent -> {
                            if (lingers && sent.isSuccess() && !inputEnded) {
                                PortTls.endOutput(channel);
                                endAfter(LINGER_MS);
                            } else {
                                end();
                            }
                        });
    }

    private void endAfter(long delayMs) {
        timers.add(client.loop().schedule(this::end, delayMs, TimeUnit.MILLISECONDS));
    }

    @Override
    public void end() {
        if (stage == Stage.ENDED) {
            return;
        }
        stage = Stage.ENDED;
        timers.forEach(timer -> timer.cancel(false));
        var _ = channel.close();
        reader.discard();
        client.close();
        requests.abandon();
        socket.leave();
        onLoop(() -> {
            shared.remove(this);
            ended.complete(true);
        });
    }

    /** Requests that have arrived still run: a producer without acks does not wait for them. */
    private void endInput() {
        if (inputEnded || stage == Stage.ENDED) {
            return;
        }
        inputEnded = true;
        if (stage == Stage.LINGERING) {
            linger();
        } else {
            timers.add(
                    client.loop()
                            .schedule(
                                    () ->
                                            abort(
                                                    "the client has left, and its last requests did not begin within network.frameTimeout"),
                                    timeout.toMillis(),
                                    TimeUnit.MILLISECONDS));
            wake();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            endInput();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        endInput();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (channel.isWritable()) {
            wake();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.debug("connection of {} broke", client.describe(), cause);
            var _ = channel.close();
        } else {
            failed(cause);
        }
    }

    private void failed(Throwable cause) {
        OutOfMemory.check(cause);
        LOG.error("closing {} after an unexpected failure", client.describe(), cause);
        end();
    }
}
