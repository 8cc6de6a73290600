package io.hadron.harness.scenario;

import static io.hadron.harness.workload.WorkloadSpec.STREAM;
import static io.hadron.harness.workload.WorkloadSpec.USUAL;

import io.hadron.client.HadronClient;
import io.hadron.fixtures.proxy.LinkKind;
import io.hadron.fixtures.proxy.WayFault;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.ClusterView;
import io.hadron.harness.cluster.Network;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.workload.Producer;
import java.time.Duration;
import java.util.List;

/**
 * F04: a leader is cut off until another node leads, then reconnected to one follower, which now
 * follows the new leader. One producer knows only the old leader and keeps writing to it, while all
 * others write to the new one. So both leaders receive writes, but only the new one may commit
 * them.
 */
final class DeposedLeader {
    /**
     * Number of writes that the old leader receives and cannot commit. They are sent at once, since
     * the client soon learns of the new leader.
     */
    private static final int TAKEN = 100;

    /** A node that has lost the controller answers new clients slowly. */
    private static final Duration TAKEN_WITHIN = Duration.ofSeconds(30);

    private DeposedLeader() {}

    static void play(Trial trial) throws Exception {
        Stage stage = trial.stage(ClusterOptions.proxied(3), USUAL);
        for (int round = 0; round < trial.rounds(); round++) {
            Node node = stage.leader();
            int kept = stage.another(node).index();
            stage.outageMs(() -> stage.cluster().isolate(node.index()));
            stage.expectDeposed(node);
            Producer held = writeTo(stage, node);
            trial.expect(
                    Stage.await(TAKEN_WITHIN, () -> held.open() >= TAKEN),
                    "the fault had no effect: nobody writes to the old leader");
            Network network = stage.cluster().network();
            network.fault(node.index(), kept, LinkKind.PEER, WayFault.NONE);
            network.fault(kept, node.index(), LinkKind.PEER, WayFault.NONE);
            int before = held.open();
            stage.awaitTraffic(1_000);
            trial.note(
                    String.format(
                            "%s, no longer the leader, has %d open writes when it is reconnected to a"
                                    + " follower, and %d later",
                            node.name(), before, held.open()));
            stage.heal(true);
            held.finish();
            stage.awaitServing();
            stage.awaitWhole();
        }
        Replicas.finish(trial, stage);
    }

    /** Adds a producer for the partitions that the node still believes to lead. */
    private static Producer writeTo(Stage stage, Node node) {
        try (HadronClient asked = stage.connect(node.index())) {
            List<Integer> led = new ClusterView(stage.cluster(), asked).ledBy(node, STREAM);
            if (led.isEmpty()) {
                throw new IllegalStateException(
                        node.name() + " does not believe to lead any partition");
            }
            return stage.produceThrough(node, led, 2 * TAKEN);
        }
    }
}
