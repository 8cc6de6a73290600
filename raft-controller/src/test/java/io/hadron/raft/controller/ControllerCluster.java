package io.hadron.raft.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.ControllerListener;
import io.hadron.core.cluster.controller.ControllerMember;
import io.hadron.core.cluster.controller.MembershipResult;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.NodeId;
import io.hadron.launch.LocalPorts;
import io.hadron.raft.ClusterController;
import io.hadron.raft.ControllerConfig;
import io.hadron.raft.ControllerConfig.Identity;
import io.hadron.raft.ControllerConfig.Listen;
import io.hadron.raft.ControllerConfig.Mode;
import io.hadron.raft.ControllerConfig.Timing;
import io.hadron.raft.ControllerHooks;
import io.hadron.raft.ControllerMetrics;
import io.hadron.raft.ControllerTls;
import io.hadron.raft.LeaderDuty;
import io.hadron.raft.host.RaftHost;
import io.hadron.raft.machine.ControllerStateMachine;
import io.hadron.storage.MetadataStore;
import io.hadron.storage.rocksdb.RocksMetadataStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;

/** Several controllers in this process, each on a fixed port of the loopback. */
public final class ControllerCluster implements AutoCloseable {

    public static final Timing QUICK =
            new Timing(Duration.ofMillis(300), Duration.ofSeconds(10), 50_000, 10_000);

    /** For tests that expect no election. With {@link #QUICK}, a busy machine causes some. */
    public static final Timing CALM =
            new Timing(Duration.ofSeconds(2), Duration.ofSeconds(10), 50_000, 10_000);

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Path dir;
    private final Timing timing;
    private final Map<Integer, Integer> ports = new TreeMap<>();
    private final Map<Integer, Node> nodes = new TreeMap<>();

    /** Comes between the next nodes that start and their stores. */
    UnaryOperator<MetadataStore> stores = UnaryOperator.identity();

    /** The TLS of each node at its next start. */
    final Map<Integer, ControllerTls> tls = new TreeMap<>();

    /** Gives the port by which the others reach a node's port. */
    IntUnaryOperator route = port -> port;

    public ControllerCluster(Path dir, Timing timing) {
        this.dir = dir;
        this.timing = timing;
    }

    /** Nodes 1 to {@code voters} vote, {@code listeners} more do not. */
    public static ControllerCluster of(Path dir, Timing timing, int voters, int listeners)
            throws Exception {
        return new ControllerCluster(dir, timing).form(voters, listeners);
    }

    ControllerCluster form(int voters, int listeners) throws Exception {
        start(1, Mode.BOOTSTRAP);
        run(1, Wishes.nodeStarted(1));
        for (int i = 2; i <= voters + listeners; i++) {
            join(i);
            if (i <= voters) {
                done(controller(i).promote(new NodeId(i)));
            }
        }
        return this;
    }

    /** One node with its listener's notes. */
    public static final class Node implements ControllerListener, LeaderDuty {
        final List<MetadataEvent> events = new CopyOnWriteArrayList<>();
        public final List<Throwable> fatal = new CopyOnWriteArrayList<>();
        public final List<String> duties = new CopyOnWriteArrayList<>();
        final List<MetadataView> replaced = new CopyOnWriteArrayList<>();
        volatile ClusterController controller;

        /** Runs while an entry with events is applied. */
        volatile Runnable applying = () -> {};

        @Override
        public void onOpened(MetadataView state) {}

        @Override
        public void onReplaced(MetadataView state) {
            replaced.add(state);
        }

        @Override
        public void onEvents(MetadataView state, List<MetadataEvent> happened) {
            applying.run();
            events.addAll(happened);
        }

        @Override
        public void begin() {
            duties.add("begin");
        }

        @Override
        public void end() {
            duties.add("end");
        }
    }

    String address(int node) {
        Integer port = ports.get(node);
        if (port == null) {
            port = LocalPorts.free();
            ports.put(node, port);
        }
        return "127.0.0.1:" + route.applyAsInt(port);
    }

    /** A node that is not there yet will be where another one was. */
    void takePlace(int node, int of) {
        ports.put(node, ports.get(of));
    }

    /** A node that is down will be at a port where it never was. */
    void move(int node) {
        ports.remove(node);
    }

    /** Two nodes that are down will each be where the other one was. */
    void swap(int one, int other) {
        ports.put(one, ports.put(other, ports.get(one)));
    }

    /** As a node does that starts and can not register yet. */
    void tell(int node, int of) {
        controller(node).located(new NodeId(of), 1, address(of));
    }

    public Path dir(int node) {
        return dir.resolve("node" + node);
    }

    public Node start(int node, Mode mode) throws Exception {
        return start(node, mode, timing);
    }

    private ControllerConfig config(int node, Mode mode, Timing timing) {
        address(node);
        Map<NodeId, String> peers = new TreeMap<>();
        for (int known : ports.keySet()) {
            if (known != node) {
                peers.put(new NodeId(known), address(known));
            }
        }
        Identity identity = new Identity(Wishes.CLUSTER, new NodeId(node), new UUID(0x5555, node));
        return new ControllerConfig(
                dir(node).resolve("controller"),
                identity,
                mode,
                new Listen("127.0.0.1", ports.get(node), address(node), tls.get(node)),
                peers,
                timing);
    }

    private MetadataStore store(int node) throws IOException {
        return stores.apply(
                RocksMetadataStore.open(Files.createDirectories(dir(node).resolve("metadata"))));
    }

    /** A node that is down, to take the cluster over. */
    ForcedController force(int node) throws Exception {
        return ForcedController.open(config(node, Mode.RESTART, timing), store(node), new Node());
    }

    Node start(int node, Mode mode, Timing timing) throws Exception {
        Node started = new Node();
        started.controller =
                RatisController.start(
                        config(node, mode, timing),
                        store(node),
                        new ControllerHooks(
                                started, started.fatal::add, ControllerMetrics.NONE, started));
        nodes.put(node, started);
        return started;
    }

    public Node restart(int node) throws Exception {
        stop(node);
        return start(node, Mode.RESTART);
    }

    public void stop(int node) {
        Node running = nodes.remove(node);
        if (running != null) {
            running.controller.close();
        }
    }

    /** A new node that is a listener when this returns. */
    public Node join(int node) throws Exception {
        Node started = start(node, Mode.JOIN);
        done(started.controller.addListener(new NodeId(node), address(node)));
        assertThat(started.controller.awaitReady(PATIENCE)).isTrue();
        return started;
    }

    static List<ControllerMember> done(CompletionStage<MembershipResult> change) throws Exception {
        MembershipResult result = change.toCompletableFuture().get(60, TimeUnit.SECONDS);
        assertThat(result).isInstanceOf(MembershipResult.Changed.class);
        return ((MembershipResult.Changed) result).members();
    }

    public Node node(int node) {
        return nodes.get(node);
    }

    Map<Integer, Node> nodes() {
        return nodes;
    }

    public ClusterController controller(int node) {
        return nodes.get(node).controller;
    }

    public SubmitResult submit(int node, MetadataCommand command) throws Exception {
        return controller(node).submit(command).toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    public MetadataOutcome run(int node, MetadataCommand command) throws Exception {
        SubmitResult result = submit(node, command);
        assertThat(result).isInstanceOf(SubmitResult.Done.class);
        return ((SubmitResult.Done) result).outcome();
    }

    public int leader() throws Exception {
        int[] found = {0};
        await(
                "a leader",
                () -> {
                    found[0] =
                            nodes.entrySet().stream()
                                    .filter(node -> node.getValue().controller.isLeader())
                                    .mapToInt(Map.Entry::getKey)
                                    .findAny()
                                    .orElse(0);
                    return found[0] != 0;
                });
        return found[0];
    }

    public int follower() throws Exception {
        int leader = leader();
        return nodes.keySet().stream().filter(node -> node != leader).findFirst().orElseThrow();
    }

    List<Integer> others(int node) {
        return nodes.keySet().stream().filter(other -> other != node).toList();
    }

    public RaftHost raft(int node) {
        return ((RatisController) controller(node)).raft();
    }

    public ControllerStateMachine machine(int node) {
        return ((RatisController) controller(node)).machine();
    }

    /**
     * All running nodes have the same state at the same place of the log. The log may still grow: a
     * command whose sender was answered can have a second attempt under way.
     */
    public void assertEqualStates() throws Exception {
        long version = 0;
        for (Node node : nodes.values()) {
            MetadataView fresh =
                    node.controller.fresh().toCompletableFuture().get(30, TimeUnit.SECONDS);
            version = Math.max(version, ((MetadataState) fresh).version());
        }
        long newest = version;
        List<MetadataState> states = new ArrayList<>();
        await(
                "all at one place, " + newest + " or later",
                () -> {
                    states.clear();
                    nodes.values().forEach(node -> states.add(state(node)));
                    long first = states.getFirst().version();
                    return first >= newest
                            && states.stream().allMatch(state -> state.version() == first);
                });
        assertThat(states.stream().map(MetadataState::digest).distinct())
                .as("digests of the states at %d", states.getFirst().version())
                .hasSize(1);
    }

    public static MetadataState state(Node node) {
        return (MetadataState) node.controller.current();
    }

    public void assertNothingFatal() {
        nodes.forEach((id, node) -> assertThat(node.fatal).as("node %d", id).isEmpty());
    }

    public static void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() > end) {
                fail("not within " + PATIENCE + ": " + what);
            }
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }

    @Override
    public void close() {
        List.copyOf(nodes.keySet()).forEach(this::stop);
    }
}
