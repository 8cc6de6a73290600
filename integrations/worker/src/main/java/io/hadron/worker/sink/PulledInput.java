package io.hadron.worker.sink;

import io.hadron.client.Message;
import io.hadron.client.ReadMemory;
import io.hadron.client.SubscriptionBuilder;
import io.hadron.client.Transaction;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.pull.Claim;
import io.hadron.client.internal.pull.Offer;
import io.hadron.client.internal.pull.Puller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * Asks for messages while the held ones fit a number of bytes. Credit counts messages, so it would
 * allow only small batches. One thread pulls.
 */
final class PulledInput implements AutoCloseable {
    private static final Duration LONG_POLL = Duration.ofMinutes(1);

    /** The client gives the rest of a larger delivery back. */
    private static final int PULL_BYTES = 1 << 20;

    private final Puller<Message> puller;
    private final BiConsumer<String, Throwable> errors;
    private final boolean runs;
    private long roomBytes;
    private boolean closed;
    private int demand = 16;

    PulledInput(
            SubscriptionBuilder group,
            long bytes,
            boolean runs,
            BiConsumer<String, Throwable> errors) {
        this.runs = runs;
        this.puller = ClientTools.pullMessages(group, new Arriving());
        this.roomBytes = bytes;
        this.errors = errors;
    }

    /** Waits for room, and then for messages. It may return none. */
    List<Held> next() throws InterruptedException, ExecutionException {
        awaitRoom();
        List<Offer<Message>> offers = puller.pull(demand, LONG_POLL).get();
        try {
            if (!offers.isEmpty()) {
                long bytes = offers.stream().mapToLong(Offer::bytes).sum();
                demand = (int) Math.max(1, (long) PULL_BYTES * offers.size() / bytes);
            }
            return offers.stream().map(this::take).toList().stream()
                    .flatMap(taken -> taken.join().stream())
                    .toList();
        } finally {
            offers.forEach(Offer::close);
        }
    }

    /** The result is empty if the group has withdrawn the offer. */
    private CompletableFuture<Optional<Held>> take(Offer<Message> offer) {
        Message message = offer.content();
        int attempt = offer.attempt();
        long memory = Held.memory(message);
        return offer.take(Duration.ZERO)
                .handle((claim, withdrawn) -> {
                    if (withdrawn != null) {
                        if (runs) {
                            // Later messages of its key must not be written without it.
                            errors.accept("taking a message", withdrawn);
                        }
                        return Optional.empty();
                    }
                    addRoom(-memory);
                    return Optional.of(
                            Held.of(
                                    new Claimed(claim, attempt, memory),
                                    message,
                                    message.partition()));
                });
    }

    private synchronized void awaitRoom() throws InterruptedException {
        while (roomBytes <= 0 && !closed) {
            wait();
        }
    }

    private synchronized void addRoom(long bytes) {
        roomBytes += bytes;
        notifyAll();
    }

    @Override
    public void close() {
        puller.close();
        synchronized (this) {
            closed = true;
            notifyAll();
        }
    }

    private final class Claimed implements Receipt {
        private final Claim claim;
        private final int attempt;
        private final long memory;

        Claimed(Claim claim, int attempt, long memory) {
            this.claim = claim;
            this.attempt = attempt;
            this.memory = memory;
        }

        @Override
        public int attempt() {
            return attempt;
        }

        @Override
        public void ack() {
            follow(claim.ack(), memory);
        }

        @Override
        public void ackIn(Transaction transaction) {
            throw new IllegalStateException("a sink with an output does not pull");
        }

        @Override
        public void nack(Duration delay) {
            follow(claim.retry(delay, ""), memory);
        }

        @Override
        public void reject(String reason) {
            follow(claim.reject(reason), memory);
        }

        @Override
        public void probe() {
            follow(claim.extend(Duration.ZERO), 0);
        }

        private void follow(CompletableFuture<Void> verdict, long freed) {
            var _ =
                    verdict.whenComplete((_, failure) -> {
                        addRoom(freed);
                        if (failure != null) {
                            errors.accept("settling a message", failure);
                        }
                    });
        }
    }

    /** Bounds the deliveries that the client is still reading. */
    private static final class Arriving implements ReadMemory {
        private final long heap = Runtime.getRuntime().maxMemory();
        private final AtomicLong used = new AtomicLong();

        @Override
        public int largestBatch() {
            return Math.clamp(heap / 4, 1, 1 << 30);
        }

        @Override
        public boolean tryTake(long bytes) {
            boolean fits = used.addAndGet(bytes) <= heap / 2;
            if (!fits) {
                give(bytes);
            }
            return fits;
        }

        @Override
        public void give(long bytes) {
            used.addAndGet(-bytes);
        }
    }
}
