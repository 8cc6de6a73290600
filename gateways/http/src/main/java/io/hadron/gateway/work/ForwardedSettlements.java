package io.hadron.gateway.work;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.ReadMemory;
import io.hadron.client.TopicMessage;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.pull.Claim;
import io.hadron.client.internal.pull.Offer;
import io.hadron.client.internal.pull.Puller;
import io.hadron.gateway.route.ApiFailure;
import io.hadron.operations.Json;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the settlements that other nodes forward, each request on its own thread. */
final class ForwardedSettlements implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardedSettlements.class);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final String topic;
    private final Settling settling;
    private final Supplier<HadronClient> nodeClient;
    private final ReadMemory memory;
    private final ExecutorService answers =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("http-forwarded").factory());
    private final CompletableFuture<Void> tried = new CompletableFuture<>();
    private volatile @Nullable Puller<TopicMessage> current;

    ForwardedSettlements(
            String node, Settling settling, Supplier<HadronClient> nodeClient, ReadMemory memory) {
        this.topic = Settling.topicOf(node);
        this.settling = settling;
        this.nodeClient = nodeClient;
        this.memory = memory;
    }

    void start() {
        Thread.ofVirtual().name("http-tickets").start(this::listen);
    }

    /** Waits until the other nodes know the topic: before that they would call a ticket stale. */
    void awaitStart() {
        tried.join();
    }

    private void listen() {
        boolean warned = false;
        while (!answers.isShutdown()) {
            try (Puller<TopicMessage> puller =
                    ClientTools.pullRequests(nodeClient.get().topics(), topic, memory)) {
                current = puller;
                tried.complete(null);
                warned = false;
                serve(puller);
            } catch (RuntimeException e) {
                if (!warned && !answers.isShutdown()) {
                    LOG.warn("Other nodes cannot settle this node's tickets: {}", e.toString());
                }
                warned = true;
            }
            tried.complete(null);
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private void serve(Puller<TopicMessage> puller) {
        while (puller.isOpen() && !answers.isTerminated()) {
            // A request that finds no memory goes back, and its node asks again.
            for (Offer<TopicMessage> offer :
                    puller.pull(1, MINUTE).exceptionally(_ -> List.of()).join()) {
                try {
                    answers.execute(() -> answer(offer));
                } catch (RejectedExecutionException e) {
                    offer.close();
                }
            }
        }
    }

    private void answer(Offer<TopicMessage> offer) {
        try (offer) {
            answer(offer.content(), Futures.join(offer.take(MINUTE)));
        } catch (HadronException e) {
            LOG.debug("A forwarded settlement came too late", e);
        }
    }

    private void answer(TopicMessage request, Claim claim) {
        AtomicLong charged = new AtomicLong();
        try {
            List<Settlement> settlements =
                    Settlement.parseAll(
                            String.valueOf(request.valueText()),
                            bytes -> charged.set(charge(bytes)));
            List<SettleResult> results =
                    settling.here(String.valueOf(request.keyText()), settlements);
            var _ = claim.reply(Event.record(null, Json.compact(results)));
        } catch (RuntimeException e) {
            if (e instanceof ApiFailure refusal && refusal.status() == 429) {
                claim.release();
            } else {
                var _ = claim.reject(String.valueOf(e.getMessage()));
            }
        } finally {
            memory.give(charged.get());
        }
    }

    private long charge(long bytes) {
        if (!memory.tryTake(bytes)) {
            throw ApiFailure.overloaded("no memory for a forwarded settlement", "Try again.");
        }
        return bytes;
    }

    /** Gives the running settlements a moment for their answers. */
    @Override
    public void close() {
        answers.shutdown();
        try {
            answers.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        tried.complete(null);
        Puller<TopicMessage> puller = current;
        if (puller != null) {
            puller.close();
        }
    }
}
