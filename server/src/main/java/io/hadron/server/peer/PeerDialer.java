package io.hadron.server.peer;

import io.hadron.core.model.NodeId;
import io.hadron.server.config.HostPort;
import io.hadron.server.network.NodePorts;
import io.hadron.server.network.SocketSetup;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Connects to other nodes, and knocks at their ports. */
final class PeerDialer {
    private final EventLoop loop;
    private final Consumer<Runnable> onLoop;
    private final NodePorts ports;
    private final SocketSetup setup;
    private final Function<NodeId, ChannelHandler> handlers;

    /**
     * Makes the dialer of a network.
     *
     * @param onLoop runs tasks on the event loop
     * @param handlers makes the handler of a connection to a node
     */
    PeerDialer(
            EventLoop loop,
            Consumer<Runnable> onLoop,
            NodePorts ports,
            SocketSetup setup,
            Function<NodeId, ChannelHandler> handlers) {
        this.loop = loop;
        this.onLoop = onLoop;
        this.ports = ports;
        this.setup = setup;
        this.handlers = handlers;
    }

    /** Resolves the host name on another thread, to keep the event loop free. */
    void connect(PeerLink link, HostPort address, boolean knock) {
        if (NetUtil.isValidIpV4Address(address.host())
                || NetUtil.isValidIpV6Address(address.host())) {
            connectTo(
                    link,
                    List.of(new InetSocketAddress(address.host(), address.port())),
                    knock,
                    null);
            return;
        }
        Thread.ofVirtual()
                .name("resolve-" + address.host())
                .start(() -> {
                    List<InetSocketAddress> found = resolve(address);
                    if (!loop.isShuttingDown()) {
                        onLoop.accept(() -> connectTo(link, found, knock, null));
                    }
                });
    }

    private static List<InetSocketAddress> resolve(HostPort name) {
        try {
            return Arrays.stream(InetAddress.getAllByName(name.host()))
                    .map(address -> new InetSocketAddress(address, name.port()))
                    .toList();
        } catch (UnknownHostException e) {
            return List.of(InetSocketAddress.createUnresolved(name.host(), name.port()));
        }
    }

    /**
     * Tries the addresses of a host in turn.
     *
     * @param before failure of an earlier address. The process counts as gone only if all addresses
     *     refuse
     */
    private void connectTo(
            PeerLink link,
            List<InetSocketAddress> addresses,
            boolean knock,
            @Nullable Throwable before) {
        InetSocketAddress address = addresses.getFirst();
        if (address.isUnresolved()) {
            link.failed(new UnknownHostException(address.getHostString()), "");
            return;
        }
        ChannelHandler handler =
                knock ? new ChannelInboundHandlerAdapter() : handlers.apply(link.node());
        ChannelFuture connecting = ports.dialPeer(address, setup, handler);
        connecting.addListener(done -> {
            Throwable now = connecting.cause();
            Throwable why = before == null || PeerLink.isRefusal(before) ? now : before;
            if (now != null && addresses.size() > 1) {
                connectTo(link, addresses.subList(1, addresses.size()), knock, why);
            } else if (now != null) {
                link.failed(why, "");
            } else if (knock) {
                connecting.channel().close();
                link.failed(null, "");
            }
        });
    }
}
