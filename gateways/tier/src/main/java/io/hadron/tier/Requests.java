package io.hadron.tier;

import io.hadron.control.tier.TierBucket.Answer;
import io.hadron.control.tier.TierBucket.Failed;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs blocking requests, and answers each of them once, even if it hangs. Callers limit their open
 * requests, so each gets a thread at once, and no upload waits behind reads. An idle tier has no
 * threads.
 */
final class Requests implements Executor {
    /**
     * No interrupt ends a call to a hung mount. At this number of lost threads, requests fail until
     * one returns.
     */
    static final int MOST_HUNG = 128;

    private static final long IDLE_SECONDS = 10;
    private static final String STOPPING = "the node is stopping";

    private final Duration patience;
    private final String silent;
    private final Executor threads =
            new ThreadPoolExecutor(
                    0,
                    Integer.MAX_VALUE,
                    IDLE_SECONDS,
                    TimeUnit.SECONDS,
                    new SynchronousQueue<>(),
                    Thread.ofPlatform().name("tier-", 0).daemon().factory());
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().name("tier-watch").daemon().factory());
    private final Set<Request<?>> running = ConcurrentHashMap.newKeySet();
    private final AtomicInteger hung = new AtomicInteger();
    private volatile boolean closed;

    /**
     * @param patience the time after which a request that moves no bytes fails
     */
    Requests(String location, Duration patience) {
        this.patience = patience;
        this.silent =
                location
                        + " has not answered for "
                        + patience.toSeconds()
                        + " s; check its server and the network";
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    <T> void start(Function<Loan, Answer<T>> work, Consumer<Answer<T>> then) {
        threads.execute(new Request<>(work, then));
    }

    /** Runs a task on a platform thread that is never interrupted. */
    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    /** Fails all requests. When this returns, none of them reads the log any more. */
    void close() {
        closed = true;
        running.forEach(request -> request.giveUp(STOPPING));
    }

    private final class Request<T> implements Runnable {
        private final Loan loan = new Loan();
        private final FutureTask<Answer<T>> task;
        private final Consumer<Answer<T>> then;

        Request(Function<Loan, Answer<T>> work, Consumer<Answer<T>> then) {
            this.task = new FutureTask<>(() -> work.apply(loan));
            this.then = then;
        }

        @Override
        public void run() {
            running.add(this);
            if (closed || hung.get() >= MOST_HUNG) {
                giveUp(closed ? STOPPING : silent);
            }
            long periodMs = patience.toMillis() / 10;
            Future<?> watch =
                    timer.scheduleWithFixedDelay(
                            this::check, periodMs, periodMs, TimeUnit.MILLISECONDS);
            task.run();
            watch.cancel(false);
            boolean unanswered = loan.end();
            running.remove(this);
            if (unanswered) {
                then.accept(
                        task.state() == Future.State.SUCCESS
                                ? task.resultNow()
                                : new Failed<>("the request has failed: " + task.exceptionNow()));
            } else {
                hung.decrementAndGet();
            }
        }

        private void check() {
            if (loan.silence().compareTo(patience) > 0) {
                giveUp(silent);
            }
        }

        void giveUp(String why) {
            if (loan.end()) {
                hung.incrementAndGet();
                task.cancel(true);
                threads.execute(() -> then.accept(new Failed<>(why)));
            }
        }
    }
}
