package io.hadron.core.pipeline;

import static io.hadron.core.pipeline.Rig.ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.decide.DefiniteTaskResult;
import io.hadron.core.pipeline.decide.EventRoutingInput;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineInput.Purpose;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PipelinesView;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/** Random reports, orders and fail-overs for the random graphs of one seed. */
final class RandomPlay {
    /** The parts of an idempotency key. */
    private record Key(long offset, int run, String stage, int item) {}

    /** A task as its worker knows it. */
    private static final class Job {
        final AssignedTask task;
        final Key key;

        /** The task may end only with a result, a reject or an operator's word. */
        final boolean guarded;

        ConnectedWorker worker;
        long token;
        StageSpec spec;
        boolean begun;

        Job(AssignedTask task) {
            this.task = task;
            key =
                    new Key(
                            task.offset(),
                            task.run(),
                            task.spec().name(),
                            task.detail() == null ? -1 : task.detail().item());
            worker = task.worker();
            token = task.token();
            spec = task.spec();
            guarded =
                    spec.parksUnknown()
                            || (task.graph().rules().hasSafeDefaults()
                                    && !task.graph().flow.recovering.isEmpty());
        }
    }

    FlowRig rig = new FlowRig("s0");
    private final Random random;
    private final RandomRevisions revisions;
    private final List<ConnectedWorker> workers = new ArrayList<>();
    private final List<Job> jobs = new ArrayList<>();
    private PipelineMachine follower = PipelineMachine.create();

    /** The guarded work that a handler has begun. */
    private final Set<Key> begun = new HashSet<>();

    private final Set<Key> definite = new HashSet<>();

    /** The instances that an operator has freed from their unknown outcomes. */
    private final Set<Long> waived = new HashSet<>();

    /** Few instances and rare cancels let a play get deep into its graph. */
    int mostOpen;

    private final int cancelOdds;
    private int replayed;
    private boolean identifies;

    RandomPlay(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        revisions = new RandomRevisions(random);
        mostOpen = random.nextInt(1, 5);
        cancelOdds = random.nextInt(1, 10);
    }

    void run() {
        int rise = oneIn(2) ? 0 : random.nextInt(200);
        int safeFrom = rise + random.nextInt(600);
        rig.step(new PipelineInput.RaiseRules(PipelineRules.DELAYS));
        rig.step(revisions.next(rise == 0));
        rig.seal();
        for (int step = 0; step < 600; step++) {
            if (step >= rise) {
                rig.step(new PipelineInput.RaiseRules(PipelineRules.OUTCOMES));
            }
            if (step >= safeFrom) {
                rig.upgrade();
                rig.step(new PipelineInput.RetainInput(Duration.ofMinutes(2)));
            }
            act();
            if (oneIn(60)) {
                compare();
            }
            checkDoubts();
        }
        finish();
    }

    void beginSafeguarded() {
        identifies = true;
        rig.step(new PipelineInput.RaiseRules(PipelineRules.OUTCOMES));
        rig.step(revisions.next(true));
        rig.seal();
    }

    /** Plays on in another cluster, until all instances have ended. */
    void goOnWith(FlowRig promoted) {
        rig = promoted;
        follower = PipelineMachine.create();
        replayed = 0;
        workers.clear();
        jobs.clear();
        rig.step(revisions.next(true));
        compare();
        for (int step = 0; step < 100; step++) {
            act();
        }
        finish();
    }

    void act() {
        switch (random.nextInt(32)) {
            case 0, 1 -> trigger();
            case 2 -> send();
            case 3, 4, 5, 6 -> offer();
            case 7, 8, 9 -> order();
            case 10 -> resolve();
            case 11 -> pass(pick(List.of(100L, 2_000L, 2_000L, Rig.TIMEOUT_MS, FlowRig.WAIT_MS)));
            case 12, 13, 14 -> disturb();
            default -> work();
        }
    }

    private void disturb() {
        switch (random.nextInt(8)) {
            case 0 -> rig.step(revisions.next(level13()));
            case 1 -> rig.step(new PipelineInput.SetPaused(ID, !rig.view().isPaused() && oneIn(4)));
            case 2 -> rig.placeAll();
            case 3 -> {
                if (!rig.view().triggerIds().isEmpty()) {
                    rig.step(new PipelineInput.ForgetIds(ID, oneIn(2)));
                }
            }
            case 4, 5 -> failOver();
            default -> {
                if (!workers.isEmpty()) {
                    rig.step(
                            new PipelineInput.WorkerLeft(
                                    workers.remove(random.nextInt(workers.size())), oneIn(2)));
                }
            }
        }
    }

    private void failOver() {
        PipelineMachine next = rig.replay(PipelineMachine.create(), 0);
        rig.takeOver(oneIn(2) ? next : restore(Rig.snapshot(next)));
        workers.clear();
    }

    private InputEvent event(int hops) {
        long key = random.nextInt(1, 4);
        return new InputEvent(
                rig.view().head(),
                key,
                hops,
                oneIn(8) ? rig.now + 3_000 : 0,
                false,
                4,
                key,
                random.nextInt(30),
                null);
    }

    private void trigger() {
        if (rig.view().counts().open() < mostOpen) {
            InputEvent event = event(oneIn(12) ? PipelineLimits.HOPS : 0);
            if (identifies && !oneIn(4)) {
                event =
                        event.with(
                                new EventIdentity(
                                        9, oneIn(2) ? null : new UUID(1, event.offset())));
            }
            rig.step(
                    new PipelineInput.RangeRead(
                            ID,
                            event.offset(),
                            event.offset() + 1,
                            List.of(event),
                            List.of(Rig.bytes("root")),
                            0));
        }
    }

    private void send() {
        if (rig.view().findsByKey()) {
            var read =
                    new PipelineInput.EventRead(
                            ID, event(0), "e" + random.nextInt(3), Rig.bytes("mail"));
            if (level13() && oneIn(3)) {
                rig.step(new EventRoutingInput.Forward(read, 1, rig.view().head()));
            } else {
                rig.step(level13() ? new EventRoutingInput.Reached(read, oneIn(2), 0, 3) : read);
            }
            rig.unmatched(1);
        }
    }

    private void pass(long ms) {
        rig.tick(ms);
        rig.pass(0);
    }

    private boolean join(String stage) {
        if (rig.step(new PipelineInput.WorkerJoined(ID, stage, "w", 3, false)).outcome()
                instanceof PipelineOutcome.Joined(ConnectedWorker worker)) {
            if (oneIn(3)) {
                rig.step(new PipelineInput.WorkerDemands(worker, 2));
            }
            return workers.add(worker);
        }
        return false;
    }

    private void offer() {
        rig.view().stages().stream()
                .filter(stage -> stage.waiting() > 0)
                .forEach(stage -> join(stage.name()));
        rig.offer().forEach(task -> jobs.add(new Job(task)));
    }

    private void work() {
        if (jobs.isEmpty()) {
            return;
        }
        Job job = pick(jobs);
        Purpose purpose =
                !job.begun && oneIn(5) ? Purpose.RETURN : oneIn(2) ? Purpose.RESULT : Purpose.ANY;
        if (purpose != Purpose.RETURN && !job.begun) {
            begin(job);
        } else if ((!workers.contains(job.worker) || oneIn(5)) && !resume(job, purpose)) {
            jobs.remove(job);
        } else if (purpose == Purpose.RETURN) {
            rig.step(new PipelineInput.GiveBack(job.worker, job.token));
            jobs.remove(job);
        } else {
            report(job);
        }
    }

    private void begin(Job job) {
        if (job.task.confirm()) {
            if (!workers.contains(job.worker)
                    || !rig.accepts(new PipelineInput.TakeDurably(job.worker, job.token))) {
                jobs.remove(job);
                return;
            }
            if (oneIn(8)) {
                return; // the answer is lost
            }
            rig.seal();
        }
        job.begun = true;
        if (job.guarded) {
            begun.add(job.key);
        }
    }

    private boolean resume(Job job, Purpose purpose) {
        Key key = job.key;
        if (!join(key.stage)) {
            return false;
        }
        job.worker = workers.getLast();
        var resume =
                new PipelineInput.Resume(
                        job.worker,
                        key.offset,
                        key.run,
                        key.item,
                        job.task.round(),
                        job.task.attempt(),
                        purpose);
        if (rig.step(resume).outcome() instanceof PipelineOutcome.Resumed resumed) {
            job.token = resumed.token();
            job.spec = resumed.graph().stage(resumed.stage());
            return true;
        }
        return false;
    }

    private void report(Job job) {
        int kind = random.nextInt(10);
        PipelineInput report =
                switch (kind) {
                    case 0 -> new PipelineInput.Take(job.worker, job.token);
                    case 1 -> new PipelineInput.Extend(job.worker, job.token, 15_000);
                    case 2, 3 ->
                            new PipelineInput.Fail(
                                    job.worker,
                                    job.token,
                                    5,
                                    "lost",
                                    oneIn(3)
                                            ? new RetryChoice.AfterBackOff()
                                            : new RetryChoice.After(0));
                    case 4 ->
                            new PipelineInput.Fail(
                                    job.worker, job.token, 5, "no", new RetryChoice.Never());
                    default -> completion(job);
                };
        if (rig.accepts(report) && kind >= 4) {
            definite.add(job.key);
        }
        // A worker that misses the answer reports again.
        if (kind >= 2 && !oneIn(4)) {
            jobs.remove(job);
        }
    }

    private PipelineInput completion(Job job) {
        DefiniteTaskResult.Done done = result(job.spec);
        PipelinesView.Held task = job.worker.task(job.token);
        return task != null && !task.workflow()
                ? new PipelineInput.Complete(
                        job.worker,
                        job.token,
                        5,
                        Collections.nCopies(done.bytes().size(), Rig.TARGET),
                        done.bytes())
                : new PipelineInput.Produce(
                        job.worker, job.token, 5, done.absent(), done.pieces(), done.bytes());
    }

    private DefiniteTaskResult.Done result(StageSpec stage) {
        int absent = 0;
        List<PipelineEntry.Piece> pieces = new ArrayList<>();
        for (int i = 0; i < stage.outputs().size(); i++) {
            StageSpec.Output output = stage.outputs().get(i);
            if (output.optional() && oneIn(2)) {
                absent |= 1 << i;
            } else {
                pieces.addAll(
                        Collections.nCopies(
                                output.many() ? random.nextInt(3) : 1,
                                new PipelineEntry.Piece(
                                        i, output.stream() == null ? null : Rig.TARGET, 3)));
            }
        }
        return new DefiniteTaskResult.Done(
                absent, pieces, pieces.stream().map(_ -> Rig.bytes("out")).toList());
    }

    private void order() {
        Order order = pick(List.of(Order.values()));
        List<InstanceView> fitting =
                rig.view()
                        .instances(0, false)
                        .filter(instance -> instance.phase().isEnded() == order.takesEnded())
                        .toList();
        boolean cancels = order == Order.CANCEL || order == Order.COMPENSATE;
        if (fitting.isEmpty()
                || (order == Order.REDRIVE && !level13())
                || (cancels && !oneIn(order == Order.CANCEL ? 4 * cancelOdds : cancelOdds))) {
            return;
        }
        InstanceView instance = pick(fitting);
        boolean waives =
                order == Order.CANCEL
                        || (order == Order.RETRY_LATEST
                                && !instance.graph().equals(rig.view().graph()));
        String stage = cancels || oneIn(2) ? "" : pick(instance.stages()).name();
        if (rig.accepts(new PipelineInput.OrderGiven(order, ID, instance.offset(), stage, "me"))
                && waives) {
            waived.add(instance.offset());
        }
    }

    private void resolve() {
        List<InstanceView> parked = rig.view().instances(0, true).toList();
        if (!level13() || parked.isEmpty()) {
            return;
        }
        InstanceView instance = pick(parked);
        StageSpec stage =
                pick(
                        instance.graph().spec().stages().stream()
                                .filter(each -> instance.isAt(each.name(), true))
                                .toList());
        int item = instance.work(instance.graph().spec().stageIndex(stage.name())).item();
        DefiniteTaskResult result =
                oneIn(2) ? result(stage) : new DefiniteTaskResult.Rejected("no");
        if (rig.accepts(
                new PipelineInput.Resolve(
                        ID, instance.offset(), stage.name(), item, result, "me"))) {
            definite.add(new Key(instance.offset(), instance.run(), stage.name(), item));
        }
    }

    private void checkDoubts() {
        begun.removeIf(key -> definite.contains(key) || waived.contains(key.offset));
        for (Key key : begun) {
            InstanceView instance = rig.view().instance(key.offset);
            assertThat(instance != null && !instance.phase().isEnded())
                    .as("the instance waits for the outcome of %s", key)
                    .isTrue();
        }
    }

    /** Working handlers, events and retries must be enough to end all instances. */
    private void finish() {
        rig.step(new PipelineInput.SetPaused(ID, false));
        workers.forEach(worker -> rig.step(new PipelineInput.WorkerLeft(worker, false)));
        for (int round = 0; round < 500 && rig.view().counts().open() > 0; round++) {
            jobs.clear();
            pass(Rig.TIMEOUT_MS);
            rig.view()
                    .instances(0, true)
                    .toList()
                    .forEach(parked -> rig.give(Order.RETRY, parked.offset(), ""));
            send();
            offer();
            jobs.forEach(job -> rig.step(completion(job)));
        }
        assertThat(rig.view().counts().open()).as("open instances").isZero();
        rig.placeAll();
        compare();
        for (StageRun task : StageCounts.tasks(stored())) {
            for (StageRun.Result result : task.results()) {
                if (task.spec().outputs().get(result.output()).stream() != null) {
                    assertThat(result.offset()).as("the place of an output").isNotNegative();
                }
            }
        }
        rig.step(new PipelineInput.Remove(ID));
        rig.seal();
        assertThat(rig.machine.neededFrom())
                .as("the log that is still held")
                .isEqualTo(PipelineMachine.create().neededFrom());
    }

    void compare() {
        rig.seal();
        rig.replay(follower, replayed);
        replayed = rig.log.size();
        byte[] snapshot = Rig.snapshot(rig.machine);
        for (PipelineMachine other : List.of(follower, restore(snapshot))) {
            assertThat(ByteBuffer.wrap(Rig.snapshot(other)))
                    .as("snapshot")
                    .isEqualTo(ByteBuffer.wrap(snapshot));
            assertThat(FlowRig.derived(other)).isEqualTo(FlowRig.derived(rig.machine));
        }
        StageCounts.check(rig.view(), stored());
    }

    private PartitionPipeline stored() {
        return restore(Rig.snapshot(rig.machine)).view().pipeline(ID).pipeline;
    }

    private static PipelineMachine restore(byte[] snapshot) {
        return PipelineMachine.restore(ByteBuffer.wrap(snapshot), _ -> {});
    }

    private boolean level13() {
        return rig.machine.view().isSafeguarded();
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private boolean oneIn(int odds) {
        return random.nextInt(odds) == 0;
    }
}
