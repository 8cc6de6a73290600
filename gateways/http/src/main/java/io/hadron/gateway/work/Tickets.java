package io.hadron.gateway.work;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.StageOutcome;
import io.hadron.client.internal.pipeline.TaskClaim;
import io.hadron.client.internal.pipeline.TaskPuller;
import io.hadron.client.internal.pipeline.TaskTicket;
import io.hadron.client.internal.pull.Claim;
import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import io.hadron.gateway.route.ApiFailure;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The attempts that this node has handed out. A ticket is the node's id, a dot, and 128 random
 * bits. A task whose leader resumes tasks gets a {@link TicketText} instead, and is not kept here.
 * Thread-safe.
 */
final class Tickets {
    static final int MAX_OPEN = 10_000;
    static final Duration LONGEST_LEASE = Duration.ofHours(1);
    private static final Duration LONGEST_TASK = Duration.ofDays(7);
    private static final Pattern FORM = Pattern.compile("([0-9]{1,10})\\.[0-9a-f]{32}");

    private final String node;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, Ticket> open = new ConcurrentHashMap<>();
    private final Shares places = Shares.large(MAX_OPEN);

    Tickets(String node) {
        this.node = node;
    }

    /** Returns the node that has issued a ticket; null = the text is no ticket. */
    static @Nullable String nodeOf(String ticket) {
        Matcher parts = FORM.matcher(ticket);
        return parts.matches() ? parts.group(1) : null;
    }

    /** Returns the number of free places, or throws if there is none. */
    int room(Team team) {
        int room = (int) places.room(team, MAX_OPEN);
        if (room == 0) {
            throw ApiFailure.overloaded(
                    places.refusal(team, "open tickets"),
                    "Settle some tickets, or receive through another node.");
        }
        return room;
    }

    /** Takes up to this many places, at least one. Each is for {@link #issue} or {@link #free}. */
    synchronized int reserve(Team team, int wanted) {
        int count = Math.min(wanted, room(team));
        places.take(team, count);
        return count;
    }

    void free(Team team, int count) {
        places.give(team, count);
    }

    static void checkExtension(Duration time, boolean ofTask) {
        if (time.compareTo(ofTask ? LONGEST_TASK : LONGEST_LEASE) > 0) {
            throw new IllegalArgumentException(
                    "extend is at most 1h for a message, and 7d for a task");
        }
    }

    /** A new ticket, and the action that ends it if it does not reach its caller. */
    record Issued(String id, Runnable withdraw) {}

    /**
     * Returns a new ticket.
     *
     * @param taskKey the idempotency key of a task; null for other work
     */
    Issued issue(
            String caller,
            Team team,
            Claim claim,
            @Nullable String taskKey,
            Pullers.Shared<?> puller) {
        TaskTicket named = claim instanceof TaskClaim task ? task.handOver() : null;
        if (named != null) {
            free(team, 1);
            return new Issued(TicketText.of(node, caller, named), claim::release);
        }
        byte[] bits = new byte[16];
        random.nextBytes(bits);
        String id = node + "." + HexFormat.of().formatHex(bits);
        puller.retain();
        Ticket ticket = new Ticket(id, caller, team, claim, taskKey, puller);
        open.put(id, ticket);
        return new Issued(id, ticket::withdraw);
    }

    /**
     * Returns the result. The future never fails. Another caller's ticket looks like an unknown
     * one.
     */
    CompletableFuture<SettleResult> settle(String caller, Settlement settlement) {
        Ticket ticket = open.get(settlement.ticket());
        if (ticket == null || !ticket.caller.equals(caller)) {
            return CompletableFuture.completedFuture(SettleResult.stale(settlement.ticket()));
        }
        try {
            return ticket.settle(settlement)
                    .exceptionally(
                            failure -> SettleResult.failed(ticket.id, Futures.errorOf(failure)));
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(
                    SettleResult.unsuitable(ticket.id, String.valueOf(e.getMessage())));
        } catch (HadronException e) {
            return CompletableFuture.completedFuture(
                    SettleResult.unsuitable(ticket.id, e.fault().message()));
        }
    }

    /** Ends the tickets whose lease or puller has ended. */
    void sweep() {
        open.values().forEach(Ticket::expireIfOver);
    }

    private final class Ticket {
        private final String id;
        private final String caller;
        private final Team team;
        private final Claim claim;
        private final @Nullable String taskKey;
        private final Pullers.Shared<?> puller;
        private long deadlineNanos;
        private boolean ended;

        Ticket(
                String id,
                String caller,
                Team team,
                Claim claim,
                @Nullable String taskKey,
                Pullers.Shared<?> puller) {
            this.id = id;
            this.caller = caller;
            this.team = team;
            this.claim = claim;
            this.taskKey = taskKey;
            this.puller = puller;
            this.deadlineNanos = System.nanoTime() + claim.time().toNanos();
        }

        synchronized void expireIfOver() {
            if (!ended && puller.hasEnded()) {
                end();
            } else if (!ended && System.nanoTime() - deadlineNanos > 0) {
                end();
                claim.expire();
            }
        }

        synchronized void withdraw() {
            if (!ended) {
                end();
                claim.release();
            }
        }

        private void end() {
            ended = true;
            open.remove(id);
            free(team, 1);
            puller.release();
        }

        synchronized CompletableFuture<SettleResult> settle(Settlement settlement) {
            expireIfOver();
            if (ended) {
                return CompletableFuture.completedFuture(SettleResult.stale(id));
            }
            settlement.checkKey(taskKey);
            CompletableFuture<SettleResult> result =
                    switch (settlement.verdict()) {
                        case Verdict.Ack _ -> ok(claim.ack());
                        case Verdict.Reply(Event reply) -> ok(claim.reply(reply));
                        case Verdict.Extend(Duration time) ->
                                extend(time).thenApply(_ -> extended());
                        case Verdict.Result(StageOutcome.Reject reject) ->
                                ok(claim.reject(reject.reason()));
                        case Verdict.Result(StageOutcome.RetryLater retry) when retry.isLater() ->
                                ok(
                                        claim.later(
                                                Objects.requireNonNull(retry.delay()),
                                                retry.reason()));
                        case Verdict.Result(StageOutcome.RetryLater retry)
                                when retry.isUnusable() ->
                                ok(claim.unusable(retry.reason()));
                        case Verdict.Result(StageOutcome.RetryLater retry) ->
                                ok(claim.retry(retry.delay(), retry.reason()));
                        case Verdict.Result(StageOutcome.Done done) ->
                                claim.complete(done).thenApply(this::completed);
                    };
            if (!(settlement.verdict() instanceof Verdict.Extend)) {
                end();
            }
            return result;
        }

        private SettleResult completed(boolean withNotices) {
            return SettleResult.settled(id, new TaskPuller.Settled(false, !withNotices));
        }

        private SettleResult extended() {
            return claim instanceof TaskClaim task
                    ? SettleResult.extended(id, task.standing())
                    : SettleResult.ok(id);
        }

        private CompletableFuture<Void> extend(Duration time) {
            checkExtension(time, taskKey != null);
            CompletableFuture<Void> extended = claim.extend(time);
            long now = System.nanoTime();
            deadlineNanos = now + Math.max(deadlineNanos - now, time.toNanos());
            // The worker drops a stale ticket, which must not keep its place for the new time.
            return extended.whenCompleteAsync(
                    (_, failure) -> {
                        if (failure != null) {
                            withdraw();
                        }
                    },
                    Thread::startVirtualThread);
        }

        private CompletableFuture<SettleResult> ok(CompletableFuture<Void> durable) {
            return durable.thenApply(_ -> SettleResult.ok(id));
        }
    }
}
