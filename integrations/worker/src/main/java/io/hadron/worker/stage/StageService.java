package io.hadron.worker.stage;

import io.hadron.client.HadronException;
import io.hadron.client.StageHandler;
import io.hadron.client.StageWorker;
import io.hadron.core.model.WorkSpec;
import io.hadron.worker.context.Scope;
import io.hadron.worker.host.Service;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Works on a stage, except while the connector is paused or memory is low. */
public final class StageService implements Service {
    private static final int MAX_IN_FLIGHT = 4_096;
    private static final int MAX_INPUT_BYTES = 1 << 20;

    private final Scope scope;
    private final WorkSpec spec;
    private final Attempts attempts;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean paused = true;

    /** The scope closes a handler that is {@link AutoCloseable}. */
    public StageService(Scope scope, StageHandler handler) {
        this.scope = scope;
        this.spec = scope.document().spec();
        this.attempts =
                new Attempts(scope, Objects.requireNonNull(handler, "the factory returned null"));
        if (handler instanceof AutoCloseable resource) {
            var _ = scope.own(resource);
        }
    }

    @Override
    public void run() throws InterruptedException {
        paused = isPaused();
        Thread watch = Thread.ofVirtual().name("stage-pause").start(this::followPause);
        try {
            do {
                if (mayWork()) {
                    work();
                }
                attempts.unusable()
                        .ifPresent(cause -> {
                            throw cause;
                        });
            } while (sleep());
        } finally {
            attempts.abort();
            watch.interrupt();
        }
    }

    private void work() throws InterruptedException {
        StageWorker worker =
                scope.client()
                        .stage(
                                scope.document().namespace() + "/" + spec.pipeline(),
                                Objects.requireNonNull(spec.stageName()))
                        .name(scope.worker())
                        .maxInFlight(
                                scope.window(
                                        Math.min(spec.parallel(), MAX_IN_FLIGHT), MAX_INPUT_BYTES))
                        .onError((what, error) ->
                                scope.activity().mishap(new IllegalStateException(what, error)))
                        .handle(attempts);
        Thread closing = Thread.ofVirtual().name("stage-close").unstarted(worker::close);
        try {
            while (sleep() && mayWork() && !worker.await(Duration.ZERO)) {
                attempts.interruptLate();
            }
        } finally {
            // The client's close ignores interrupts while it waits for handlers.
            closing.start();
        }
        while (!closing.join(scope.timing().poll())) {
            attempts.interruptLate();
        }
    }

    private boolean mayWork() {
        return !paused
                && !scope.lowMemory()
                && stopped.getCount() > 0
                && attempts.unusable().isEmpty();
    }

    /** Returns false after a stop. */
    private boolean sleep() throws InterruptedException {
        return !stopped.await(scope.timing().poll().toNanos() / 5, TimeUnit.NANOSECONDS);
    }

    private boolean isPaused() {
        return scope.client().admin().group(scope.document().group()).paused();
    }

    /** Has its own thread, so that a silent cluster delays no stop. */
    private void followPause() {
        try {
            while (!stopped.await(scope.timing().poll().toNanos(), TimeUnit.NANOSECONDS)) {
                try {
                    paused = isPaused();
                } catch (HadronException e) {
                    if (stopped.getCount() > 0) {
                        scope.activity().mishap(e);
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void stop() {
        stopped.countDown();
    }
}
