package io.hadron.raft.peer;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a follower connected to the other voters, and a listener to the leader. Ratis connects only
 * when an election needs it. After failed attempts, gRPC refuses all calls for up to two minutes.
 *
 * <p>Connections to silent members are replaced, on the leader too. Ratis keeps them, and after an
 * outage of the network, TCP waits up to two minutes before it sends on them again.
 *
 * <p>This class uses private fields of the Ratis version in the build, like {@link PeerAddresses}.
 */
public final class VoterLinks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VoterLinks.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** Firewalls drop idle connections without notice, so they are opened anew this often. */
    private static final int RENEW_PERIODS = 60;

    /** A new connection gets this long to bring an answer. */
    private static final int SILENT_PERIODS = 5;

    private static final List<VarHandle> CHANNELS =
            List.of(channel("channel"), channel("hbChannel"));

    private final RaftView view;
    private final PeerAddresses addresses;
    private final Thread thread = Thread.ofVirtual().name("crc-links").unstarted(this::loop);

    /** For how many periods each follower has not answered this leader. */
    private Map<RaftPeerId, Integer> unanswered = Map.of();

    /** For how many periods this node has known no leader. */
    private int leaderless;

    private int sinceRenewal;
    private volatile boolean timedOut;

    public VoterLinks(RaftView view, PeerAddresses addresses) {
        this.view = view;
        this.addresses = addresses;
    }

    private static VarHandle channel(String name) {
        try {
            Class<?> client =
                    Class.forName("org.apache.ratis.grpc.server.GrpcServerProtocolClient");
            return MethodHandles.privateLookupIn(client, MethodHandles.lookup())
                    .findVarHandle(client, name, ManagedChannel.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis is not the one in the build", e);
        }
    }

    /** Begins to connect. Only after the start of Raft. */
    public void start() {
        thread.start();
    }

    /** Notes the failure of a call that Raft has passed on to the leader. Any thread. */
    public void callFailed(Throwable cause) {
        if (Status.fromThrowable(cause).getCode() == Status.Code.DEADLINE_EXCEEDED) {
            timedOut = true;
        }
    }

    private void loop() {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                try {
                    replaceUnanswered();
                    connectAll(takeRenewal());
                } catch (IOException | RuntimeException e) {
                    LOG.debug("cannot prepare the connections to the voters", e);
                }
            }
        } catch (InterruptedException closed) {
            // The controller is closed.
        }
    }

    private void replaceUnanswered() throws IOException {
        Map<RaftPeerId, Integer> before = unanswered;
        unanswered = new HashMap<>();
        for (RaftPeer follower : view.silentFollowers()) {
            int periods = before.getOrDefault(follower.getId(), 0) + 1;
            unanswered.put(follower.getId(), periods);
            if (periods % SILENT_PERIODS == 0) {
                List<ManagedChannel> old = channels(follower.getId());
                addresses.reconnect(follower);
                // The sender moves to the new connection only when its running call fails.
                old.forEach(ManagedChannel::shutdownNow);
            }
        }
    }

    /** Counts a period, and returns whether the connections to the voters are renewed in it. */
    private boolean takeRenewal() {
        leaderless = view.leader() == null ? leaderless + 1 : 0;
        boolean silent = timedOut || leaderless >= SILENT_PERIODS;
        if (++sinceRenewal < (silent ? SILENT_PERIODS : RENEW_PERIODS)) {
            return false;
        }
        sinceRenewal = 0;
        timedOut = false;
        return true;
    }

    private void connectAll(boolean renew) throws IOException {
        if (view.leads()) {
            return; // the leader's senders connect on their own
        }
        RaftView.Members members = view.members();
        boolean votes = members.isVoter(view.self());
        for (RaftPeer voter : members.voters()) {
            RaftPeerId id = voter.getId();
            if (!id.equals(view.self()) && (votes || id.equals(view.leader()))) {
                connect(id, renew);
            }
        }
    }

    private List<ManagedChannel> channels(RaftPeerId member) throws IOException {
        var rpc = (RaftServerRpcWithProxy<?, ?>) view.division().getRaftServer().getServerRpc();
        Object client = rpc.getProxies().getProxy(member);
        return CHANNELS.stream().map(field -> (ManagedChannel) field.get(client)).toList();
    }

    private void connect(RaftPeerId voter, boolean renew) throws IOException {
        for (ManagedChannel channel : channels(voter)) {
            if (renew) {
                channel.enterIdle(); // running calls keep their connection
            }
            if (channel.getState(true) == ConnectivityState.TRANSIENT_FAILURE) {
                channel.resetConnectBackoff();
            }
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
