package io.hadron.gateway.route;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the listings that are built at one time. Their size is known only afterwards, so the
 * memory budget cannot refuse them in time. A listing counts as large, unless its last answer to
 * the same caller was small.
 */
final class Turns {
    static final int SMALL_BYTES = 32 << 10;
    private static final int LARGE = 4;
    private static final int SMALL = 32;
    private static final int REMEMBERED = 1_024;
    private static final int LONGEST_KEY = 256;

    private final Duration patience;
    private final Semaphore large = new Semaphore(LARGE, true);
    private final Semaphore small = new Semaphore(SMALL, true);
    private final Map<String, Semaphore> routes = new ConcurrentHashMap<>();
    private final LinkedHashSet<String> knownSmall = new LinkedHashSet<>();

    interface Turn extends AutoCloseable {
        @Override
        void close();
    }

    Turns(Duration patience) {
        this.patience = patience;
    }

    /**
     * A route has one large turn, so listings that wait for a lost partition do not stop other
     * routes.
     */
    Turn take(String route, boolean isSmall) throws InterruptedException {
        if (isSmall) {
            return take(small);
        }
        Turn ofRoute = take(routes.computeIfAbsent(route, _ -> new Semaphore(1, true)));
        try {
            Turn ofNode = take(large);
            return () -> {
                ofNode.close();
                ofRoute.close();
            };
        } catch (ApiFailure | InterruptedException e) {
            ofRoute.close();
            throw e;
        }
    }

    private Turn take(Semaphore lane) throws InterruptedException {
        if (!lane.tryAcquire(patience.toMillis(), TimeUnit.MILLISECONDS)) {
            throw ApiFailure.overloaded(
                    "the node is busy with other listings",
                    "Try again in a second, or use another node.");
        }
        return lane::release;
    }

    /** Returns null if no turn is free. */
    @Nullable Turn tryLarge() {
        return large.tryAcquire() ? large::release : null;
    }

    synchronized boolean wasSmall(String key) {
        return knownSmall.contains(key);
    }

    synchronized void answered(String key, long bytes) {
        knownSmall.remove(key);
        if (bytes <= SMALL_BYTES && key.length() <= LONGEST_KEY) {
            knownSmall.add(key);
            if (knownSmall.size() > REMEMBERED) {
                knownSmall.removeFirst();
            }
        }
    }
}
