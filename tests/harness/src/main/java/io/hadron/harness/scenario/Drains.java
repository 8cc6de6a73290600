package io.hadron.harness.scenario;

import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.NodeMode;
import io.hadron.harness.cluster.Node;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;

/**
 * The second half of F45: drains nodes that lead partitions, then activates them again. With as
 * many nodes as replicas, only leaders move, which should be as quick as a clean stop. With one
 * more node, replicas are copied too, which slows clients down on this single machine.
 */
final class Drains {
    private static final double LEADERS_BAR_MS = 200;
    private static final double REPLICAS_BAR_MS = 500;
    private static final int REPLICA_ROUNDS = 3;
    private static final Duration MOVED_WITHIN = Duration.ofSeconds(60);

    private static final Duration ASKED_EVERY = Duration.ofMillis(100);

    private final Trial trial;
    private final Stage stage;
    private final String what;
    private final ToIntFunction<ClusterStatus.Node> count;
    private double drainMs;
    private double returnMs;
    private int moves;

    /**
     * Creates a series of drains.
     *
     * @param what what moves, for messages: leaders or replicas
     * @param count returns how many of them a node has
     */
    private Drains(Trial trial, Stage stage, String what, ToIntFunction<ClusterStatus.Node> count) {
        this.trial = trial;
        this.stage = stage;
        this.what = what;
        this.count = count;
    }

    static void play(Trial trial, Stage stage) throws Exception {
        var ofLeaders = new Drains(trial, stage, "leaders", ClusterStatus.Node::leaders);
        ofLeaders.rounds(trial.rounds());
        ofLeaders.judge(LEADERS_BAR_MS);
        Node added = stage.cluster().add();
        var ofReplicas = new Drains(trial, stage, "replicas", ClusterStatus.Node::replicas);
        ofReplicas.awaitFilled(added);
        ofReplicas.rounds(Math.min(REPLICA_ROUNDS, trial.rounds()));
        ofReplicas.judge(REPLICAS_BAR_MS);
    }

    private void rounds(int rounds) throws Exception {
        for (int round = 0; round < rounds; round++) {
            round(stage.leader());
        }
    }

    private void round(Node node) throws Exception {
        String id = stage.view().describe(node).id();
        double out =
                stage.outageMs(() -> {
                    stage.client().admin().nodeMode(id, NodeMode.DRAINING);
                    await(node.name() + " is emptied", () -> held(node) == 0);
                });
        double back =
                stage.outageMs(() -> {
                    stage.client().admin().nodeMode(id, NodeMode.ACTIVE);
                    awaitFilled(node);
                });
        int moved = held(node);
        trial.say(
                "%s drained: %.0f ms; %d %s moved back: %.0f ms"
                        .formatted(node.name(), out, moved, what, back));
        drainMs = Math.max(drainMs, out);
        returnMs = Math.max(returnMs, back);
        moves += moved;
    }

    /** Waits until the cluster is balanced and complete. */
    private void awaitFilled(Node node) throws InterruptedException {
        await(
                node.name() + " gets its share",
                () ->
                        held(node) > 0
                                && stage.view().isWhole()
                                && stage.client().admin().rebalance() == 0);
    }

    /**
     * Waits for a condition. Checks it rarely, since each check takes processor time from the
     * nodes.
     */
    private void await(String event, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + MOVED_WITHIN.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                trial.problem("V1: " + event + ": " + stage.view().troubles());
                return;
            }
            Thread.sleep(ASKED_EVERY);
        }
    }

    private int held(Node node) {
        return count.applyAsInt(stage.view().describe(node));
    }

    private void judge(double barMs) {
        trial.note(
                "drains that move %s: at most %.0f ms without writes; %d moved back: at most %.0f ms"
                        .formatted(what, drainMs, moves, returnMs));
        trial.expectShortPause(
                Math.max(drainMs, returnMs) <= barMs,
                "V2: more than %.0f ms without writes while %s move".formatted(barMs, what));
        trial.expect(moves > 0, "the fault had no effect: no " + what + " moved back");
    }
}
