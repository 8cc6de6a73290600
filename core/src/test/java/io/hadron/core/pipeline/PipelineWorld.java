package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.Ordering;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.decide.PipelineStep;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.ListHeapBudget;
import io.hadron.core.pipeline.view.PayloadMove;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Random events, workers, operators and crashes around a {@link CheckedRig}. The seed decides all
 * of them.
 */
final class PipelineWorld {
    private static final int STEPS = 400;
    private static final List<String> STAGES = List.of("a", "b", "c", "d");
    private static final List<StageSpec> DIAMOND =
            List.of(
                    Rig.stage("a", List.of(), "x", "y"),
                    Rig.stage("b", List.of("a.x"), "x"),
                    Rig.stage("c", List.of("a.x"), "x", "y"),
                    Rig.stage("d", List.of("b.x", "c.y")));
    private static final List<RetryChoice> RETRIES =
            List.of(
                    new RetryChoice.AfterBackOff(),
                    new RetryChoice.Never(),
                    new RetryChoice.After(0),
                    new RetryChoice.After(700));

    private final Random random;
    private final CheckedRig rig;
    private final List<AssignedTask> tasks = new ArrayList<>();
    private final List<ConnectedWorker> workers = new ArrayList<>();

    PipelineWorld(long seed, CheckedRig.Tamper tamper) {
        this.random = new Random(seed);
        this.rig = new CheckedRig(tamper);
    }

    /** At the end no payload may keep the log from being trimmed. */
    void play() {
        define();
        rig.seal();
        STAGES.forEach(this::join);
        for (int i = 0; i < STEPS; i++) {
            rig.now += random.nextInt(oneIn(25) ? 12_000 : 60);
            step();
            if (oneIn(20)) {
                rig.compare();
            }
        }
        rig.compare();
        if (oneIn(3)) {
            rig.step(new PipelineInput.Remove(Rig.ID));
            tasks.forEach(rig::complete);
        } else {
            finishAll();
        }
        rig.placeAll();
        rig.compare();
        assertThat(rig.machine.neededFrom()).isEqualTo(Long.MAX_VALUE);
    }

    private void step() {
        switch (random.nextInt(24)) {
            case 0, 1 -> read(rig.view().head(), 1 + random.nextInt(2));
            case 2, 3, 4, 5 -> offer();
            case 6 -> join(pick(STAGES));
            case 7, 8 -> order();
            case 9, 10 -> rig.step(new PipelineInput.TimePassed(random.nextInt(-200, 200)));
            case 11 -> place();
            case 12, 13 -> rareStep();
            default -> report();
        }
    }

    private void rareStep() {
        switch (random.nextInt(12)) {
            case 0, 1 -> define();
            case 2 ->
                    rig.step(
                            oneIn(2)
                                    ? new PipelineInput.RaiseRules(PipelineRules.DELAYS)
                                    : new PipelineInput.ShortenHistory(Rig.ID, 1));
            case 3, 4 -> rig.step(new PipelineInput.SetPaused(Rig.ID, oneIn(4)));
            case 5 -> crash();
            case 6, 7 -> dismiss();
            case 8, 9 -> passUndecided();
            case 10 -> rig.step(new PipelineInput.EndBackOffs(Rig.ID, rig.now));
            default -> move();
        }
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void define() {
        rig.define(
                1 + random.nextInt(6),
                pick(List.of(Ordering.NONE, Ordering.KEY)),
                random.nextInt(8),
                oneIn(3),
                pick(List.of(Rig.CHAIN, DIAMOND)));
    }

    private void join(String stage) {
        if (rig.step(
                                new PipelineInput.WorkerJoined(
                                        Rig.ID, stage, "w" + random.nextInt(3), 3, false))
                        .outcome()
                instanceof PipelineOutcome.Joined(ConnectedWorker worker)) {
            workers.add(worker);
        }
    }

    private void dismiss() {
        if (!workers.isEmpty()) {
            rig.step(
                    oneIn(3)
                            ? limit(pick(workers))
                            : new PipelineInput.WorkerLeft(
                                    workers.remove(random.nextInt(workers.size())), false));
        }
    }

    private PipelineInput limit(ConnectedWorker worker) {
        return oneIn(2)
                ? new PipelineInput.WorkerDraining(worker)
                : new PipelineInput.WorkerDemands(worker, random.nextInt(4));
    }

    private void read(long from, int count) {
        List<InputEvent> events = new ArrayList<>();
        List<ByteBuffer> bytes = new ArrayList<>();
        for (long offset = from; offset < from + count; offset++) {
            if (!oneIn(4)) {
                bytes.add(Rig.bytes("event " + offset));
                int hops = oneIn(20) ? PipelineLimits.HOPS : random.nextInt(3);
                long dueMs = oneIn(5) ? Math.max(1, rig.now + random.nextInt(-2_000, 8_000)) : 0;
                events.add(
                        new InputEvent(
                                offset,
                                random.nextInt(4),
                                hops,
                                dueMs,
                                oneIn(40),
                                bytes.getLast().remaining(),
                                0));
            }
        }
        rig.step(
                new PipelineInput.RangeRead(
                        Rig.ID, from, from + count, events, bytes, count - events.size()));
    }

    private void passUndecided() {
        SortedMap<Long, Long> undecided = rig.view().undecided();
        long from = undecided.isEmpty() ? rig.view().head() : undecided.firstKey();
        if (undecided.isEmpty()) {
            rig.step(new PipelineInput.RangeUndecided(Rig.ID, from, from + 2));
        } else if (oneIn(2)) {
            rig.step(new PipelineInput.RangeLost(Rig.ID, from, from + 1));
        } else {
            read(from, 1);
        }
    }

    private void offer() {
        PipelineStep step =
                rig.step(new PipelineInput.OfferTasks(oneIn(4) ? 1 : 100, ListHeapBudget.ANY));
        rig.seal();
        for (AssignedTask task : Rig.tasks(step)) {
            List<String> expected =
                    Stream.concat(Stream.of("event"), task.spec().dependencies().stream())
                            .map(name -> name + " " + task.offset())
                            .toList();
            assertThat(task.inputs().stream().map(rig::read).toList())
                    .as("the inputs of a task")
                    .isEqualTo(expected);
            tasks.add(task);
        }
    }

    private void report() {
        if (tasks.isEmpty()) {
            return;
        }
        AssignedTask task = pick(tasks);
        switch (random.nextInt(12)) {
            case 0, 1 -> rig.take(task);
            case 2 -> rig.step(new PipelineInput.TakeDurably(task.worker(), task.token()));
            case 3 ->
                    rig.step(
                            new PipelineInput.Extend(
                                    task.worker(), task.token(), random.nextInt(30_000)));
            case 4 -> rig.step(new PipelineInput.GiveBack(task.worker(), task.token()));
            case 5, 6, 7 -> rig.fail(task, pick(RETRIES));
            default -> rig.complete(task);
        }
        // Some tasks stay, for reports that come twice or late.
        if (task.worker().task(task.token()) == null && !oneIn(5)) {
            rig.step(new PipelineInput.GiveBack(task.worker(), task.token()));
            tasks.remove(task);
        }
    }

    private void order() {
        List<InstanceView> known = rig.view().instances(0, oneIn(3)).toList();
        rig.order(
                pick(List.of(Order.RETRY, Order.CANCEL, Order.RERUN)),
                known.isEmpty() ? random.nextLong(rig.view().head() + 1) : pick(known).offset(),
                oneIn(2) ? "" : pick(STAGES));
    }

    private void place() {
        rig.seal();
        if (rig.machine.view().hasOutputs()) {
            rig.step(
                    new PipelineInput.BatchPlaced(
                            Rig.TARGET,
                            oneIn(3) ? OptionalLong.empty() : OptionalLong.of(random.nextInt(3))));
        }
    }

    private void move() {
        rig.seal();
        for (PayloadMove move : rig.machine.view().toMove(0, 3)) {
            List<ByteBuffer> bytes = move.blobs().stream().map(rig::read).map(Rig::bytes).toList();
            rig.step(new PipelineInput.MovePayloads(move, bytes));
        }
    }

    /** The clock of the new leader may be behind. */
    private void crash() {
        rig.now = Math.max(1, rig.now - random.nextInt(500));
        rig.crash();
        tasks.clear();
        workers.clear();
        STAGES.forEach(this::join);
    }

    /** With good workers and an operator, every instance ends. */
    private void finishAll() {
        rig.step(new PipelineInput.SetPaused(Rig.ID, false));
        rig.define(50, Ordering.NONE, 0, false, DIAMOND);
        workers.forEach(worker -> rig.step(new PipelineInput.WorkerLeft(worker, false)));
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
        assertThat(rig.phases()).isEmpty();
    }
}
