package io.hadron.tier;

import io.hadron.server.config.TierConfig;
import io.hadron.server.node.TierService;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Counts, delays and fails the requests of all nodes in this process to one tier. */
public final class BucketFaults {
    static final Map<String, BucketFaults> BY_URL = new ConcurrentHashMap<>();

    private final AtomicLong puts = new AtomicLong();
    private final AtomicLong gets = new AtomicLong();
    private final AtomicLong otherGets = new AtomicLong();
    private final AtomicLong lists = new AtomicLong();
    private final AtomicLong deletes = new AtomicLong();
    private volatile boolean outage;
    private volatile Duration delay = Duration.ZERO;
    private volatile CompletableFuture<Void> released = CompletableFuture.completedFuture(null);

    /** Comes before the product's service on the class path of the tests. */
    public static final class Service implements TierService {
        @Override
        public TierService.Bucket open(TierConfig config) {
            TierService.Bucket real = new Buckets().open(config);
            BucketFaults faults = BY_URL.get(config.url());
            return faults == null ? real : faults.new Faulty(real);
        }
    }

    /** Fails each request, with a message that has the word "outage". */
    public void outage(boolean on) {
        outage = on;
    }

    /** Leaves new requests unanswered, until they are released. */
    public synchronized void hold(boolean on) {
        if (!on) {
            released.complete(null);
        } else if (released.isDone()) {
            released = new CompletableFuture<>();
        }
    }

    public void delay(Duration eachRequest) {
        delay = eachRequest;
    }

    /** Ends all faults. */
    public void heal() {
        outage(false);
        delay(Duration.ZERO);
        hold(false);
    }

    public long puts() {
        return puts.get();
    }

    /** Counts only the downloads of packs. The owner reads its token at a pace of its own. */
    public long gets() {
        return gets.get();
    }

    public long lists() {
        return lists.get();
    }

    public long deletes() {
        return deletes.get();
    }

    public long requests() {
        return puts() + gets() + otherGets.get() + lists() + deletes();
    }

    private final class Faulty implements TierService.Bucket {
        private final TierService.Bucket real;

        Faulty(TierService.Bucket real) {
            this.real = real;
        }

        private <T> void pass(AtomicLong count, Consumer<Answer<T>> then, Runnable request) {
            count.incrementAndGet();
            var _ =
                    released.thenRunAsync(
                            () -> {
                                if (outage) {
                                    then.accept(new Failed<>(location() + " has an outage"));
                                } else {
                                    request.run();
                                }
                            },
                            CompletableFuture.delayedExecutor(
                                    delay.toMillis(),
                                    TimeUnit.MILLISECONDS,
                                    Thread::startVirtualThread));
        }

        @Override
        public String location() {
            return real.location();
        }

        @Override
        public void put(String name, Content content, Consumer<Answer<Boolean>> then) {
            pass(puts, then, () -> real.put(name, content, then));
        }

        @Override
        public void get(
                String name, long position, ByteBuffer into, Consumer<Answer<Integer>> then) {
            pass(
                    name.endsWith(".pack") ? gets : otherGets,
                    then,
                    () -> real.get(name, position, into, then));
        }

        @Override
        public void list(
                String folder, String after, int limit, Consumer<Answer<List<Entry>>> then) {
            pass(lists, then, () -> real.list(folder, after, limit, then));
        }

        @Override
        public void delete(String name, Consumer<Answer<String>> then) {
            pass(deletes, then, () -> real.delete(name, then));
        }

        @Override
        public void close() {
            real.close();
        }
    }
}
