package io.hadron.core.limit;

import io.hadron.core.model.StartLimit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * A granter, its partitions and the network between them. As on a node, a leader has a turn only
 * after a message, a change of its work, or at the time that it has named.
 */
final class LimitedPartitions {
    static final int LOST = -1;

    record Start(long atMs, int partition) {}

    private record Event(long atMs, long order, Runnable action) {}

    final List<Start> starts = new ArrayList<>();
    StartLimit limit;

    /** From a partition to milliseconds, or to {@link #LOST}. */
    IntUnaryOperator askDelay = _ -> 1;

    IntUnaryOperator grantDelay = _ -> 1;
    IntUnaryOperator workMs = _ -> 10;
    int mostInFlight;
    long nowMs;

    private final List<Leader> leaders;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(
                    Comparator.comparingLong(Event::atMs).thenComparingLong(Event::order));
    private long order;
    private long granterTerm = 1;
    private LimitGranter granter = new LimitGranter(1, 0);

    LimitedPartitions(int partitions, StartLimit limit) {
        this.limit = limit;
        leaders = IntStream.range(0, partitions).mapToObj(Leader::new).toList();
        leaders.forEach(leader -> after(0, leader::turn));
    }

    private final class Leader {
        final int index;
        final LimitShare share = new LimitShare();
        long knownTerm = 1;
        int waiting;
        int running;

        Leader(int index) {
            this.index = index;
        }

        void turn() {
            share.expire(nowMs);
            for (; waiting > 0 && share.permits() > 0; waiting--) {
                share.use(1);
                start();
            }
            share.need(waiting, running);
            LimitAsk ask = share.ask(knownTerm, nowMs);
            if (ask != null) {
                after(
                        askDelay.applyAsInt(index),
                        () -> {
                            granter.asked(index, 1, ask, nowMs);
                            grant();
                        });
            }
        }

        private void start() {
            running++;
            starts.add(new Start(nowMs, index));
            mostInFlight =
                    Math.max(mostInFlight, leaders.stream().mapToInt(each -> each.running).sum());
            after(
                    workMs.applyAsInt(index),
                    () -> {
                        running--;
                        turn();
                    });
        }
    }

    private void grant() {
        for (LimitGrant grant : granter.run(limit, leaders.size(), nowMs)) {
            Leader leader = leaders.get(grant.partition());
            after(
                    grantDelay.applyAsInt(leader.index),
                    () -> {
                        leader.share.granted(grant, nowMs);
                        leader.turn();
                    });
        }
    }

    private void after(int delayMs, Runnable action) {
        if (delayMs != LOST) {
            events.add(new Event(nowMs + delayMs, order++, action));
        }
    }

    void add(int partition, int work) {
        leaders.get(partition).waiting += work;
        after(0, leaders.get(partition)::turn);
    }

    /** Replaces the granter. Each partition learns of that after its own delay. */
    void failOver(IntUnaryOperator newsDelay) {
        long term = ++granterTerm;
        granter = new LimitGranter(term, nowMs);
        for (Leader leader : leaders) {
            after(
                    newsDelay.applyAsInt(leader.index),
                    () -> {
                        leader.knownTerm = Math.max(leader.knownTerm, term);
                        leader.turn();
                    });
        }
    }

    void run(long durationMs) {
        for (long endMs = nowMs + durationMs; nowMs < endMs; nowMs++) {
            while (!events.isEmpty() && events.element().atMs <= nowMs) {
                events.remove().action.run();
            }
            if (granter.nextMs() <= nowMs) {
                grant();
            }
            for (Leader leader : leaders) {
                if (leader.share.nextMs() <= nowMs) {
                    leader.turn();
                }
            }
        }
    }

    LimitShare share(int partition) {
        return leaders.get(partition).share;
    }

    int waiting() {
        return leaders.stream().mapToInt(leader -> leader.waiting).sum();
    }

    long startsOf(int partition) {
        return starts.stream().filter(start -> start.partition == partition).count();
    }

    int mostStartsIn(long windowMs) {
        int most = 0;
        for (int first = 0, last = 0; last < starts.size(); last++) {
            while (starts.get(last).atMs - starts.get(first).atMs >= windowMs) {
                first++;
            }
            most = Math.max(most, last - first + 1);
        }
        return most;
    }
}
