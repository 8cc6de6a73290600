package io.hadron.harness.scenario;

import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.workload.FlowLoad;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * F80: the first handler of a stage outlasts its timeout, and completes with the second handler or
 * after it.
 */
final class TwoHandlers {
    private static final int EVENTS = 4;

    private final FlowRun run;
    private final Map<String, Overtaken> instances = new ConcurrentHashMap<>();
    private final AtomicInteger overtaken = new AtomicInteger();

    /** The handlers of one instance. */
    private static final class Overtaken {
        final AtomicBoolean taken = new AtomicBoolean();
        final AtomicInteger lastAttempt = new AtomicInteger();
        final CountDownLatch released = new CountDownLatch(1);
    }

    private TwoHandlers(Trial trial) throws Exception {
        run = new FlowRun(trial, ClusterOptions.direct(3), 3, Duration.ofSeconds(1), 100);
        run.load.behave(this::handle);
    }

    static void play(Trial trial) throws Exception {
        new TwoHandlers(trial).rounds(trial);
    }

    private void rounds(Trial trial) throws Exception {
        trial.closing(() -> instances.values().forEach(each -> each.released.countDown()));
        for (int round = 0; round < trial.rounds(); round++) {
            for (int i = 0; i < EVENTS; i++) {
                run.load.publish("together-" + i, "together");
                run.load.publish("late-" + i, "late");
            }
            String doomed = run.load.publish("cancelled", "cancelled");
            run.load.publish("cancelled", "plain");
            trial.expect(
                    Stage.await(FlowRun.SOON, () -> of(doomed).taken.get()),
                    "V1: no handler is called");
            run.load.cancel(doomed);
            of(doomed).released.countDown();
            run.awaitEnded();
            // Notices of one client keep their order, so a notice of the rollback would come first.
            run.load.announce(false);
            String committed = run.load.announce(true);
            trial.expect(
                    Stage.await(FlowRun.SOON, () -> run.load.hasHeard(committed)),
                    "the notice of a commit does not arrive");
        }
        trial.expect(overtaken.get() > 0, "the fault had no effect: no stage had two handlers");
        trial.expect(
                Stage.await(
                        FlowRun.SOON, () -> run.load.errors("STALE_DELIVERY") >= overtaken.get()),
                "W1: not every overtaken handler is told STALE_DELIVERY");
        trial.note(overtaken + " stages had two handlers at once");
        run.finish();
    }

    private Overtaken of(String instance) {
        return instances.computeIfAbsent(instance, _ -> new Overtaken());
    }

    private StageOutcome handle(StageTask task, String call, StageOutcome.Done usual)
            throws InterruptedException {
        String word = FlowLoad.word(task);
        Overtaken state = of(task.instance());
        if (task.stage().equals("join")) {
            state.released.countDown();
        } else if (task.stage().equals("left") && !word.equals("plain")) {
            state.lastAttempt.accumulateAndGet(task.attempt(), Math::max);
            if (!state.taken.getAndSet(true) || word.equals("cancelled")) {
                state.released.await();
                if (state.lastAttempt.get() > task.attempt()) {
                    run.load.mustBeRefused(call);
                    overtaken.incrementAndGet();
                }
            } else if (word.equals("together")) {
                state.released.countDown();
            }
        }
        return usual;
    }
}
