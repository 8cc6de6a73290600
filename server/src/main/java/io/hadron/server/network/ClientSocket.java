package io.hadron.server.network;

import io.hadron.control.session.OutOfBuffersException;
import io.hadron.server.tls.PortTls;
import io.hadron.server.tls.Protection;
import io.netty.buffer.ByteBuf;
import io.netty.channel.socket.DuplexChannel;
import org.jspecify.annotations.Nullable;

/** A connection of the {@link KafkaPort}, with its share of the node's limits. */
public final class ClientSocket {
    /** Errors and heartbeats are answered even while batches fill the memory. */
    private static final int SMALL_BYTES = 64 << 10;

    private final DuplexChannel channel;
    private final NetworkContext context;
    private final PooledBuffers buffers;
    private final PortTls tls;
    private final InboundBudget.Account account;
    private final long id;
    private final String address;

    ClientSocket(
            DuplexChannel channel, NetworkContext context, PooledBuffers buffers, PortTls tls) {
        this.channel = channel;
        this.context = context;
        this.buffers = buffers;
        this.tls = tls;
        this.account = context.budget().open(context.limits().inboundBytes());
        this.id = context.nextSession();
        this.address = Text.address(channel.remoteAddress());
    }

    public DuplexChannel channel() {
        return channel;
    }

    /** Unique among the connections of all ports. */
    public long id() {
        return id;
    }

    /** The client's host and port. */
    public String address() {
        return address;
    }

    public InboundBudget.Account account() {
        return account;
    }

    public NetworkEvents events() {
        return context.events();
    }

    /** Known from the first byte on. */
    public boolean isPlain() {
        return Protection.of(channel) == Protection.PLAIN;
    }

    public boolean lacksRequiredTls() {
        return tls.refusesPlain() && isPlain();
    }

    /**
     * Returns a buffer for an answer.
     *
     * @throws OutOfBuffersException if a large one exceeds {@code limits.directMemory}
     */
    public ByteBuf allocate(int bytes) {
        if (bytes > SMALL_BYTES) {
            buffers.checkRoom(bytes);
        }
        return buffers.allocator().directBuffer(bytes);
    }

    /** Counts the connection until {@link #leave}. Returns the reason if it is one too many. */
    public @Nullable String enter() {
        events().connected();
        if (context.enter() == 0) {
            return null;
        }
        events().refused();
        ConnectionLimit limit = context.limit();
        return "the node has reached its limit of "
                + limit.connections()
                + " connections: "
                + limit.reason();
    }

    public void leave() {
        context.leave();
        events().disconnected();
    }
}
