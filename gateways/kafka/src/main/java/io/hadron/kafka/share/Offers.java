package io.hadron.kafka.share;

import io.hadron.control.session.Payload;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * The deliveries of a session that wait for a fetch, oldest first. A fetch asks all partitions, so
 * it may get more than it can take. The surplus waits a moment for the next fetch, and then goes
 * back to the group.
 */
final class Offers {
    private static final long KEPT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Partitions pause above 4 MiB, and continue at this size. */
    private static final long LOW_BYTES = 2L << 20;

    private final ScheduledExecutorService loop;
    private final Deque<Offer> waiting = new ArrayDeque<>();
    private final AtomicLong bytes = new AtomicLong();
    private final Queue<Runnable> paused = new ConcurrentLinkedQueue<>();
    private boolean expiring;

    Offers(ScheduledExecutorService loop) {
        this.loop = loop;
    }

    /** Any thread. */
    long bytes() {
        return bytes.get();
    }

    /** Counts batches until their {@link #release}. Any thread. */
    void count(List<Payload> batches) {
        batches.forEach(batch -> bytes.addAndGet(batch.size()));
    }

    /** Any thread. */
    void release(List<Payload> batches) {
        for (Payload batch : batches) {
            bytes.addAndGet(-batch.size());
            batch.release();
        }
        resume();
    }

    /** Any thread. */
    void onRoom(Runnable action) {
        paused.add(action);
        resume();
    }

    private void resume() {
        while (bytes.get() <= LOW_BYTES) {
            Runnable action = paused.poll();
            if (action == null) {
                return;
            }
            action.run();
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void add(Offer offer) {
        waiting.add(offer);
        expireLater();
    }

    /** Cuts the parts for one answer. Its offsets must ascend, so a partition gives one part. */
    Collection<Offer.Part> cut(Offer.Room room) {
        Map<PartitionId, Offer.Part> parts = new LinkedHashMap<>();
        for (Offer offer : waiting) {
            if (!parts.containsKey(offer.channel.partition)) {
                Offer.Part part = offer.cut(room);
                if (part == null) {
                    break;
                }
                parts.put(offer.channel.partition, part);
            }
        }
        giveBack(offer -> offer.runs.isEmpty());
        return parts.values();
    }

    void giveBack(Predicate<Offer> unwanted) {
        for (Iterator<Offer> all = waiting.iterator(); all.hasNext(); ) {
            Offer offer = all.next();
            if (unwanted.test(offer)) {
                all.remove();
                offer.channel.giveBack(offer.runs);
                release(offer.batches);
            }
        }
    }

    private void expireLater() {
        if (!expiring && !waiting.isEmpty()) {
            expiring = true;
            long leftNanos = waiting.getFirst().arrivedNanos + KEPT_NANOS - System.nanoTime();
            var _ = loop.schedule(this::expire, leftNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void expire() {
        expiring = false;
        long now = System.nanoTime();
        giveBack(offer -> now - offer.arrivedNanos >= KEPT_NANOS);
        expireLater();
    }
}
