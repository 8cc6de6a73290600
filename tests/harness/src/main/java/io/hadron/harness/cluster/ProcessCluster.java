package io.hadron.harness.cluster;

import io.hadron.fixtures.proxy.FaultProxy;
import io.hadron.fixtures.proxy.LinkKind;
import io.hadron.fixtures.proxy.Links;
import io.hadron.fixtures.proxy.SocketOwners;
import io.hadron.fixtures.proxy.Way;
import io.hadron.fixtures.proxy.WayFault;
import io.hadron.launch.LocalPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs the nodes as processes on loopback ports of this machine. */
public final class ProcessCluster implements StartableCluster, Network {
    /** Keeps foreign nodes out of the test cluster. */
    static final String SECRET = "harness-secret-of-no-worth";

    private static final String KAFKA_PORT = "HADRON_KAFKA_ADVERTISED_PORT";

    private final ClusterOptions options;
    private final Path work;
    private final IntFunction<Path> disks;
    private final Links links = new Links();
    private final SocketOwners owners = new SocketOwners();
    private final Map<Integer, Integer> lives = new TreeMap<>();
    private Preparation preparation = node -> {};
    private volatile @Nullable Secrets secrets;

    /** Other threads read this list. */
    private final List<Node> nodes = new CopyOnWriteArrayList<>();

    private final List<List<FaultProxy>> proxies = new ArrayList<>();

    /**
     * Creates a cluster without starting it.
     *
     * @param work directory for the nodes' configuration and output
     * @param disks returns the data directory of each node
     */
    public ProcessCluster(ClusterOptions options, Path work, IntFunction<Path> disks) {
        this.options = options;
        this.work = work;
        this.disks = disks;
    }

    /** Creates a cluster without starting it. All data is in the work directory. */
    public ProcessCluster(ClusterOptions options, Path work) {
        this(options, work, index -> work.resolve("data-" + (index + 1)));
    }

    @Override
    public void preparing(Preparation value) {
        preparation = value;
    }

    @Override
    public void start() throws IOException, InterruptedException {
        if (options.secure()) {
            secrets = new Secrets(work.resolve("certs"));
        }
        for (int i = 0; i < options.nodes(); i++) {
            prepare();
            if (i == 0) {
                node(0).start();
            } else {
                node(i).begin();
            }
        }
        for (Node node : nodes) {
            node.awaitReady();
        }
        if (options.secure()) {
            secrets().readAdminToken(node(0));
        }
    }

    @Override
    public Secrets secrets() {
        return Objects.requireNonNullElseGet(secrets, StartableCluster.super::secrets);
    }

    @Override
    public String url(IntPredicate which) {
        return (options.secure() ? "hadron+tls://" : "hadron://") + addresses(which);
    }

    @Override
    public Contact contact(IntPredicate which) {
        return options.secure()
                ? new Contact(
                        url(which), secrets().adminToken(), secrets().tls(), kafkaSettings(which))
                : new Contact(url(which), null, null, kafkaSettings(which));
    }

    private Map<String, String> kafkaSettings(IntPredicate which) {
        if (!options.hasKafka()) {
            return Map.of();
        }
        Map<String, String> all =
                new TreeMap<>(options.secure() ? secrets().kafkaSettings() : Map.of());
        all.put(
                "bootstrap.servers",
                nodes.stream()
                        .filter(node -> which.test(node.index()))
                        .map(node -> "127.0.0.1:" + node.setting(KAFKA_PORT))
                        .collect(Collectors.joining(",")));
        return all;
    }

    @Override
    public Node add() throws IOException, InterruptedException {
        Node node = prepare();
        node.start();
        return node;
    }

    private Node prepare() throws IOException, InterruptedException {
        int index = nodes.size();
        int client = LocalPorts.free();
        int controller = LocalPorts.free();
        int peer = LocalPorts.free();
        Map<LinkKind, FaultProxy> before = new EnumMap<>(LinkKind.class);
        if (options.proxied()) {
            before.put(LinkKind.CLIENT, proxy(index, LinkKind.CLIENT, client));
            before.put(LinkKind.CONTROLLER, proxy(index, LinkKind.CONTROLLER, controller));
            before.put(LinkKind.PEER, proxy(index, LinkKind.PEER, peer));
        }
        proxies.add(new ArrayList<>(before.values()));
        FaultProxy front = before.get(LinkKind.CLIENT);
        int advertised = front == null ? client : front.port();
        var node =
                new ProcessNode(
                        index, advertised, disks.apply(index), work, pid -> noteOwner(index, pid));
        node.set("HADRON_NODE_ID", node.name());
        node.set("HADRON_NODE_DATA", node.data().toString());
        node.set("HADRON_LISTEN_PORT", Integer.toString(client));
        node.set("HADRON_ADMIN_PORT", "0");
        node.set("HADRON_CONTROLLER_PORT", Integer.toString(controller));
        if (front != null) {
            node.set("HADRON_LISTEN_ADVERTISED_PORT", Integer.toString(advertised));
        }
        settingsOfMany(node, peer, before);
        if (options.hasKafka()) {
            addKafkaPort(node);
        }
        if (options.secure()) {
            node.set("HADRON_SECURITY_MODE", "required");
            node.set("HADRON_CLUSTER_SECRET", secrets().clusterSecret());
            secrets().certify(node);
        }
        options.settings().forEach(node::set);
        preparation.prepare(node);
        nodes.add(node);
        return node;
    }

    private void addKafkaPort(Node node) {
        int port = LocalPorts.free();
        node.set("HADRON_KAFKA_PORT", Integer.toString(port));
        if (options.proxied()) {
            FaultProxy front = proxy(node.index(), LinkKind.CLIENT, port);
            proxies.get(node.index()).add(front);
            port = front.port();
        }
        node.set(KAFKA_PORT, Integer.toString(port));
    }

    private void settingsOfMany(Node node, int peer, Map<LinkKind, FaultProxy> before) {
        node.set("HADRON_PEER_PORT", Integer.toString(peer));
        node.set("HADRON_CLUSTER_SECRET", SECRET);
        advertise(node, "HADRON_PEER_ADVERTISED", before.get(LinkKind.PEER));
        advertise(node, "HADRON_CONTROLLER_ADVERTISED", before.get(LinkKind.CONTROLLER));
        if (!nodes.isEmpty()) {
            node.set("HADRON_CLUSTER_JOIN", "127.0.0.1:" + node(0).port());
        }
    }

    private static void advertise(Node node, String variable, @Nullable FaultProxy proxy) {
        if (proxy != null) {
            node.set(variable, "127.0.0.1:" + proxy.port());
        }
    }

    private FaultProxy proxy(int index, LinkKind kind, int target) {
        return new FaultProxy(index, kind, target, links, owners);
    }

    @Override
    public void renew(Node node) throws IOException {
        node.wipe();
        int life = lives.merge(node.index(), 2, (known, _) -> known + 1);
        node.set("HADRON_NODE_ID", node.name() + "-" + life);
        node.set("HADRON_CLUSTER_JOIN", addresses(other -> other != node.index()));
    }

    @Override
    public List<Node> nodes() {
        return List.copyOf(nodes);
    }

    @Override
    public Network network() {
        if (!options.proxied()) {
            throw new IllegalStateException("faults of the network need a proxied cluster");
        }
        return this;
    }

    @Override
    public void fault(int from, int to, LinkKind kind, WayFault fault) {
        links.set(new Way(from, to, kind), fault);
    }

    @Override
    public void reset(int one, int other) {
        if (one > Way.OUTSIDE) {
            proxies.get(one).forEach(proxy -> proxy.reset(other));
        }
        if (other > Way.OUTSIDE) {
            proxies.get(other).forEach(proxy -> proxy.reset(one));
        }
    }

    @Override
    public int client(long pid) {
        int index = Way.OUTSIDE - Math.toIntExact(pid);
        noteOwner(index, pid);
        return index;
    }

    private void noteOwner(int index, long pid) {
        ProcessHandle.of(pid).ifPresent(process -> owners.isNow(index, process));
    }

    @Override
    public void heal() {
        links.heal();
    }

    @Override
    public long hits() {
        return links.hits();
    }

    @Override
    public void close() throws InterruptedException {
        for (Node node : nodes) {
            if (node.isAlive()) {
                node.kill();
            }
        }
        links.heal();
        proxies.forEach(each -> each.forEach(FaultProxy::close));
    }
}
