package io.hadron.raft.host;

import io.hadron.raft.ControllerConfig;
import io.hadron.raft.ControllerConfig.Listen;
import io.hadron.raft.ControllerStartException;
import io.hadron.raft.ControllerStartException.Reason;
import io.hadron.raft.disk.ControllerDirectory;
import io.hadron.raft.machine.ControllerStateMachine;
import io.hadron.raft.peer.Peers;
import io.hadron.raft.peer.RaftView;
import io.hadron.raft.transport.PromptRpcType;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.jspecify.annotations.Nullable;

/** The Raft server of this node, with checks of its port and its log. */
public final class RaftHost implements Closeable {
    /** Longest wait for Ratis to begin closing itself. */
    private static final int OWN_CLOSE_MS = 2_000;

    private final ControllerStateMachine machine;
    private final Listen listen;
    private final ControllerDirectory directory;
    private final RaftProperties properties;
    private final Parameters parameters;
    private final RaftServer server;
    private final RaftView view;
    private volatile @Nullable RaftInside inside;

    private RaftHost(
            ControllerConfig config, ControllerDirectory directory, ControllerStateMachine machine)
            throws IOException {
        this.listen = config.listen();
        this.parameters = PromptRpcType.parameters(listen.tls());
        this.directory = directory;
        this.machine = machine;
        this.properties = RaftSettings.of(config, directory.raftDir(), directory.isAlone());
        RaftGroupId groupId = RaftGroupId.valueOf(config.identity().clusterId());
        String address = listen.address(listen.port());
        // A stored configuration replaces this one. A node without a stored configuration that does
        // not found the group must not vote, so it starts as a listener.
        RaftPeer self =
                directory.isForming()
                        ? Peers.voter(config.identity().node(), address)
                        : Peers.listener(config.identity().node(), address);
        this.server =
                RaftServer.newBuilder()
                        .setServerId(self.getId())
                        .setGroup(RaftGroup.valueOf(groupId, self))
                        .setProperties(properties)
                        .setParameters(parameters)
                        .setOption(RaftStorage.StartupOption.RECOVER)
                        .setStateMachineRegistry(id -> machine)
                        .build();
        this.view = new RaftView(server, groupId);
    }

    public static RaftHost build(
            ControllerConfig config, ControllerDirectory directory, ControllerStateMachine machine)
            throws IOException {
        return new RaftHost(config, directory, machine);
    }

    public RaftServer server() {
        return server;
    }

    public RaftView view() {
        return view;
    }

    public RaftProperties properties() {
        return properties;
    }

    /** The server's transport parameters. Connections to other nodes must use them too. */
    public Parameters parameters() {
        return parameters;
    }

    /**
     * Starts the server.
     *
     * @param opened the last applied entry in the store
     */
    public void start(TermIndex opened) throws IOException, ControllerStartException {
        checkPort();
        RaftServer.Division division = view.division();
        // The lock holds back votes and entries until the node is prepared and its log is checked.
        synchronized (division) {
            directory.load(server);
            LogInside.useVoteFile(
                    division.getRaftLog(), new VoteFile(division, inside(), directory));
            takeRole(division, opened);
            checkLog(opened);
        }
    }

    private void takeRole(RaftServer.Division division, TermIndex opened) {
        if (division.getInfo().isListener()) {
            inside().pauseElections(true);
            inside().leaveListenerRole();
        } else if (view.isBecomingVoter()) {
            // The node may stand for election only after its change to a voter is committed.
            long change = division.getRaftConf().getLogEntryIndex();
            inside().pauseElections(change > opened.getIndex());
            inside().beginVoting();
        }
    }

    /** Checks that the port is free. Ratis would log three stack traces instead. */
    private void checkPort() throws IOException {
        if (listen.port() != 0) {
            try (ServerSocket probe = new ServerSocket()) {
                probe.setReuseAddress(true);
                probe.bind(new InetSocketAddress(listen.host(), listen.port()));
            }
        }
    }

    /** Checks that the log belongs to the store: it must contain the last applied entry. */
    private void checkLog(TermIndex opened) throws IOException, ControllerStartException {
        RaftLog log = view.division().getRaftLog();
        if (opened.getIndex() < 0) {
            if (log.getStartIndex() > 0) {
                throw damaged("the metadata is missing: the log begins at " + log.getStartIndex());
            }
            return;
        }
        TermIndex found = log.getTermIndex(opened.getIndex());
        if (opened.equals(found)) {
            return;
        } else if (!directory.hasJumpedTo(opened)) {
            throw damaged(difference(opened, found, log));
        }
        TermIndex last = log.getLastEntryTermIndex();
        if (last != null && last.getIndex() < opened.getIndex()) {
            // The process ended after it had installed a fetched state, but before Ratis dropped
            // the older log. Ratis would keep the newest file of that log, and could not append to
            // it.
            long _ = log.onSnapshotInstalled(opened.getIndex()).join();
        }
    }

    private static String difference(TermIndex opened, @Nullable TermIndex found, RaftLog log) {
        String contained =
                "entry "
                        + opened.getIndex()
                        + " of term "
                        + opened.getTerm()
                        + ", which the metadata contains";
        if (found != null) {
            return "the controller's log has term " + found.getTerm() + " instead of " + contained;
        }
        TermIndex last = log.getLastEntryTermIndex();
        return "the controller's log lacks "
                + contained
                + ": it "
                + (last == null
                        ? "is empty"
                        : "has entries " + log.getStartIndex() + " to " + last.getIndex());
    }

    private static ControllerStartException damaged(String what) {
        return new ControllerStartException(
                Reason.DAMAGED,
                what + "; restore both from one backup, or remove the node and add it anew");
    }

    /** The present address of this node for other nodes. */
    public String address() {
        return listen.address(port());
    }

    public int port() {
        return server.getServerRpc().getInetSocketAddress().getPort();
    }

    /** Access to private parts of Ratis. Only after the start. */
    public RaftInside inside() {
        RaftInside known = inside;
        if (known == null) {
            known = new RaftInside(view.division());
            inside = known;
        }
        return known;
    }

    @Override
    public void close() throws IOException {
        // Ratis closes itself after a failed entry. An earlier close would wait forever for that
        // entry.
        for (int ms = 0; ms < OWN_CLOSE_MS && machine.hasFailed() && isAlive(); ms++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        RaftLog log = openedLog();
        if (log != null) {
            LogInside.endEviction(log);
        }
        server.close();
    }

    private @Nullable RaftLog openedLog() {
        try {
            return view.division().getRaftLog();
        } catch (RuntimeException notStarted) {
            return null;
        }
    }

    private boolean isAlive() {
        try {
            return view.division().getInfo().isAlive();
        } catch (RuntimeException notStarted) {
            return false;
        }
    }
}
