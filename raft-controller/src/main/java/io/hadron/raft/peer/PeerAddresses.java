package io.hadron.raft.peer;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import java.io.Closeable;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.util.PeerProxyMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The present addresses of the other nodes' controllers. Ratis keeps the first address of each
 * member until the process ends. This class replaces Ratis's connection when a member moves.
 *
 * <p>A wrong address does no harm: only the addressee of a message answers it, see {@code
 * MemberAnswers}. This class uses private fields of the Ratis version in the build, like {@code
 * RaftInside}. Thread-safe.
 */
public final class PeerAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(PeerAddresses.class);
    private static final VarHandle PEERS = field("peers", Map.class);
    private static final VarHandle LOCK = field("resetLock", Object.class);

    /**
     * An address, and the process that reported it.
     *
     * @param session the last registered session of the node when the process started
     * @param told true if the process reported the address itself, and has not registered yet; it
     *     is then newer than the session
     */
    private record Place(String address, long session, boolean told) {
        boolean isOlderThan(Place other) {
            return session < other.session || (session == other.session && !told && other.told);
        }
    }

    private final RaftServer server;
    private final Map<RaftPeerId, Place> places = new HashMap<>();

    public PeerAddresses(RaftServer server) {
        this.server = server;
    }

    private static VarHandle field(String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(PeerProxyMap.class, MethodHandles.lookup())
                    .findVarHandle(PeerProxyMap.class, name, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis is not the one in the build", e);
        }
    }

    /** Takes over the addresses that nodes have registered. */
    public void update(MetadataView metadata) {
        for (NodeInfo node : metadata.nodes()) {
            if (node.session() > 0 && !node.controllerAddress().isEmpty()) {
                put(node.id(), new Place(node.controllerAddress(), node.session(), false));
            }
        }
    }

    /**
     * Takes over the address of a process that has not registered yet.
     *
     * @param session the last session of the node before this process
     */
    public void located(NodeId node, long session, String address) {
        put(node, new Place(address, session, true));
    }

    private synchronized void put(NodeId node, Place place) {
        RaftPeerId id = Peers.id(node);
        Place known = places.get(id);
        if (id.equals(server.getId()) || (known != null && place.isOlderThan(known))) {
            return;
        }
        places.put(id, place);
        // Connections to an earlier process are useless. If the name of the node now resolves to
        // another address, they would last until the kernel gives them up.
        if (known == null
                || !known.address().equals(place.address())
                || (place.told() && known.isOlderThan(place))) {
            connectTo(Peers.voter(node, place.address()));
        }
    }

    /** The member with its present address. */
    synchronized RaftPeer locate(RaftPeer member) {
        Place known = places.get(member.getId());
        return known == null || known.address().equals(member.getAddress())
                ? member
                : Peers.peer(member.getId(), known.address(), member.getStartupRole());
    }

    /** Gives Ratis a new connection to the member's present address. */
    synchronized void reconnect(RaftPeer member) {
        connectTo(locate(member));
    }

    private void connectTo(RaftPeer member) {
        if (!(server.getServerRpc() instanceof RaftServerRpcWithProxy<?, ?> rpc)) {
            throw new IllegalStateException("this version of Ratis is not the one in the build");
        }
        PeerProxyMap<?> connections = rpc.getProxies();
        Object before;
        // Ratis opens new connections under this lock.
        synchronized (LOCK.get(connections)) {
            before = ((Map<?, ?>) PEERS.get(connections)).remove(member.getId());
            connections.addRaftPeers(List.of(member));
        }
        if (before != null) {
            Connection old = Connection.take(before);
            if (!old.address().equals(member.getAddress())) {
                LOG.info(
                        "the controller of node {} is at {} now, no longer at {}",
                        Peers.node(member.getId()),
                        member.getAddress(),
                        old.address());
            }
            old.close();
        }
    }

    /** Ratis's connection to a member. */
    private record Connection(String address, @Nullable Closeable proxy) {
        private static final Class<?> TYPE = type();
        private static final VarHandle PEER = field("peer", RaftPeer.class);
        private static final MethodHandle RETIRE = retire();

        private static Class<?> type() {
            try {
                return Class.forName(PeerProxyMap.class.getName() + "$PeerAndProxy");
            } catch (ClassNotFoundException e) {
                throw new IllegalStateException(
                        "this version of Ratis is not the one in the build", e);
            }
        }

        private static VarHandle field(String name, Class<?> type) {
            try {
                return MethodHandles.privateLookupIn(TYPE, MethodHandles.lookup())
                        .findVarHandle(TYPE, name, type);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "this version of Ratis is not the one in the build", e);
            }
        }

        private static MethodHandle retire() {
            try {
                return MethodHandles.privateLookupIn(TYPE, MethodHandles.lookup())
                        .findVirtual(
                                TYPE,
                                "setNullProxyAndClose",
                                MethodType.methodType(Optional.class));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "this version of Ratis is not the one in the build", e);
            }
        }

        /** Takes the connection from Ratis. Another thread can then no longer open it. */
        static Connection take(Object peerAndProxy) {
            try {
                Optional<?> proxy = (Optional<?>) RETIRE.invoke(peerAndProxy);
                return new Connection(
                        ((RaftPeer) PEER.get(peerAndProxy)).getAddress(),
                        (Closeable) proxy.orElse(null));
            } catch (Throwable e) {
                throw new IllegalStateException("calling Ratis: " + e, e);
            }
        }

        /** Closes on another thread, because closing waits for running calls. */
        void close() {
            Closeable open = proxy;
            if (open != null) {
                Thread.ofVirtual()
                        .name("crc-moved")
                        .start(() -> {
                            try {
                                open.close();
                            } catch (IOException e) {
                                LOG.debug("a connection to an old address", e);
                            }
                        });
            }
        }
    }
}
