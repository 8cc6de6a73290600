package io.hadron.harness.scenario;

import io.hadron.client.admin.PipelineInfo;
import io.hadron.fixtures.proxy.LinkKind;
import io.hadron.fixtures.proxy.Way;
import io.hadron.fixtures.proxy.WayFault;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Network;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.workload.Flow;
import io.hadron.harness.workload.FlowLoad;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** Faults while pipelines run, and while topics carry messages. */
final class PipelineScenarios {
    private static final Duration PATIENT = Duration.ofMinutes(5);
    private static final int MANY_ATTEMPTS = 100;
    private static final int EVENTS = 20;

    @FunctionalInterface
    private interface FaultRound {
        void play(FlowRun run, int round) throws Exception;
    }

    private PipelineScenarios() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F80",
                        "two handlers run one stage, and both complete; a cancel meets a running handler",
                        "W1-W7 Q1",
                        5,
                        TwoHandlers::play),
                Scenario.of(
                        "F81",
                        "workers lose their connections, and nodes are killed, under a diamond with key order",
                        "W1-W6 Q1",
                        8,
                        PipelineScenarios::kills),
                Scenario.of(
                        "F82",
                        "stages change under open instances; the pipeline is deleted and created again",
                        "W1-W7 Q1",
                        2,
                        PipelineScenarios::revisions),
                Scenario.of(
                        "F83",
                        "undeclared, missing and oversize outputs; a handler that always fails; retry",
                        "W1-W7 Q1",
                        2,
                        BadResults::play),
                Scenario.of(
                        "F84",
                        "an output partition has no majority for 60 s",
                        "W1-W6 Q1 V3",
                        1,
                        PipelineScenarios::blockedOutput),
                Scenario.of(
                        "F100",
                        "a million open instances; kill -9",
                        "W1-W3 V3",
                        1,
                        ManyInstances::play),
                Scenario.of(
                        "F101",
                        "topics: a slow subscriber, queue groups and requests; nodes cut apart",
                        "Q2; losses are counted",
                        3,
                        TopicFaults::play),
                Scenario.of(
                        "F106",
                        "kill -9 of workers and nodes under the order workflow; cancels with compensation",
                        "W1-W3 W5",
                        5,
                        OrderKills::play),
                Scenario.of(
                        "F107",
                        "a million orders wait for their approval; kill -9; approvals behind unread orders",
                        "W1-W3 W5",
                        1,
                        ManyWaits::play),
                Scenario.of(
                        "F109",
                        "10,000 orders with Java and HTTP workers: restarts, kills, pauses, cancels, repeated events, more partitions",
                        "ledger W1-W5 W7",
                        5,
                        BalancedBooks::play),
                Scenario.of(
                        "F123",
                        "workflows; a leader is killed, frozen and cut off",
                        "W1-W6 Q1 V1",
                        4,
                        PipelineScenarios::loseLeaders));
    }

    private static void kills(Trial trial) throws Exception {
        long repeated =
                underLoad(
                        trial,
                        (run, round) -> {
                            switch (round % 4) {
                                case 0 -> cutWorkers(run);
                                case 1 -> run.leader(Flow.INPUT, trial.random().nextInt(3)).kill();
                                case 2 -> run.leader(Flow.SIDE, 0).kill();
                                default -> {
                                    killAll(run.stage);
                                    run.stage.heal(false);
                                }
                            }
                        });
        trial.expect(repeated > 0, "the faults had no effect: no stage ran twice");
    }

    /** No stage need run twice, since a worker sends its result again to the next leader. */
    private static void loseLeaders(Trial trial) throws Exception {
        var _ =
                underLoad(
                        trial,
                        (run, round) ->
                                NodeFault.strikeLeaders(
                                        trial,
                                        run.stage,
                                        round % 2 == 0 ? Flow.INPUT : Flow.SIDE,
                                        run::awaitMoving));
    }

    /** Returns how many calls repeated a stage. */
    private static long underLoad(Trial trial, FaultRound fault) throws Exception {
        var run = new FlowRun(trial, ClusterOptions.proxied(3), 3, PATIENT, MANY_ATTEMPTS);
        AtomicLong repeated = new AtomicLong();
        Set<String> called = ConcurrentHashMap.newKeySet();
        run.load.behave((task, _, usual) -> {
            if (!called.add(task.idempotencyKey())) {
                repeated.incrementAndGet();
            }
            // The work takes time, so that each fault meets handlers of all stages.
            Thread.sleep(ThreadLocalRandom.current().nextInt(60));
            return usual;
        });
        run.load.publishSteadily();
        run.awaitMoving();
        for (int round = 0; round < trial.rounds(); round++) {
            fault.play(run, round);
            run.awaitMoving();
            run.heal();
        }
        trial.note(repeated + " calls repeated a stage");
        run.finish();
        return repeated.get();
    }

    /** Loses answers, then requests, and resets the connections, as the death of a worker does. */
    private static void cutWorkers(FlowRun run) throws InterruptedException {
        Network network = run.stage.cluster().network();
        List<Node> nodes = run.stage.cluster().nodes();
        for (boolean answers : List.of(true, false)) {
            long hits = network.hits();
            for (Node node : nodes) {
                network.fault(
                        answers ? node.index() : Way.OUTSIDE,
                        answers ? Way.OUTSIDE : node.index(),
                        LinkKind.CLIENT,
                        WayFault.BLOCKED);
            }
            run.trial.expect(
                    Stage.await(FlowRun.SOON, () -> network.hits() >= hits + nodes.size()),
                    "the fault had no effect");
            nodes.forEach(node -> network.reset(node.index(), Way.OUTSIDE));
            network.heal();
            run.awaitMoving();
        }
    }

    static void killAll(Stage stage) throws Exception {
        List<Node> alive = stage.cluster().nodes().stream().filter(Node::isAlive).toList();
        for (Node node : alive) {
            node.pause();
        }
        for (Node node : alive) {
            node.kill();
        }
    }

    private static void revisions(Trial trial) throws Exception {
        var run = new FlowRun(trial, ClusterOptions.direct(3), 3, PATIENT, MANY_ATTEMPTS);
        for (int round = 0; round < trial.rounds(); round++) {
            // Old instances wait in both branches, or behind their key, when their stages change.
            CountDownLatch changed = hold(run);
            run.apply(Flow.CHANGED);
            publish(run, "plain");
            run.leader(Flow.INPUT, trial.random().nextInt(3)).kill();
            run.await("V1: the pipeline does not answer", _ -> true);
            changed.countDown();
            run.awaitEnded();
            run.heal();

            run.apply(Flow.DIAMOND);
            CountDownLatch created = hold(run);
            run.load.delete();
            run.apply(Flow.CHANGED);
            PipelineInfo fresh = run.await("V1: the new pipeline does not answer", _ -> true);
            trial.expect(
                    fresh.instances().started() == 0,
                    "W7: the new pipeline has instances of the deleted one: " + fresh.instances());
            publish(run, "plain");
            created.countDown();
            run.awaitEnded();
            run.apply(Flow.DIAMOND);
        }
        run.finish();
    }

    /** Starts instances of the diamond whose branches wait for the returned latch. */
    private static CountDownLatch hold(FlowRun run) throws InterruptedException {
        var latch = new CountDownLatch(1);
        run.trial.closing(latch::countDown);
        Set<String> waiting = ConcurrentHashMap.newKeySet();
        run.load.behave((task, _, usual) -> {
            if (FlowLoad.word(task).equals("held") && !task.stage().equals("split")) {
                waiting.add(task.idempotencyKey());
                latch.await();
            }
            return usual;
        });
        publish(run, "held");
        run.await(
                "V1: the instances do not reach their branches",
                now ->
                        now.instances().open() == EVENTS
                                && now.unplaced() == 0
                                && waiting.size() == EVENTS);
        return latch;
    }

    /** Publishes two events for each key. */
    private static void publish(FlowRun run, String word) {
        for (int i = 0; i < EVENTS; i++) {
            run.load.publish("key-" + i / 2, word);
        }
    }

    private static void blockedOutput(Trial trial) throws Exception {
        // One dead node takes the majority of two replicas, and leaves that of the input.
        var run = new FlowRun(trial, ClusterOptions.direct(3), 2, PATIENT, MANY_ATTEMPTS);
        Duration away = Duration.ofSeconds(trial.isShort() ? 10 : 60);
        run.load.pad(32 << 10);
        run.load.publishSteadily();
        for (int round = 0; round < trial.rounds(); round++) {
            run.awaitMoving();
            run.leader(Flow.SIDE, 0).kill();
            long until = System.nanoTime() + away.toNanos();
            PipelineInfo first =
                    run.await(
                            "the fault had no effect: outputs are placed",
                            now -> now.unplaced() > 0 && !now.problems().isEmpty());
            Thread.sleep(Duration.ofNanos(Math.max(0, until - System.nanoTime())));
            PipelineInfo last = run.await("V1: the pipeline does not answer", _ -> true);
            trial.expect(
                    last.unplaced() >= first.unplaced(),
                    "the fault had no effect: outputs were placed meanwhile");
            trial.expect(
                    last.instances().parked() == 0, "W5: a blocked output has parked instances");
            trial.note(
                    "after %d s: %d outputs of 32 KiB wait, %d instances are open; the pipeline reports %s"
                            .formatted(
                                    away.toSeconds(),
                                    last.unplaced(),
                                    last.instances().open(),
                                    last.problems().stream().limit(1).toList()));
            // The waiting outputs must survive their senders too.
            killAll(run.stage);
            run.heal();
        }
        run.finish();
    }
}
