package io.hadron.harness.soak;

import io.hadron.client.admin.NodeMode;
import io.hadron.fixtures.proxy.WayFault;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.soak.load.Fault;
import io.hadron.harness.soak.load.Load;
import io.hadron.harness.soak.load.Site;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * The faults of the nodes and their network.
 *
 * @param steady the node that is never restarted after the upgrade, because a restart would hide
 *     its leaks
 */
record NodeFaults(Site site, Node steady, List<Load> loads) {
    private static final WayFault SLOW =
            new WayFault(false, Duration.ofMillis(30), Duration.ofMillis(30), 2, 0);

    List<Fault> all() {
        return List.of(
                new Fault(
                        "kill -9 of a node",
                        random -> restart(oneMortal(random), true, Fault.length(random))),
                new Fault("kill -9 of two nodes", _ -> restart(mortals(), true, Duration.ZERO)),
                new Fault(
                        "stop of a node",
                        random -> restart(oneMortal(random), false, Fault.length(random))),
                new Fault("frozen node", this::freeze),
                new Fault("drained node", this::drain),
                network("isolated node", (one, _) -> site.cluster().isolate(one)),
                network("cut between two nodes", site.network()::cut),
                network(
                        "one-way cut",
                        (one, other) -> site.network().fault(one, other, WayFault.BLOCKED)),
                network(
                        "slow, lossy network",
                        (one, other) -> site.network().fault(one, other, SLOW)),
                network("reset connections", site.network()::reset));
    }

    String upgrade(Node node, boolean kill) throws Exception {
        node.install("");
        node.set("HADRON_TIER_DELETE_AFTER", "1s"); // the old build refuses the variable
        return restart(List.of(node), kill, Duration.ZERO);
    }

    /** A node that only follows would not show the leaks of leaders. */
    void keepSteadyNodeBusy() {
        if (site.view().describe(steady).leaders() == 0) {
            site.client().admin().rebalance();
        }
    }

    private String restart(List<Node> nodes, boolean kill, Duration absence) throws Exception {
        for (Node node : nodes) {
            if (kill) {
                loads.forEach(Load::beforeKill);
                node.kill();
            } else {
                int code = node.stop();
                site.expect(code == 0, node.name() + " stops with " + code);
            }
        }
        Thread.sleep(absence);
        for (Node node : nodes) {
            node.begin();
        }
        for (Node node : nodes) {
            node.awaitReady(Site.PATIENCE);
        }
        return nodes.stream().map(Node::name).collect(Collectors.joining(", "));
    }

    private String freeze(Random random) throws Exception {
        Node node = any(random);
        node.pause();
        Thread.sleep(Fault.length(random));
        node.resume();
        return node.name();
    }

    private String drain(Random random) throws Exception {
        Node node = any(random);
        String id = site.view().describe(node).id();
        site.client().admin().nodeMode(id, NodeMode.DRAINING);
        site.await(
                () -> "the drain of " + node.name() + " does not end",
                () -> site.view().describe(node).leaders() == 0);
        site.client().admin().nodeMode(id, NodeMode.ACTIVE);
        site.client().admin().rebalance();
        return node.name();
    }

    private Fault network(String name, BiConsumer<Integer, Integer> fault) {
        return new Fault(
                name,
                random -> {
                    Node one = any(random);
                    Node other =
                            site.cluster()
                                    .node(site.cluster().others(one.index())[random.nextInt(2)]);
                    site.disturb(
                            () -> fault.accept(one.index(), other.index()), Fault.length(random));
                    return one.name() + ", " + other.name();
                });
    }

    private Node any(Random random) {
        return site.cluster().node(random.nextInt(site.cluster().size()));
    }

    private List<Node> mortals() {
        return site.cluster().nodes().stream().filter(node -> !node.equals(steady)).toList();
    }

    private List<Node> oneMortal(Random random) {
        return List.of(mortals().get(random.nextInt(2)));
    }
}
