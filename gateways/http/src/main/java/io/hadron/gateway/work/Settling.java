package io.hadron.gateway.work;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.TopicMessage;
import io.hadron.client.internal.pipeline.TaskTicket;
import io.hadron.gateway.route.ApiFailure;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Settles the tickets of this node, and sends the others to their nodes, or to the leaders of their
 * tasks. Thread-safe.
 */
final class Settling {
    private static final int FORWARDED_BYTES = 500 << 10;
    private static final int FORWARDED_ITEMS = 128;
    private static final int MAX_PARCELS = 256;

    /** The longest wait for a commit. A forwarding node waits longer, to hear that result. */
    private static final Duration COMMIT_TIME = Duration.ofSeconds(20);

    private static final Duration FORWARD_TIME = Duration.ofSeconds(25);

    /** Lets a result that names the cause of a timeout arrive first. */
    private static final Duration SLACK = Duration.ofMillis(500);

    private final String node;
    private final Tickets tickets;
    private final Supplier<HadronClient> nodeClient;

    private record Pending(Settlement settlement, CompletableFuture<SettleResult> result) {
        String ticket() {
            return settlement.ticket();
        }

        SettleResult resultNow() {
            String late = "the verdict was not confirmed in time";
            if (!result.isDone()) {
                result.complete(
                        Tickets.nodeOf(ticket()) == null
                                ? SettleResult.again(
                                        ticket(), HadronException.Outcome.UNKNOWN, late)
                                : SettleResult.unknown(ticket(), late));
            }
            return result.join();
        }
    }

    /** The settlements of one request, on their way. */
    static final class Started {
        /** See {@link TaskSettlements#start}. */
        final Runnable withPull;

        private final List<Pending> all;
        private final long endNanos;

        private Started(List<Pending> all, Runnable withPull, Duration time) {
            this.all = all;
            this.withPull = withPull;
            this.endNanos = System.nanoTime() + time.toNanos();
        }

        /**
         * Completes at the first result that its worker must hear at once: a failure, or an
         * extension.
         */
        CompletableFuture<Void> news() {
            CompletableFuture<Void> news = new CompletableFuture<>();
            for (Pending each : all) {
                var _ =
                        each.result.thenAccept(result -> {
                            if (!result.result().equals("OK")
                                    || each.settlement.verdict() instanceof Verdict.Extend) {
                                news.complete(null);
                            }
                        });
            }
            return news;
        }

        /** Waits for one result for each settlement, in their order. */
        List<SettleResult> results() {
            withPull.run();
            return Settling.results(all, Duration.ofNanos(endNanos - System.nanoTime()));
        }
    }

    /** The settlements of one request to another node. */
    private static final class Parcel {
        final String node;
        final List<Pending> items = new ArrayList<>();
        int bytes;

        Parcel(String node) {
            this.node = node;
        }

        void answered(TopicMessage reply) {
            JsonNode results;
            try {
                results = Json.parse(String.valueOf(reply.valueText()));
            } catch (JsonProcessingException e) {
                throw new UncheckedIOException(e);
            }
            for (int i = 0; i < items.size(); i++) {
                Pending item = items.get(i);
                SettleResult result = Json.read(results.path(i), SettleResult.class);
                item.result.complete(
                        item.ticket().equals(result.ticket())
                                ? result
                                : SettleResult.unknown(
                                        item.ticket(), "node " + node + " gave no result"));
            }
        }

        void failed(HadronException error) {
            items.forEach(
                    item -> item.result.complete(SettleResult.unanswered(item.ticket(), error)));
        }
    }

    Settling(String node, Tickets tickets, Supplier<HadronClient> nodeClient) {
        this.node = node;
        this.tickets = tickets;
        this.nodeClient = nodeClient;
    }

    static String topicOf(String node) {
        return "_hadron.gateway." + node;
    }

    /**
     * Starts to settle. If it throws, nothing was settled.
     *
     * @param next the stage of a pull that follows; null = none does
     */
    Started anywhere(
            String caller,
            List<Settlement> settlements,
            TaskSettlements tasks,
            Duration timeout,
            TaskTicket.@Nullable Stage next) {
        List<Pending> all =
                settlements.stream()
                        .map(each -> new Pending(each, new CompletableFuture<>()))
                        .toList();
        // A forwarded request must not keep its bytes after the request that has paid for them.
        Duration time =
                Duration.ofMillis(Math.clamp(timeout.toMillis(), 1, FORWARD_TIME.toMillis()));
        List<Pending> kept = new ArrayList<>();
        for (Pending each : all) {
            if (!tasks.add(each.settlement, each.result)) {
                kept.add(each);
            }
        }
        pack(kept).forEach(parcel -> forward(caller, parcel, time));
        Runnable withPull = tasks.start(time, next);
        for (Pending each : kept) {
            if (ownerOf(each).equals(node)) {
                var _ = tickets.settle(caller, each.settlement).thenAccept(each.result::complete);
            }
        }
        return new Started(all, withPull, time.plus(SLACK));
    }

    /** As {@link #anywhere}, for settlements that another node has forwarded. */
    List<SettleResult> here(String caller, List<Settlement> settlements) {
        return results(
                settlements.stream()
                        .map(each -> new Pending(each, tickets.settle(caller, each)))
                        .toList(),
                COMMIT_TIME);
    }

    private static List<SettleResult> results(List<Pending> all, Duration time) {
        Futures.awaitAll(all.stream().map(Pending::result).toList(), time);
        return all.stream().map(Pending::resultNow).toList();
    }

    private String ownerOf(Pending item) {
        return Objects.requireNonNullElse(Tickets.nodeOf(item.ticket()), node);
    }

    private List<Parcel> pack(List<Pending> all) {
        List<Parcel> parcels = new ArrayList<>();
        Map<String, Parcel> latest = new HashMap<>();
        for (Pending item : all) {
            String owner = ownerOf(item);
            if (owner.equals(node)) {
                continue;
            }
            int bytes = item.settlement.json().toString().getBytes(StandardCharsets.UTF_8).length;
            if (bytes > FORWARDED_BYTES) {
                throw ApiFailure.tooLarge(
                        "a settlement for node " + owner + " is too large to forward: over 500 KiB",
                        "Nothing was settled. Send it to node " + owner + ".");
            }
            Parcel parcel = latest.get(owner);
            if (parcel == null
                    || parcel.items.size() == FORWARDED_ITEMS
                    || parcel.bytes + bytes > FORWARDED_BYTES) {
                parcel = new Parcel(owner);
                latest.put(owner, parcel);
                parcels.add(parcel);
            }
            parcel.items.add(item);
            parcel.bytes += bytes;
        }
        if (parcels.size() > MAX_PARCELS) {
            throw OperationFailure.usage(
                    "the tickets belong to too many nodes",
                    "Nothing was settled. Send fewer at once.");
        }
        return parcels;
    }

    /**
     * Names the caller in the key, and sends no token. The topic needs a right on {@code _hadron}.
     */
    private void forward(String caller, Parcel parcel, Duration time) {
        String body =
                parcel.items.stream()
                        .map(item -> item.settlement.json())
                        .collect(Collectors.joining(",", "[", "]"));
        try {
            var _ =
                    nodeClient
                            .get()
                            .topics()
                            .requestAsync(topicOf(parcel.node), Event.record(caller, body), time)
                            .thenAccept(parcel::answered)
                            .whenComplete((_, failure) -> {
                                if (failure != null) {
                                    parcel.failed(Futures.errorOf(failure));
                                }
                            });
        } catch (HadronException e) {
            parcel.failed(e);
        }
    }
}
