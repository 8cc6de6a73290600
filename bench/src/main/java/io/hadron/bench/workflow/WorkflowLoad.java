package io.hadron.bench.workflow;

import io.hadron.bench.load.Latency;
import io.hadron.bench.output.Json;
import io.hadron.bench.sustain.Order;
import io.hadron.bench.sustain.Slice;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/** Keeps a number of workflows open, and times each until its result has arrived. */
public final class WorkflowLoad {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long LOOK_MS = 100;
    private static final double NANOS = 1e9;

    private final Starter starter;
    private final Duration patience;
    private final Recorder micros = new Recorder(3);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** Keeps the inputs apart from those of an earlier process, which the engine remembers. */
    private final String prefix = ProcessHandle.current().pid() + "-";

    private long started;

    WorkflowLoad(Starter starter, Duration patience) {
        this.starter = starter;
        this.patience = patience;
    }

    /** Answers each {@link WorkflowOrder} on standard input, and then ends the process. */
    public static void serve(Starter starter) throws IOException, InterruptedException {
        WorkflowLoad load = new WorkflowLoad(starter, PATIENCE);
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            System.out.println(Json.line(load.answer(Json.parse(line, WorkflowOrder.class))));
        }
        System.exit(0);
    }

    private Order.Answer answer(WorkflowOrder order) throws InterruptedException {
        try {
            if (order.open() > 0) {
                return new Order.Answer(run(order), 0, "");
            }
            verify();
            return new Order.Answer(null, 0, "");
        } catch (RuntimeException e) {
            e.printStackTrace(System.err);
            return new Order.Answer(null, 0, Objects.toString(e.getMessage(), e.toString()));
        }
    }

    /** Runs a turn, which ends when all its results have arrived. */
    Slice run(WorkflowOrder order) throws InterruptedException {
        Semaphore room = new Semaphore(order.open());
        long before = started;
        long begin = System.nanoTime();
        do {
            await(room, 1);
            start(prefix + started++, room);
        } while (System.nanoTime() - begin < (long) (order.seconds() * NANOS));
        await(room, order.open());
        double seconds = (System.nanoTime() - begin) / NANOS;
        Latency latency = Latency.of(micros.getIntervalHistogram());
        return new Slice(started - before, seconds, latency, latency);
    }

    private void start(String input, Semaphore room) {
        long begin = System.nanoTime();
        var _ =
                starter.start(input)
                        .thenAccept(result -> {
                            if (!result.equals(input)) {
                                throw new IllegalStateException(
                                        "the result of " + input + " is " + result);
                            }
                            micros.recordValue((System.nanoTime() - begin) / 1000);
                        })
                        .whenComplete((_, error) -> {
                            if (error != null) {
                                failure.set(error);
                            }
                            room.release();
                        });
    }

    private void await(Semaphore room, int places) throws InterruptedException {
        boolean free = room.tryAcquire(places, patience.toMillis(), TimeUnit.MILLISECONDS);
        Throwable failed = failure.get();
        if (failed != null) {
            throw new IllegalStateException("a workflow failed: " + failed.getMessage(), failed);
        }
        if (!free) {
            throw new IllegalStateException(
                    "results are missing after " + patience.toSeconds() + " s");
        }
    }

    /** Throws unless the engine has finished each workflow once. Its count may lag. */
    void verify() throws InterruptedException {
        long begin = System.nanoTime();
        long finished = starter.finished();
        while (finished < started && System.nanoTime() - begin < patience.toNanos()) {
            TimeUnit.MILLISECONDS.sleep(LOOK_MS);
            finished = starter.finished();
        }
        if (finished != started) {
            throw new IllegalStateException(
                    "the engine has finished " + finished + " workflows, not " + started);
        }
    }
}
