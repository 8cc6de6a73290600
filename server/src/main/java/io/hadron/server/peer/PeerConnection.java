package io.hadron.server.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import io.hadron.control.session.OutOfBuffersException;
import io.hadron.control.session.Payload;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.proto.wire.peer.PeerIdentity;
import io.hadron.proto.wire.peer.PeerRefusal;
import io.hadron.proto.wire.peer.PeerRefused;
import io.hadron.server.session.OutOfMemory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One socket to another node: the handshake, then messages and heartbeats. The owner learns when
 * the other node is identified, and when the connection ends. One event loop, except for the
 * outbox.
 */
final class PeerConnection extends ChannelInboundHandlerAdapter implements PeerFrameReader.Sink {
    private static final Logger LOG = LoggerFactory.getLogger(PeerConnection.class);

    /** Time limit for the handshake, in timeouts: a process that has just started is slow. */
    private static final int HANDSHAKE_TIMEOUTS = 4;

    private static final long SHORTEST_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Why a connection ended. */
    enum End {
        /** The other node closed the connection, or the network broke it. */
        BROKEN,
        /** Nothing was received for too long. */
        SILENT,
        /** One node refused the other in the handshake. */
        REFUSED,
        /** More bytes waited to be sent than allowed. */
        OVERFLOW,
        /**
         * This node closed the connection: it was not needed, or the other node broke the protocol.
         */
        CLOSED
    }

    /** Receives the events of a connection. */
    interface Owner {
        /** The other node is identified; messages may be sent. */
        void known(PeerConnection connection, PeerIdentity other);

        /**
         * The connection has ended.
         *
         * @param other null before the end of the handshake
         * @param why for people; may be empty
         */
        void ended(PeerConnection connection, @Nullable NodeId other, End end, String why);

        void received(NodeId from, long group, PeerMessage message, @Nullable Payload bytes)
                throws FrameException;

        void received(NodeId from, NodeMessage message);
    }

    private final Channel channel;
    private final String host;
    private final PeerContext context;
    private final Owner owner;
    private final PeerHandshake handshake;
    private final @Nullable NodeId dialed;
    private final PeerFrameReader reader;
    private final PeerOutbox outbox;
    private PeerTraffic traffic = new PeerTraffic();
    private @Nullable NodeId other;
    private End end = End.BROKEN;
    private String why = "";
    private long openedNanos;
    private long heardNanos;
    private long tickedNanos;
    private boolean ended;
    private @Nullable Future<?> tick;

    PeerConnection(Channel channel, PeerContext context, Owner owner, @Nullable NodeId dialed) {
        this.channel = channel;
        this.host =
                dialed == null && channel.remoteAddress() instanceof InetSocketAddress from
                        ? from.getHostString()
                        : "";
        this.context = context;
        this.owner = owner;
        this.dialed = dialed;
        this.handshake =
                new PeerHandshake(context.self(), context.secret(), context.members(), dialed);
        this.reader = new PeerFrameReader(context.buffers(), this);
        this.outbox =
                new PeerOutbox(
                        channel,
                        context.config().outbound().bytes(),
                        () -> close(End.OVERFLOW, "the node does not read fast enough"));
    }

    /** The other side's address; empty if this node has dialed. */
    String host() {
        return host;
    }

    PeerOutbox outbox() {
        return outbox;
    }

    /** Counts the bytes of this connection, including the handshake, for its node. Event loop. */
    void countInto(PeerTraffic total) {
        total.add(traffic);
        traffic = total;
        outbox.countInto(total);
    }

    /** The node that this node has dialed, or null if it was dialed. */
    @Nullable NodeId dialed() {
        return dialed;
    }

    /** Ends the connection. Any thread. */
    void close(End cause, String reason) {
        channel.eventLoop()
                .execute(() -> {
                    if (end == End.BROKEN && !ended) {
                        end = cause;
                        why = reason;
                    }
                    channel.close();
                });
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        long now = System.nanoTime();
        openedNanos = now;
        heardNanos = now;
        tickedNanos = now;
        plan(now);
        if (dialed != null) {
            send(handshake.hello());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf chunk = (ByteBuf) message;
        try {
            heardNanos = System.nanoTime();
            traffic.received(chunk.readableBytes());
            if (end == End.BROKEN) {
                reader.read(chunk);
            }
        } catch (FrameException e) {
            LOG.warn("closing {}: {}", name(), e.getMessage());
            end = End.CLOSED;
            why = String.valueOf(e.getMessage());
            channel.close();
        } finally {
            chunk.release();
        }
    }

    @Override
    public void group(long group, PeerMessage message, @Nullable Payload bytes)
            throws FrameException {
        NodeId from = other;
        if (from == null) {
            throw new IllegalStateException("a message before the end of the handshake");
        }
        owner.received(from, group, message, bytes);
    }

    @Override
    public void lost(long group, int bytes, OutOfBuffersException cause) {
        LOG.warn(
                "dropping a message of {} bytes for control group {}: {}",
                bytes,
                group,
                cause.getMessage());
    }

    @Override
    public void other(int kind, ByteBuffer head) throws FrameException {
        NodeId from = other;
        if (from == null) {
            if (context.tls().refuses(channel)) {
                refuse(
                        PeerRefusal.TLS_REQUIRED,
                        "node "
                                + context.self().node()
                                + " has security.mode required; a node that dials it needs mixed or required");
            } else {
                step(handshake.receive(kind, head));
            }
            return;
        }
        switch (kind) {
            case PeerLayout.KIND_PING -> {} // every received byte counts as a heartbeat
            case PeerLayout.KIND_NODE -> {
                try {
                    owner.received(from, NodeMessage.parseFrom(head));
                } catch (InvalidProtocolBufferException e) {
                    throw new FrameException("malformed node message: " + e);
                }
            }
            default -> throw new FrameException("frame kind " + kind + " after the handshake");
        }
    }

    private void step(PeerHandshake.Step step) {
        switch (step) {
            case PeerHandshake.Step.Send send -> {
                send(send);
                if (send.known() != null) {
                    known(send.known());
                }
            }
            case PeerHandshake.Step.Known(PeerIdentity identity) -> known(identity);
            case PeerHandshake.Step.Refuse(PeerRefusal reason, String message) ->
                    refuse(reason, message);
            case PeerHandshake.Step.Refused(PeerRefusal reason, String message) -> {
                end = End.REFUSED;
                why = reason + ", according to the other node: " + printable(message);
                channel.close();
            }
        }
    }

    private static String printable(String text) {
        String clean = text.replaceAll("\\p{Cntrl}", "?");
        return clean.substring(0, Math.min(500, clean.length()));
    }

    private void refuse(PeerRefusal reason, String message) {
        end = End.REFUSED;
        why = reason + ": " + message;
        outbox.plain(
                PeerLayout.KIND_REFUSED,
                PeerRefused.newBuilder().setReason(reason).setMessage(message).build());
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    private void known(PeerIdentity identity) {
        reader.trust();
        outbox.allowDirectWrites();
        other = new NodeId(identity.getNode());
        owner.known(this, identity);
    }

    private void send(PeerHandshake.Step.Send send) {
        outbox.plain(send.kind(), send.content());
    }

    /**
     * Schedules the next check, at the same time for all connections, to wake the thread only once.
     * The check comes earlier if the other node's silence reaches its limit before.
     */
    private void plan(long now) {
        long heartbeat = context.config().heartbeat().toNanos();
        long toBeat = heartbeat - Math.floorMod(now, heartbeat);
        long toEnd = Math.max(SHORTEST_NANOS, heardNanos + patienceNanos() - now);
        outbox.expectTick(now + toBeat);
        tick =
                channel.eventLoop()
                        .schedule(this::tick, Math.min(toBeat, toEnd), TimeUnit.NANOSECONDS);
    }

    private long patienceNanos() {
        return (other == null ? HANDSHAKE_TIMEOUTS : 1) * timeoutNanos();
    }

    private void tick() {
        if (ended) {
            return;
        }
        long now = System.nanoTime();
        long heartbeat = context.config().heartbeat().toNanos();
        if (now - tickedNanos > 2 * heartbeat) {
            // This process was suspended, so bytes of the other node may still be unread.
            heardNanos = Math.max(heardNanos, now - heartbeat);
        }
        tickedNanos = now;
        if (now - heardNanos >= patienceNanos()) {
            LOG.debug("closing {}: the node is silent", name());
            end = End.SILENT;
            why = "nothing was received for " + (now - heardNanos) / 1_000_000 + " ms";
            channel.close();
            return;
        }
        if (other == null && now - openedNanos > 2 * HANDSHAKE_TIMEOUTS * timeoutNanos()) {
            // Single bytes must not keep a connection open without a handshake.
            end = End.SILENT;
            why = "the handshake took too long";
            channel.close();
            return;
        }
        outbox.flush(); // in case a caller has not flushed
        if (other != null && !outbox.wroteSince()) {
            outbox.release();
            outbox.plain(PeerLayout.KIND_PING, NodeMessage.getDefaultInstance());
        }
        plan(now);
    }

    private long timeoutNanos() {
        return context.config().timeout().toNanos();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (channel.isWritable()) {
            outbox.writable();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        ended = true;
        if (tick != null) {
            tick.cancel(false);
        }
        outbox.close();
        reader.release();
        owner.ended(this, other, end, why);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        OutOfMemory.check(cause);
        String ofTls = PeerTls.describe(cause);
        if (ofTls != null) {
            if (end == End.BROKEN) {
                end = other == null ? End.REFUSED : End.CLOSED;
                why = ofTls;
            }
        } else if (cause instanceof IOException) {
            LOG.debug("the connection with {} broke", name(), cause);
        } else {
            LOG.error("closing {} after an unexpected failure", name(), cause);
            end = End.CLOSED;
            why = String.valueOf(cause);
        }
        channel.close();
    }

    private String name() {
        return other == null
                ? String.valueOf(channel.remoteAddress())
                : "node " + other + " (" + channel.remoteAddress() + ")";
    }
}
