package io.hadron.gateway.work;

import io.hadron.client.ReadMemory;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.internal.pipeline.TaskPuller;
import io.hadron.client.internal.pipeline.TaskTicket;
import io.hadron.gateway.caller.Caller;
import io.hadron.operations.OperationFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The verdicts of one request on tickets that name their tasks. They go to the leaders over the
 * caller's own client, so the node needs no memory of a ticket, and the caller's rights apply.
 */
final class TaskSettlements {
    private static final int MAX_STAGES = 256;

    private final Caller caller;
    private final Pullers pullers;
    private final ReadMemory memory;
    private final Map<TaskTicket.Stage, List<Item>> stages = new LinkedHashMap<>();

    private record Item(
            TaskTicket ticket, Settlement settlement, CompletableFuture<SettleResult> result) {
        void failed(Throwable failure) {
            result.complete(SettleResult.ofTask(settlement.ticket(), Futures.errorOf(failure)));
        }
    }

    TaskSettlements(Caller caller, Pullers pullers, ReadMemory memory) {
        this.caller = caller;
        this.pullers = pullers;
        this.memory = memory;
    }

    /** Keeps a settlement for {@link #start}. Returns false if its ticket is of another kind. */
    boolean add(Settlement settlement, CompletableFuture<SettleResult> result) {
        TaskTicket ticket = TicketText.parse(caller.id(), settlement.ticket());
        if (ticket == null) {
            return false;
        }
        stages.computeIfAbsent(ticket.stage(), _ -> new ArrayList<>())
                .add(new Item(ticket, settlement, result));
        if (stages.size() > MAX_STAGES) {
            throw OperationFailure.usage(
                    "the tickets belong to more than " + MAX_STAGES + " stages and workers",
                    "Nothing was settled. Send fewer at once.");
        }
        return true;
    }

    /**
     * Sends the verdicts, without waiting.
     *
     * @param next the stage of a pull that follows; null = none does
     * @return sends the verdicts that can share a request with that pull. It must be run, and acts
     *     once
     */
    Runnable start(Duration time, TaskTicket.@Nullable Stage next) {
        long endNanos = System.nanoTime() + time.toNanos();
        AtomicReference<@Nullable Runnable> shared = new AtomicReference<>();
        stages.forEach((stage, items) -> {
            Source<StageTask, Received.Task> source = Source.stage(stage, false, memory);
            Pullers.Shared<StageTask> open = pullers.acquireIfOpen(caller, source);
            if (open == null) {
                Thread.startVirtualThread(() -> openAndSettle(source, items, endNanos));
            } else if (stage.equals(next)) {
                shared.set(() -> settleAll(open, items, endNanos));
            } else {
                settleAll(open, items, endNanos);
            }
        });
        return () -> Optional.ofNullable(shared.getAndSet(null)).ifPresent(Runnable::run);
    }

    private void openAndSettle(Source<StageTask, ?> source, List<Item> items, long endNanos) {
        try {
            settleAll(pullers.acquire(caller, source), items, endNanos);
        } catch (RuntimeException e) {
            items.forEach(item -> item.failed(e));
        }
    }

    private static void settleAll(
            Pullers.Shared<StageTask> shared, List<Item> items, long endNanos) {
        var _ =
                CompletableFuture.allOf(
                                items.stream()
                                        .map(Item::result)
                                        .toArray(CompletableFuture<?>[]::new))
                        .thenRun(shared::release);
        try {
            TaskPuller puller = (TaskPuller) shared.puller();
            // Verdicts on one ticket keep their order, since each takes the task from the last.
            Map<String, CompletableFuture<?>> latest = new HashMap<>();
            for (Item item : items) {
                CompletableFuture<?> before = latest.put(item.settlement.ticket(), item.result);
                Runnable send =
                        () -> settle(puller, item, Duration.ofNanos(endNanos - System.nanoTime()));
                if (before == null) {
                    send.run();
                } else {
                    var _ = before.thenRunAsync(send, Thread::startVirtualThread);
                }
            }
        } catch (RuntimeException e) {
            items.forEach(item -> item.failed(e));
        }
    }

    private static void settle(TaskPuller puller, Item item, Duration patience) {
        try {
            item.settlement.checkKey(item.ticket.idempotencyKey());
            var _ =
                    send(puller, item, patience)
                            .whenComplete((result, failure) -> {
                                if (failure == null) {
                                    item.result.complete(result);
                                } else {
                                    item.failed(failure);
                                }
                            });
        } catch (IllegalArgumentException e) {
            item.result.complete(
                    SettleResult.unsuitable(
                            item.settlement.ticket(), String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            item.failed(e);
        }
    }

    private static CompletableFuture<SettleResult> send(
            TaskPuller puller, Item item, Duration patience) {
        String id = item.settlement.ticket();
        Function<StageOutcome, CompletableFuture<SettleResult>> end =
                outcome ->
                        puller.settle(item.ticket, outcome, patience)
                                .thenApply(settled -> SettleResult.settled(id, settled));
        return switch (item.settlement.verdict()) {
            case Verdict.Ack _ -> end.apply(StageOutcome.done());
            case Verdict.Result(StageOutcome outcome) -> end.apply(outcome);
            case Verdict.Reply _ ->
                    throw new IllegalArgumentException("only a request has a reply");
            case Verdict.Extend(Duration time) -> {
                Tickets.checkExtension(time, true);
                yield puller.extend(item.ticket, time, patience)
                        .thenApply(task -> SettleResult.extended(id, task));
            }
        };
    }
}
