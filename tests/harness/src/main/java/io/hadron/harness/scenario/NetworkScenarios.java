package io.hadron.harness.scenario;

import static io.hadron.harness.workload.WorkloadSpec.USUAL;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.GroupInfo;
import io.hadron.fixtures.proxy.LinkKind;
import io.hadron.fixtures.proxy.Way;
import io.hadron.fixtures.proxy.WayFault;
import io.hadron.harness.cluster.Cluster;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.workload.WorkloadSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong clocks, pauses and network faults: F85 to F88, F121 and F127. */
final class NetworkScenarios {
    /**
     * A long pause leads to a new leader. The cluster waits 1.5 s before it replaces a silent
     * leader, and longer if the node also led the controller.
     */
    private static final double PAUSE_BAR_MS = 3_500;

    /** Broken connections are opened again over bad links, and a write needs two of three nodes. */
    private static final double LINKS_BAR_MS = 3_500;

    private static final Duration DELIVERED_WITHIN = Duration.ofSeconds(30);

    private NetworkScenarios() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F85",
                        "wall clocks up to four days apart, which jump while nodes run",
                        "P1 C7, no early expiry",
                        3,
                        SkewedClocks::play,
                        Need.COMPILER),
                Scenario.of(
                        "F86",
                        "pauses like those of a garbage collector, 0.1 s to 20 s, on random nodes",
                        "P1 V2",
                        20,
                        NetworkScenarios::pauses),
                Scenario.of(
                        "F87",
                        "loss, one-way loss, resets and slow links",
                        "P1 V2",
                        10,
                        NetworkScenarios::badLinks),
                Scenario.of(
                        "F88",
                        "swizzle: links cut one by one, healed in another order",
                        "P1 V1",
                        20,
                        NetworkScenarios::swizzle),
                Scenario.of(
                        "F121",
                        "records and a group; a leader is killed, frozen and cut off",
                        "P1-P7 C1-C7 V1",
                        3,
                        NetworkScenarios::loseLeaders),
                Scenario.of(
                        "F127",
                        "one clock of three is 40 days ahead or behind: after a jump, at a start, and"
                                + " while leaders change",
                        "no early timeout, delay or repeat",
                        1,
                        OneWrongClock::play,
                        Need.COMPILER));
    }

    private static void loseLeaders(Trial trial) throws Exception {
        Stage stage = trial.stage(ClusterOptions.proxied(3), USUAL.withRate(100));
        for (int round = 0; round < trial.rounds(); round++) {
            NodeFault.strikeLeaders(
                    trial,
                    stage,
                    WorkloadSpec.STREAM,
                    () -> awaitDeliveries(trial, stage.client()));
        }
        for (int partition = 0; partition < USUAL.partitions(); partition++) {
            cutOffOnlyContact(trial, stage, stage.leader(WorkloadSpec.STREAM, partition).index());
        }
        stage.finish();
    }

    /** A leader that is cut off must not pass off its last figures as those of the group. */
    private static void cutOffOnlyContact(Trial trial, Stage stage, int leader) throws Exception {
        try (HadronClient client = stage.connect(leader)) {
            // The client learns the other nodes here. A container's cut takes its only address too.
            awaitDeliveries(trial, client);
            var _ = stage.outageMs(() -> stage.cluster().isolate(leader));
            awaitDeliveries(trial, client);
        }
        stage.heal(true);
        stage.awaitWhole();
    }

    /** Waits until the group has got new records of every partition. */
    private static void awaitDeliveries(Trial trial, HadronClient client)
            throws InterruptedException {
        Map<Integer, Long> ends = new TreeMap<>();
        Set<Integer> served = new TreeSet<>();
        boolean all =
                Stage.await(
                        DELIVERED_WITHIN,
                        () -> {
                            for (var partition :
                                    client.admin().group(WorkloadSpec.GROUP).partitions()) {
                                GroupInfo.Offsets now = partition.offsets();
                                if (now.head()
                                        > ends.computeIfAbsent(
                                                partition.index(), _ -> now.committedEnd())) {
                                    served.add(partition.index());
                                }
                            }
                            return served.size() == USUAL.partitions();
                        });
        trial.expect(all, "V1: the group gets new records only of the partitions " + served);
    }

    static void pauses(Trial trial) throws Exception {
        Stage stage = trial.stage(ClusterOptions.direct(trial.nodes()), USUAL);
        long longest = 0;
        for (int round = 0; round < trial.rounds(); round++) {
            Node node = stage.cluster().node(trial.random().nextInt(stage.cluster().size()));
            long ms = pauseMs(trial.random(), trial.isShort() ? 1_000 : 20_000);
            longest = Math.max(longest, ms);
            double outageMs =
                    stage.outageMs(() -> {
                        node.pause();
                        Thread.sleep(ms);
                        node.resume();
                    });
            trial.say(
                    "round %d: %s paused for %d ms, %.0f ms without writes"
                            .formatted(round, node.name(), ms, outageMs));
            trial.expectShortPause(
                    trial.nodes() == 1 || outageMs <= PAUSE_BAR_MS,
                    "V2: a pause of %d ms stops writes for %.0f ms".formatted(ms, outageMs));
            stage.awaitTraffic(50);
        }
        trial.note("the longest pause took " + longest + " ms");
        stage.finish();
    }

    /** Returns a random pause. Short pauses are frequent, long ones rare. */
    private static long pauseMs(Random random, double longest) {
        return (long) (100 * Math.pow(longest / 100, random.nextDouble()));
    }

    static void badLinks(Trial trial) throws Exception {
        Stage stage = trial.stage(ClusterOptions.proxied(trial.nodes()), USUAL);
        for (int round = 0; round < trial.rounds(); round++) {
            long before = stage.cluster().network().hits();
            int node = stage.leader().index();
            int kind = round % 4;
            double ms =
                    stage.outageMs(() -> {
                        makeBad(trial, stage.cluster(), node, kind);
                        stage.awaitTraffic(100);
                        Thread.sleep(trial.isShort() ? 500 : 5_000);
                    });
            long hits = stage.cluster().network().hits() - before;
            trial.expect(hits > 0, "the fault had no effect");
            trial.say(
                    "round %d: %d pieces of data met a fault, %.0f ms".formatted(round, hits, ms));
            trial.expectShortPause(
                    ms <= LINKS_BAR_MS, "V2: bad links stop writes for %.0f ms".formatted(ms));
            stage.heal(true);
            stage.awaitServing();
        }
        stage.awaitWhole();
        Replicas.finish(trial, stage);
    }

    private static void makeBad(Trial trial, Cluster cluster, int node, int kind) {
        for (int other : cluster.others(node)) {
            bad(trial, cluster, node, other, kind);
        }
        for (Node each : cluster.nodes()) {
            cluster.network()
                    .fault(
                            Way.OUTSIDE,
                            each.index(),
                            LinkKind.CLIENT,
                            WayFault.lossy(trial.random().nextInt(10)));
            cluster.network().reset(each.index(), Way.OUTSIDE);
        }
    }

    private static void bad(Trial trial, Cluster cluster, int one, int other, int kind) {
        WayFault fault =
                switch (kind) {
                    case 0 -> WayFault.lossy(1 + trial.random().nextInt(30));
                    case 1 -> WayFault.delayed(Duration.ofMillis(50), Duration.ofMillis(200));
                    case 2 -> WayFault.slow(64 << 10);
                    default -> WayFault.NONE;
                };
        cluster.network().fault(one, other, fault);
        if (trial.random().nextBoolean()) {
            cluster.network().fault(other, one, fault);
        }
        cluster.network().reset(one, other);
    }

    static void swizzle(Trial trial) throws Exception {
        Stage stage = trial.stage(ClusterOptions.proxied(3), USUAL);
        for (int round = 0; round < trial.rounds(); round++) {
            long before = stage.cluster().network().hits();
            List<Integer> nodes = new ArrayList<>(List.of(0, 1, 2));
            Collections.shuffle(nodes, trial.random());
            for (int node : nodes.subList(0, 2)) {
                stage.cluster().isolate(node);
                Thread.sleep(trial.random().nextInt(1_000));
            }
            Collections.shuffle(nodes, trial.random());
            for (int node : nodes) {
                for (int other : stage.cluster().others(node)) {
                    stage.cluster().network().fault(node, other, WayFault.NONE);
                    stage.cluster().network().fault(other, node, WayFault.NONE);
                }
                Thread.sleep(trial.random().nextInt(500));
            }
            trial.expect(stage.cluster().network().hits() > before, "the fault had no effect");
            stage.heal(true);
            stage.awaitServing();
        }
        stage.awaitWhole();
        Replicas.finish(trial, stage);
    }
}
