package io.hadron.raft.peer;

import io.hadron.core.model.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the Raft server of this node or of another node, without retries. Connections
 * are opened on demand and closed after a failure. Thread-safe.
 */
public final class LeaderLink implements AutoCloseable {
    private final RaftServer server;
    private final RaftView view;
    private final RaftProperties properties;
    private final GrpcFactory transport;
    private final PeerAddresses addresses;
    private final List<RaftPeer> seeds = new ArrayList<>();
    private final Map<RaftPeerId, Remote> remotes = new HashMap<>();
    private int nextToAsk;
    private boolean closed;

    private record Remote(String address, ClientId client, RaftClientRpc rpc) {}

    public LeaderLink(
            RaftServer server,
            RaftView view,
            RaftProperties properties,
            Parameters parameters,
            PeerAddresses addresses,
            Map<NodeId, String> seeds) {
        this.server = server;
        this.view = view;
        this.properties = properties;
        this.transport = new GrpcFactory(parameters);
        this.addresses = addresses;
        seeds.forEach((node, address) -> {
            if (!Peers.id(node).equals(server.getId())) {
                this.seeds.add(Peers.voter(node, address));
            }
        });
    }

    /**
     * The node to ask next: the leader, or a node that may know the leader.
     *
     * @param anybody ask other nodes although this node is a member, and will learn of the next
     *     leader from Raft
     * @return null if there is no such node
     */
    public synchronized @Nullable RaftPeer target(boolean anybody) {
        RaftPeerId leader = view.leader();
        RaftPeer found = leader == null ? null : peer(leader);
        RaftView.Members members = view.members();
        if (found != null || (!anybody && !members.voters().isEmpty())) {
            return found;
        }
        List<RaftPeer> others = new ArrayList<>(members.voters());
        others.removeIf(peer -> peer.getId().equals(server.getId()));
        others.addAll(seeds);
        return others.isEmpty()
                ? null
                : addresses.locate(others.get(Math.floorMod(nextToAsk++, others.size())));
    }

    @Nullable RaftPeer peer(RaftPeerId id) {
        RaftPeer member = view.members().find(id);
        if (member != null) {
            return addresses.locate(member);
        }
        for (RaftPeer seed : seeds) {
            if (seed.getId().equals(id)) {
                return addresses.locate(seed);
            }
        }
        return null;
    }

    public RaftPeer self() {
        return Peers.peer(server.getId(), "", RaftPeerRole.FOLLOWER);
    }

    public CompletableFuture<RaftClientReply> send(RaftPeer target, RaftClientRequest request) {
        try {
            if (target.getId().equals(server.getId())) {
                return server.submitClientRequestAsync(request);
            }
            if (request.getTimeoutMs() > 0) {
                return sendAlone(addresses.locate(target), request);
            }
            Remote remote = remote(target);
            return remote.rpc()
                    .sendRequestAsyncUnordered(request)
                    .whenComplete((reply, failure) -> {
                        if (failure != null) {
                            drop(target.getId(), remote);
                        }
                    });
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Ratis has one time limit for all calls of a connection, so this request gets its own. */
    private CompletableFuture<RaftClientReply> sendAlone(
            RaftPeer target, RaftClientRequest request) {
        RaftProperties patient = new RaftProperties(properties);
        RaftClientConfigKeys.Rpc.setRequestTimeout(
                patient, TimeDuration.valueOf(request.getTimeoutMs(), TimeUnit.MILLISECONDS));
        Remote remote = connect(target, patient);
        return remote.rpc()
                .sendRequestAsyncUnordered(request)
                .whenComplete((_, _) -> closeLater(remote));
    }

    /**
     * Sends a request and blocks until the reply. Only for the requests that Ratis cannot send
     * asynchronously.
     */
    public RaftClientReply call(RaftPeer target, RaftClientRequest request) throws IOException {
        Remote remote = remote(target);
        try {
            return remote.rpc().sendRequest(request);
        } catch (IOException e) {
            drop(target.getId(), remote);
            throw e;
        } catch (RuntimeException e) {
            // Ratis wraps most failures of gRPC in runtime exceptions.
            drop(target.getId(), remote);
            throw new IOException(e.toString(), e);
        }
    }

    private synchronized Remote remote(RaftPeer named) throws IOException {
        // The caller may have an old address from another member.
        RaftPeer target = addresses.locate(named);
        if (closed) {
            throw new IOException("the controller is closed");
        }
        Remote known = remotes.get(target.getId());
        if (known != null && known.address().equals(target.getAddress())) {
            return known;
        }
        if (known != null) {
            drop(target.getId(), known);
        }
        Remote made = connect(target, properties);
        remotes.put(target.getId(), made);
        return made;
    }

    private Remote connect(RaftPeer target, RaftProperties properties) {
        ClientId client = ClientId.randomId();
        RaftClientRpc rpc = transport.newRaftClientRpc(client, properties);
        rpc.addRaftPeers(List.of(target));
        return new Remote(target.getAddress(), client, rpc);
    }

    private void drop(RaftPeerId id, Remote failed) {
        synchronized (this) {
            if (!remotes.remove(id, failed)) {
                return;
            }
        }
        closeLater(failed);
    }

    private static void closeLater(Remote remote) {
        // Closing waits for the connection's thread, which may be this one.
        Thread.ofVirtual().name("crc-link-close").start(() -> close(remote));
    }

    private static void close(Remote remote) {
        try {
            remote.rpc().close();
        } catch (IOException e) {
            // The connection is useless either way.
        }
    }

    @Override
    public void close() {
        List<Remote> open;
        synchronized (this) {
            closed = true;
            open = List.copyOf(remotes.values());
            remotes.clear();
        }
        open.forEach(LeaderLink::close);
    }
}
