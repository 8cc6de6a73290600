package io.hadron.client.internal.net;

import com.google.protobuf.MessageLite;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Welcome;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap.PrimitiveEntry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An open connection to a node, after the handshake. Used on its event loop only. */
public final class Connection {
    private static final long PING_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    /** A request without an answer yet. */
    private record Pending(ReplyHandler handler, Method method, long deadlineNanos) {}

    private final Channel channel;
    private final FrameWriter out;
    private final Welcome welcome;
    private final String peer;
    private final QuotaPace pace;
    private final Heartbeat heartbeat;
    private final LongObjectHashMap<Pending> pending = new LongObjectHashMap<>();
    private final LongObjectHashMap<ChannelHandler> channels = new LongObjectHashMap<>();

    /** Channels whose opening timed out here but may still succeed on the node. */
    private final Set<Long> givenUp = new HashSet<>();

    private final List<Runnable> closeActions = new ArrayList<>();

    private long lastCorrelation;
    private boolean outlivesToken;
    private long lastPingNanos = System.nanoTime();
    private @Nullable HadronException trouble;
    private @Nullable HadronException closedWith;

    Connection(Channel channel, Welcome welcome, String peer, Slowdowns slowdowns) {
        this.channel = channel;
        this.out = new FrameWriter(channel);
        this.welcome = welcome;
        this.peer = peer;
        this.pace = new QuotaPace(this, welcome.getPublishRate(), slowdowns);
        this.heartbeat = new Heartbeat(this, out);
        closeActions.add(pace::send);
        heartbeat.start();
    }

    public QuotaPace pace() {
        return pace;
    }

    public Welcome welcome() {
        return welcome;
    }

    public EventLoop loop() {
        return channel.eventLoop();
    }

    /** Returns whether frames can still be sent. */
    public boolean isOpen() {
        return closedWith == null;
    }

    /** Returns the node's address, for messages. */
    public String peer() {
        return peer;
    }

    /** Returns a new correlation id. */
    public long nextCorrelation() {
        return ++lastCorrelation;
    }

    /** Runs the action when the connection closes, or at once if it is closed already. */
    public void onClose(Runnable action) {
        if (isOpen()) {
            closeActions.add(action);
        } else {
            action.run();
        }
    }

    /** Sends a request without payload. Returns its correlation id. */
    public long request(Method method, MessageLite header, Duration timeout, ReplyHandler reply) {
        long correlation = nextCorrelation();
        ByteBuf frame = out.request(method, correlation, header, List.of());
        send(correlation, method, frame, timeout, reply);
        return correlation;
    }

    /** Sends a request with a payload, which is copied. */
    public void request(
            Method method,
            MessageLite header,
            List<ByteBuffer> payload,
            Duration timeout,
            ReplyHandler reply) {
        long correlation = nextCorrelation();
        ByteBuf frame = out.request(method, correlation, header, payload);
        send(correlation, method, frame, timeout, reply);
    }

    /**
     * Sends a request whose frame is already encoded.
     *
     * @param frame the whole frame; this method releases it
     */
    public void send(
            long correlation, Method method, ByteBuf frame, Duration timeout, ReplyHandler reply) {
        heartbeat.used();
        if (pace.appliesTo(method)) {
            pace.add(correlation, method, frame, timeout, reply);
        } else {
            sendNow(correlation, method, frame, timeout, reply);
        }
    }

    void sendNow(
            long correlation, Method method, ByteBuf frame, Duration timeout, ReplyHandler reply) {
        HadronException closed = closedWith;
        if (closed != null) {
            frame.release();
            reply.failed(HadronException.of(closed.fault().withOutcome(Outcome.DEFINITE), closed));
            return;
        }
        pending.put(correlation, new Pending(reply, method, System.nanoTime() + timeout.toNanos()));
        out.write(frame);
    }

    /**
     * Sends a request that opens a channel. Pushes may arrive right after the answer. Returns the
     * channel's id.
     */
    public long open(
            Method method,
            MessageLite header,
            Duration timeout,
            ReplyHandler reply,
            ChannelHandler handler) {
        if (isOpen()) {
            channels.put(lastCorrelation + 1, handler);
        }
        return request(method, header, timeout, reply);
    }

    /**
     * Grants more credit to a channel.
     *
     * @param add messages or bytes, depending on the channel's method
     */
    public void credit(long channelId, int add) {
        if (isOpen()) {
            out.write(FrameKind.CREDIT, channelId, Credit.newBuilder().setAdd(add).build());
        }
    }

    /**
     * Closes a channel. Its handler is not called again.
     *
     * @param done runs when the node has confirmed, or when it no longer can
     */
    public void closeChannel(long channelId, Duration timeout, Runnable done) {
        channels.remove(channelId);
        if (!isOpen()) {
            done.run();
            return;
        }
        ReplyHandler reply =
                new ReplyHandler() {
                    @Override
                    public void replied(Frame frame) {
                        done.run();
                    }

                    @Override
                    public void failed(HadronException error) {
                        done.run();
                    }
                };
        heartbeat.used();
        pending.put(
                channelId, new Pending(reply, Method.CLOSE, System.nanoTime() + timeout.toNanos()));
        out.write(FrameKind.CLOSE, channelId, null);
    }

    /** Closes the connection. All open requests and channels fail with this reason. */
    public void close(HadronException why) {
        if (closedWith != null) {
            return;
        }
        closedWith = why;
        heartbeat.stop();
        channel.close();
        HadronException lost =
                HadronException.of(
                        why.fault().withOutcome(Outcome.UNKNOWN).during("waiting for " + peer),
                        why);
        List<Pending> waiting = new ArrayList<>(pending.values());
        List<ChannelHandler> open = new ArrayList<>(channels.values());
        pending.clear();
        channels.clear();
        waiting.forEach(p -> p.handler.failed(lost));
        open.forEach(c -> c.ended(lost));
        List.copyOf(closeActions).forEach(Runnable::run);
        closeActions.clear();
    }

    void received(Frame frame) throws FrameException {
        FrameKind kind = frame.head().kind();
        switch (kind) {
            case RESPONSE -> {
                Pending request = pending.remove(frame.head().correlation());
                if (request != null) {
                    request.handler.replied(frame);
                } else if (givenUp.remove(frame.head().correlation())) {
                    out.write(FrameKind.CLOSE, frame.head().correlation(), null);
                }
            }
            case PUSH -> {
                ChannelHandler handler = channels.get(frame.head().correlation());
                if (handler != null) {
                    handler.pushed(frame);
                }
            }
            case ERROR -> failed(frame);
            case PING -> {
                Failure told = frame.header(Failure.parser());
                trouble = told.getCode() == 0 ? null : Failures.of(told);
                out.write(FrameKind.PONG, frame.head().correlation(), null);
                if (told.hasQuota()) {
                    pace.heard(told.getQuota());
                }
            }
            case PONG -> {
                // Receiving the frame is enough: it proves that the node is alive.
            }
            case HELLO, WELCOME, REQUEST, CREDIT, CLOSE ->
                    throw new FrameException("a node does not send " + kind + " here");
        }
    }

    private void failed(Frame frame) throws FrameException {
        long correlation = frame.head().correlation();
        HadronException error = Failures.of(frame.header(Failure.parser()));
        if (correlation == 0) {
            close(
                    outlivesToken && error.code() == ErrorCode.UNAUTHORIZED
                            ? Failures.of(ErrorCode.CONNECTION_LOST, error.fault().message())
                            : error);
            return;
        }
        fail(correlation, error);
    }

    boolean admits(long channelId, int frameBytes) {
        ChannelHandler handler = channels.get(channelId);
        return handler != null && handler.admits(frameBytes);
    }

    boolean admitsLarge(long channelId, int frameBytes) {
        ChannelHandler handler = channels.get(channelId);
        return handler != null && handler.admitsLarge(frameBytes);
    }

    /** Fails the request or the channel of a frame that was too large to keep. */
    void skipped(long correlation, HadronException why) {
        if (channels.containsKey(correlation)) {
            out.write(FrameKind.CLOSE, correlation, null);
        }
        fail(correlation, why);
    }

    private void fail(long correlation, HadronException error) {
        Pending request = pending.remove(correlation);
        ChannelHandler handler = channels.remove(correlation);
        givenUp.remove(correlation);
        if (request != null) {
            request.handler.failed(error);
        } else if (handler != null) {
            handler.ended(error);
        }
    }

    boolean holdsSomething() {
        return !pending.isEmpty()
                || pace.hasWaiting()
                || !channels.values().stream().allMatch(ChannelHandler::allowsRest);
    }

    /** Returns whether the connection holds nothing, and has had no request for a while. */
    public boolean isResting() {
        return heartbeat.isResting();
    }

    /** Returns the problem that the node reported in its last heartbeat; null = none. */
    public @Nullable HadronException trouble() {
        return trouble;
    }

    /** Returns the time since the last received bytes. */
    public long quietNanos() {
        return heartbeat.quietNanos();
    }

    /** Sends a PING, unless one was sent just before. */
    public void ping() {
        long now = System.nanoTime();
        if (isOpen() && now - lastPingNanos > PING_GAP_NANOS) {
            lastPingNanos = now;
            out.write(FrameKind.PING, 0, null);
        }
    }

    /**
     * Fails the requests that have timed out. If such a request was to open a channel, later pushes
     * on that channel are ignored, since the owner opens another one.
     */
    void expire(long nowNanos) {
        pace.tick(nowNanos);
        List<Pending> late = new ArrayList<>();
        Iterator<PrimitiveEntry<Pending>> all = pending.entries().iterator();
        while (all.hasNext()) {
            PrimitiveEntry<Pending> entry = all.next();
            Pending request = entry.value();
            if (request.deadlineNanos - nowNanos < 0) {
                if (channels.remove(entry.key()) != null) {
                    givenUp.add(entry.key());
                }
                all.remove();
                late.add(request);
            }
        }
        for (Pending request : late) {
            request.handler.failed(
                    HadronException.of(
                            Fault.of(
                                    ErrorCode.CONNECTION_LOST,
                                    "no answer from "
                                            + peer
                                            + " to "
                                            + request.method
                                            + " in time"),
                            trouble));
        }
    }

    /** Makes the end of the token a retryable failure: the next connection may have a new one. */
    void outliveToken() {
        outlivesToken = true;
    }

    void heard() {
        heartbeat.heard();
    }
}
