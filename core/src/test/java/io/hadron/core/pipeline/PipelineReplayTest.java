package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.Ordering;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.PipelineEntry.Order;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Under random inputs, a replay and a snapshot give the state of the leader. */
class PipelineReplayTest {
    private static final List<String> STAGES = List.of("a", "b", "c", "d");
    private static final List<StageSpec> DIAMOND =
            List.of(
                    Rig.stage("a", List.of(), "x", "y"),
                    Rig.stage("b", List.of("a.x"), "x"),
                    Rig.stage("c", List.of("a.x"), "x", "y"),
                    Rig.stage("d", List.of("b.x", "c.y")));

    @Test
    void everyReplicaReachesTheStateOfTheLeader() {
        for (long seed = 1; seed <= 60; seed++) {
            new Run(seed).play();
        }
    }

    private static final class Run {
        private final long seed;
        private final Random random;
        private final Rig rig = new Rig();
        private final List<Task> tasks = new ArrayList<>();
        private final List<Worker> workers = new ArrayList<>();
        private final PipelineMachine follower = PipelineMachine.create();
        private int followed;
        private byte[] snapshot;
        private int snapshotEnd;

        Run(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            define();
            rig.seal();
            this.snapshot = Rig.snapshot(rig.machine);
            this.snapshotEnd = rig.log.size();
        }

        void play() {
            for (int i = 0; i < 600; i++) {
                rig.now += random.nextInt(random.nextInt(40) == 0 ? 8_000 : 60);
                step();
                if (random.nextInt(25) == 0) {
                    compare();
                }
            }
            compare();
            drain();
        }

        private void step() {
            switch (random.nextInt(20)) {
                case 0, 1, 2 ->
                        rig.start(
                                random.nextInt(4),
                                random.nextInt(30) == 0 ? PipelineLimits.HOPS : 0,
                                random.nextInt(8) == 0 ? rig.now + 500 : 0,
                                random.nextInt(50) == 0);
                case 3, 4, 5, 6 -> offer();
                case 7, 8, 9, 10, 11, 12, 13 -> report();
                case 14 -> join(pick(STAGES));
                case 15 ->
                        rig.order(
                                pick(List.of(Order.values())),
                                random.nextLong(rig.view().head() + 1),
                                random.nextBoolean() ? "" : pick(STAGES));
                case 16 -> {
                    rig.step(new PipelineInput.TimePassed(0));
                }
                case 17 -> {
                    rig.seal();
                    rig.machine
                            .view()
                            .lanes()
                            .forEach(lane ->
                                    rig.step(
                                            new PipelineInput.BatchPlaced(
                                                    lane.target(), OptionalLong.empty())));
                }
                default -> rareStep();
            }
        }

        private void rareStep() {
            switch (random.nextInt(7)) {
                case 0 -> {
                    define();
                    if (seed % 2 == 0) {
                        rig.step(new PipelineInput.Upgrade());
                    }
                    rig.unmatched(2);
                    rig.step(new PipelineInput.ShortenHistory(Rig.ID, 1));
                }
                case 1 -> rig.step(new PipelineInput.SetPaused(Rig.ID, random.nextInt(4) == 0));
                case 2 -> failOver();
                case 3 -> {
                    if (!workers.isEmpty()) {
                        rig.step(
                                new PipelineInput.WorkerLeft(
                                        workers.remove(random.nextInt(workers.size()))));
                    }
                }
                case 4 -> passUndecided();
                default -> {
                    rig.seal();
                    rig.machine
                            .view()
                            .toMove(0, 3)
                            .forEach(move ->
                                    rig.step(
                                            new PipelineInput.MovePayloads(
                                                    move,
                                                    move.blobs().stream()
                                                            .map(rig::read)
                                                            .map(Rig::bytes)
                                                            .toList())));
                }
            }
        }

        private <T> T pick(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        private void define() {
            rig.define(
                    1 + random.nextInt(6),
                    pick(List.of(Ordering.NONE, Ordering.KEY)),
                    random.nextInt(8),
                    random.nextInt(3) == 0,
                    pick(List.of(Rig.CHAIN, DIAMOND)));
        }

        private void join(String stage) {
            if (rig.step(new PipelineInput.WorkerJoined(Rig.ID, stage, "w", 3)).outcome()
                    instanceof PipelineOutcome.Joined(Worker worker)) {
                workers.add(worker);
            }
        }

        private void passUndecided() {
            SortedMap<Long, Long> undecided = rig.view().undecided();
            long from = undecided.isEmpty() ? rig.view().head() : undecided.firstKey();
            rig.step(
                    undecided.isEmpty()
                            ? new PipelineInput.RangeUndecided(Rig.ID, from, from + 2)
                            : new PipelineInput.RangeLost(Rig.ID, from, from + 1));
        }

        private void offer() {
            for (Task task : rig.offer()) {
                List<String> expected =
                        Stream.concat(Stream.of("event"), task.spec().dependencies().stream())
                                .map(name -> name + " " + task.offset())
                                .toList();
                assertThat(task.inputs().stream().map(rig::read).toList())
                        .as("seed %d", seed)
                        .isEqualTo(expected);
                assertThat(task.inputs())
                        .allMatch(blob -> blob.logOffset() >= rig.machine.neededFrom());
                tasks.add(task);
            }
        }

        private void report() {
            if (tasks.isEmpty()) {
                return;
            }
            Task task = tasks.remove(random.nextInt(tasks.size()));
            switch (random.nextInt(10)) {
                case 0 ->
                        rig.fail(
                                task,
                                pick(
                                        List.of(
                                                new Retry.AfterBackOff(),
                                                new Retry.Never(),
                                                new Retry.After(0),
                                                new Retry.After(700))));
                case 1 -> rig.step(new PipelineInput.GiveBack(task.worker(), task.token()));
                case 2, 3 -> {
                    rig.take(task);
                    tasks.add(task);
                }
                default -> rig.complete(task);
            }
        }

        private PipelineMachine restored() {
            return rig.replay(
                    PipelineMachine.restore(ByteBuffer.wrap(snapshot), _ -> {}), snapshotEnd);
        }

        /** The new leader has gone through a snapshot, and its clock may be behind. */
        private void failOver() {
            rig.now -= random.nextInt(500);
            rig.takeOver(restored());
            tasks.clear();
            workers.clear();
            STAGES.forEach(this::join);
        }

        private void compare() {
            rig.seal();
            byte[] leader = Rig.snapshot(rig.machine);
            for (PipelineMachine replica :
                    List.of(
                            rig.replay(follower, followed),
                            restored(),
                            PipelineMachine.restore(ByteBuffer.wrap(leader), _ -> {}))) {
                assertThat(Rig.snapshot(replica)).as("seed %d", seed).isEqualTo(leader);
                assertThat(replica.neededFrom())
                        .as("seed %d", seed)
                        .isEqualTo(rig.machine.neededFrom());
                assertThat(Objects.requireNonNull(replica.view().pipeline(Rig.ID)).counts())
                        .as("seed %d", seed)
                        .isEqualTo(rig.view().counts());
                assertThat(replica.view().pipeline(Rig.ID))
                        .as("seed %d", seed)
                        .returns(rig.view().heldBytes(), PipelineView::heldBytes)
                        .returns(rig.view().historyBytes(), PipelineView::historyBytes);
            }
            followed = rig.log.size();
            snapshot = leader;
            snapshotEnd = rig.log.size();
        }

        /** With good workers and an operator, every instance ends, and no payload stays. */
        private void drain() {
            rig.step(new PipelineInput.SetPaused(Rig.ID, false));
            rig.define(50, Ordering.NONE, 0, false, DIAMOND);
            workers.forEach(worker -> rig.step(new PipelineInput.WorkerLeft(worker)));
            STAGES.forEach(this::join);
            for (int round = 0; round < 1_000 && rig.view().counts().open() > 0; round++) {
                rig.now += 1_000;
                rig.step(new PipelineInput.TimePassed(0));
                for (InstanceView parked : rig.view().instances(0, true).toList()) {
                    if (rig.order(Order.RETRY, parked.offset(), "") != null) {
                        rig.order(Order.CANCEL, parked.offset(), "");
                    }
                }
                rig.offer().forEach(rig::complete);
            }
            rig.placeAll();
            compare();
            assertThat(rig.phases()).as("seed %d", seed).isEmpty();
            assertThat(rig.machine.neededFrom()).as("seed %d", seed).isEqualTo(Long.MAX_VALUE);
        }
    }
}
