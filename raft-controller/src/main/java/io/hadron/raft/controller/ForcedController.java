package io.hadron.raft.controller;

import io.hadron.core.cluster.MetadataCommand.ForceController;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.ControllerListener;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.NodeId;
import io.hadron.raft.ClusterController;
import io.hadron.raft.ControllerConfig;
import io.hadron.raft.ControllerConfig.Listen;
import io.hadron.raft.ControllerHooks;
import io.hadron.raft.ControllerMetrics;
import io.hadron.raft.ControllerStartException;
import io.hadron.raft.peer.Peers;
import io.hadron.raft.peer.RaftView;
import io.hadron.raft.peer.RaftView.Members;
import io.hadron.storage.MetadataStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.LogInfoProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.GroupInfoRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Takes over a cluster whose controller has lost the majority of its voters for good. This node's
 * copy of the metadata becomes the cluster's metadata, and this node the only voter.
 *
 * <p>The node itself must be down. Other nodes cannot reach this controller, so it decides nothing
 * before {@link #force} has skipped all terms and ids that the lost majority may have given out.
 * Blocks; not thread-safe.
 */
public final class ForcedController implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** Raft terms to skip: the lost majority may have had leaders that this node does not know. */
    private static final long TERMS = 1_000_000;

    private static final int QUESTIONS = 3;
    private static final long PAUSE_MS = 1_000;

    private final RatisController controller;
    private final RaftView view;
    private final AtomicReference<Throwable> failure;

    private ForcedController(RatisController controller, AtomicReference<Throwable> failure) {
        this.controller = controller;
        this.view = controller.raft().view();
        this.failure = failure;
    }

    /**
     * Opens the controller of a node that is down. The controller neither votes nor leads before
     * {@link #force}.
     *
     * @param config the settings of the node's next start
     * @param store the opened metadata; closed with this controller, also if opening fails
     * @param listener may refuse the metadata with an exception
     */
    public static ForcedController open(
            ControllerConfig config, MetadataStore store, ControllerListener listener)
            throws ControllerStartException {
        Listen hidden =
                new Listen("127.0.0.1", 0, config.listen().advertised(), config.listen().tls());
        ControllerConfig settings =
                new ControllerConfig(
                        config.dir(),
                        config.identity(),
                        ControllerConfig.Mode.FORCE,
                        hidden,
                        config.peers(),
                        config.timing());
        AtomicReference<Throwable> failure = new AtomicReference<>();
        ControllerHooks hooks = new ControllerHooks(listener, failure::set, ControllerMetrics.NONE);
        return new ForcedController(
                (RatisController) RatisController.start(settings, store, hooks), failure);
    }

    /**
     * The state of the other members.
     *
     * @param lost voters that do not answer
     * @param silent listeners that do not answer; they may come back
     * @param further members that answer and have later log entries than this node
     * @param hasMajority a majority of the voters answers, so no takeover is needed
     */
    public record Others(
            Set<NodeId> lost, Set<NodeId> silent, Set<NodeId> further, boolean hasMajority) {
        public Others {
            lost = new TreeSet<>(lost);
            silent = new TreeSet<>(silent);
            further = new TreeSet<>(further);
        }
    }

    /** The metadata on this node. */
    public MetadataView metadata() {
        return controller.current();
    }

    /** See {@link ClusterController#located}. */
    public void located(NodeId node, long session, String address) {
        controller.located(node, session, address);
    }

    /** Asks the other members for the end of their logs. Takes up to 15 s. */
    public Others ask() throws ControllerStartException {
        try {
            Members members = view.members();
            TermIndex own = lastHere();
            Map<NodeId, TermIndex> answers = askAll(others(members));
            answers.put(Peers.node(view.self()), own);
            Set<NodeId> lost = new TreeSet<>(nodes(members.voters()));
            lost.removeAll(answers.keySet());
            Set<NodeId> silent = new TreeSet<>(nodes(members.listeners()));
            silent.removeAll(answers.keySet());
            Set<NodeId> further = new TreeSet<>();
            answers.forEach((node, last) -> {
                if (last.compareTo(own) > 0) {
                    further.add(node);
                }
            });
            return new Others(
                    union(lost, controller.directory().givenUp()),
                    silent,
                    further,
                    hasMajority(members, answers.keySet()));
        } catch (IOException e) {
            throw unfinished(e.toString());
        }
    }

    private static Set<NodeId> union(Set<NodeId> some, Set<NodeId> others) {
        Set<NodeId> all = new TreeSet<>(some);
        all.addAll(others);
        return all;
    }

    private boolean hasMajority(Members members, Set<NodeId> there) throws IOException {
        Collection<RaftPeer> before = view.division().getRaftConf().getPreviousPeers();
        boolean alone = nodes(members.voters()).equals(List.of(Peers.node(view.self())));
        boolean forced = controller.directory().isForced();
        boolean majority =
                isMajority(nodes(members.voters()), there)
                        && (before.isEmpty() || isMajority(nodes(before), there));
        if (majority && forced && !alone) {
            // An earlier takeover was interrupted before it took effect, and the majority is
            // back.
            controller.directory().endForce();
        }
        return majority && !(forced && alone);
    }

    /** The last log entry of each member that answers. */
    private Map<NodeId, TermIndex> askAll(List<RaftPeer> members) {
        Map<NodeId, TermIndex> answers = new ConcurrentSkipListMap<>();
        try (ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor()) {
            for (RaftPeer member : members) {
                calls.execute(() -> {
                    TermIndex last = patientlyAsk(member);
                    if (last != null) {
                        answers.put(Peers.node(member.getId()), last);
                    }
                });
            }
        }
        return answers;
    }

    private @Nullable TermIndex patientlyAsk(RaftPeer member) {
        TermIndex last = lastOf(member);
        for (int i = 1; i < QUESTIONS && last == null; i++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
            last = lastOf(member);
        }
        return last;
    }

    private List<RaftPeer> others(Members members) {
        List<RaftPeer> others = new ArrayList<>(members.voters());
        others.addAll(members.listeners());
        others.removeIf(peer -> peer.getId().equals(view.self()));
        return others;
    }

    private static List<NodeId> nodes(Collection<RaftPeer> peers) {
        return peers.stream().map(peer -> Peers.node(peer.getId())).toList();
    }

    private static boolean isMajority(List<NodeId> voters, Set<NodeId> there) {
        return voters.stream().filter(there::contains).count() > voters.size() / 2;
    }

    private TermIndex lastHere() {
        TermIndex last = view.division().getRaftLog().getLastEntryTermIndex();
        return last == null ? controller.machine().place() : last;
    }

    /** The last log entry of a member, or null if the member does not answer. */
    private @Nullable TermIndex lastOf(RaftPeer member) {
        try {
            GroupInfoRequest question =
                    new GroupInfoRequest(ClientId.randomId(), member.getId(), view.groupId(), 1);
            if (!(controller.link().call(member, question) instanceof GroupInfoReply reply)
                    || !reply.getRoleInfoProto()
                            .getSelf()
                            .getId()
                            .equals(member.getId().toByteString())) {
                return null; // another node has this address now
            }
            LogInfoProto log = reply.getLogInfoProto();
            TermIndexProto last = log.hasLastEntry() ? log.getLastEntry() : log.getLastSnapshot();
            return TermIndex.valueOf(last);
        } catch (IOException silent) {
            return null;
        }
    }

    /**
     * Takes the cluster over. If this is interrupted, the node does not start until the takeover is
     * repeated.
     *
     * @throws ControllerStartException if the takeover failed before its end
     */
    public void force(ForceController command)
            throws ControllerStartException, InterruptedException {
        Members next = members(command.lost());
        try {
            controller.directory().beginForce(command.lost());
            controller.raft().inside().electAmong(next, TERMS);
            if (!controller.awaitReady(PATIENCE)) {
                throw unfinished("this node was not elected");
            }
            SubmitResult result = controller.submit(command).toCompletableFuture().join();
            if (!(result instanceof SubmitResult.Done)) {
                throw unfinished(result.toString());
            }
            controller.directory().endForce();
        } catch (IOException e) {
            throw unfinished(e.toString());
        }
    }

    private ControllerStartException unfinished(String why) {
        Throwable cause = failure.get();
        return new ControllerStartException(
                ControllerStartException.Reason.UNFINISHED,
                cause == null ? why : why + "; the controller failed: " + cause);
    }

    /**
     * This node as the only voter. The remaining members become listeners, and may be promoted
     * later.
     */
    private Members members(List<NodeId> lost) throws ControllerStartException {
        Members known = view.members();
        RaftPeer self = known.find(view.self());
        if (self == null) {
            throw new ControllerStartException(
                    ControllerStartException.Reason.FAILED,
                    "this node was removed from the cluster controller and cannot take the cluster over");
        }
        List<RaftPeer> listeners =
                others(known).stream()
                        .filter(peer -> !lost.contains(Peers.node(peer.getId())))
                        .map(peer -> Peers.listener(Peers.node(peer.getId()), peer.getAddress()))
                        .toList();
        return new Members(
                List.of(Peers.voter(Peers.node(view.self()), self.getAddress())), listeners);
    }

    @Override
    public void close() {
        controller.close();
    }
}
