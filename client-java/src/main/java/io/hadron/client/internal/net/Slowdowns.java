package io.hadron.client.internal.net;

import io.hadron.client.Interceptor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the application that nodes slow this client down, and remembers when. Any thread. */
public final class Slowdowns {
    static final String PUBLISH = "publish";
    static final String CONSUME = "consume";

    private static final Logger LOG = LoggerFactory.getLogger("io.hadron.client");
    private static final Duration AGAIN = Duration.ofMinutes(1);

    private final List<Interceptor> interceptors;
    private final Consumer<String> notices;
    private final Map<String, Long> slowedNanos = new ConcurrentHashMap<>();
    private final Map<String, Long> toldNanos = new ConcurrentHashMap<>();

    Slowdowns(List<Interceptor> interceptors, Consumer<String> notices) {
        this.interceptors = interceptors;
        this.notices = notices;
    }

    /**
     * @param cause empty if the delay is over
     * @param nanos how long the connection was slowed down since its last report
     */
    void report(String quota, String cause, long nanos) {
        try {
            if (!cause.isEmpty()) {
                slowedNanos.put(quota, System.nanoTime());
                tell(quota, cause);
            }
            if (nanos > 0) {
                for (Interceptor interceptor : interceptors) {
                    interceptor.throttled(quota, Duration.ofNanos(nanos));
                }
            }
        } catch (RuntimeException e) {
            LOG.error("an interceptor failed", e);
        }
    }

    private void tell(String quota, String cause) {
        if (!isWithin(toldNanos, quota, AGAIN)) {
            toldNanos.put(quota, System.nanoTime());
            notices.accept(
                    cause + "; an administrator can raise spec.quota." + quota + " of its role");
        }
    }

    private static boolean isWithin(Map<String, Long> times, String quota, Duration period) {
        Long then = times.get(quota);
        return then != null && System.nanoTime() - then < period.toNanos();
    }

    /** Returns true if a node has delayed publishes within this period. */
    public boolean delayedPublishes(Duration period) {
        return isWithin(slowedNanos, PUBLISH, period);
    }

    /** Fails the work after the first whole period in which no node has delayed publishes. */
    public <T> CompletableFuture<T> orTimeout(CompletableFuture<T> work, Duration period) {
        work.copy()
                .orTimeout(period.toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((result, late) -> {
                    if (!work.isDone() && delayedPublishes(period)) {
                        orTimeout(work, period);
                    } else if (!work.isDone()) {
                        work.completeExceptionally(new TimeoutException());
                    }
                });
        return work;
    }
}
