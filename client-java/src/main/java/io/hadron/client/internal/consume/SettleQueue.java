package io.hadron.client.internal.consume;

import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.Settlement;
import io.hadron.proto.wire.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects settlements until they are sent. Acks without a waiting caller and reports of taken
 * messages are merged into ranges of offsets per delivery. Any thread may add; the event loop
 * drains.
 */
final class SettleQueue {
    /** Limits per request, since a node accepts 65,536 settlements at once. */
    private static final int MAX_RUNS = 45_000;

    private static final int MAX_OTHERS = 20_000;

    private static final Comparator<Run> BY_PLACE =
            Comparator.<Run>comparingLong(r -> r.push.delivery()).thenComparingLong(r -> r.first);

    /** Consecutive offsets of one delivery. */
    private static final class Run {
        private final Push push;
        private final long first;
        private int count;

        private Run(Push push, long first, int count) {
            this.push = push;
            this.first = first;
            this.count = count;
        }

        private long end() {
            return first + count;
        }
    }

    /**
     * A SETTLE request. It contains first the settlements in {@code waiting}, then merged acks,
     * then reports of taken messages, whose results are ignored.
     *
     * @param waiting settlements whose callers may wait for the result
     * @param takes index of the first report of taken messages
     * @param messages number of messages in the request
     */
    record Parcel(SettleRequest request, List<Settling> waiting, int takes, int messages) {
        boolean hasAcks() {
            return takes > waiting.size();
        }
    }

    private final Object lock = new Object();
    private List<Run> runs = new ArrayList<>();
    private List<Run> takes = new ArrayList<>();
    private List<Settling> others = new ArrayList<>();
    private @Nullable Run last;
    private @Nullable Run lastTake;
    private int messages;

    /** Adds acks of consecutive offsets. Returns the number of waiting messages. */
    int ack(Push push, long first, int count) {
        synchronized (lock) {
            last = add(runs, last, push, first, count);
            messages += count;
            return messages;
        }
    }

    /**
     * Adds a report that the application receives consecutive offsets. Returns the number of
     * waiting messages.
     */
    int take(Push push, long first, int count) {
        synchronized (lock) {
            lastTake = add(takes, lastTake, push, first, count);
            messages += count;
            return messages;
        }
    }

    private static Run add(List<Run> runs, @Nullable Run last, Push push, long first, int count) {
        if (last != null && last.push == push && last.end() == first) {
            last.count += count;
            return last;
        }
        Run run = new Run(push, first, count);
        runs.add(run);
        return run;
    }

    /** Adds any other settlement. Returns the number of waiting messages. */
    int add(Settling settling) {
        synchronized (lock) {
            others.add(settling);
            messages += settling.count();
            return messages;
        }
    }

    /** Returns the number of waiting messages. */
    int messages() {
        synchronized (lock) {
            return messages;
        }
    }

    /** Removes the reports of taken messages and returns them as a request; null = none. */
    @Nullable SettleRequest drainTakes(long channel) {
        List<Run> begun;
        synchronized (lock) {
            if (takes.isEmpty() || takes.size() > MAX_RUNS) {
                return null; // too many for one request: drain() splits them
            }
            begun = takes;
            takes = new ArrayList<>();
            lastTake = null;
            messages -= begun.stream().mapToInt(run -> run.count).sum();
        }
        begun.sort(BY_PLACE);
        SettleRequest.Builder request = SettleRequest.newBuilder().setChannel(channel);
        addRuns(request, begun, Verdict.TAKE);
        return request.build();
    }

    /**
     * Removes the waiting settlements and returns them as a request; null = none.
     *
     * @param patient true if the answer may come late, unless a caller waits for it
     */
    @Nullable Parcel drain(long channel, boolean patient) {
        List<Run> acks;
        List<Run> begun;
        List<Settling> rest;
        int taken;
        synchronized (lock) {
            if (messages == 0) {
                return null;
            }
            acks = runs;
            runs = new ArrayList<>();
            last = null;
            begun = takes;
            takes = new ArrayList<>();
            lastTake = null;
            rest = others;
            others = new ArrayList<>();
            taken = messages;
            messages = 0;
        }
        acks.sort(BY_PLACE);
        begun.sort(BY_PLACE);
        taken -= putBack(acks, begun, rest);
        SettleRequest.Builder request = SettleRequest.newBuilder().setChannel(channel);
        // Settlements with a caller come first: an extension must precede a later ack of the same
        // message.
        for (Settling settling : rest) {
            request.addSettlements(settlement(settling));
        }
        addRuns(request, acks, Verdict.ACK);
        int takesFrom = request.getSettlementsCount();
        addRuns(request, begun, Verdict.TAKE);
        request.setUnawaited(patient && rest.isEmpty());
        return new Parcel(request.build(), rest, takesFrom, taken);
    }

    /**
     * Puts back the settlements that exceed the size of one request. Returns their number of
     * messages.
     */
    private int putBack(List<Run> acks, List<Run> begun, List<Settling> rest) {
        int room = MAX_RUNS - Math.min(MAX_RUNS, acks.size());
        if (acks.size() <= MAX_RUNS && begun.size() <= room && rest.size() <= MAX_OTHERS) {
            return 0;
        }
        List<Run> moreAcks = acks.subList(Math.min(acks.size(), MAX_RUNS), acks.size());
        List<Run> moreBegun = begun.subList(Math.min(begun.size(), room), begun.size());
        List<Settling> moreRest = rest.subList(Math.min(rest.size(), MAX_OTHERS), rest.size());
        int count =
                moreAcks.stream().mapToInt(run -> run.count).sum()
                        + moreBegun.stream().mapToInt(run -> run.count).sum()
                        + moreRest.stream().mapToInt(Settling::count).sum();
        synchronized (lock) {
            runs.addAll(moreAcks);
            takes.addAll(moreBegun);
            others.addAll(moreRest);
            last = null;
            lastTake = null;
            messages += count;
        }
        moreAcks.clear();
        moreBegun.clear();
        moreRest.clear();
        return count;
    }

    private static void addRuns(SettleRequest.Builder request, List<Run> sorted, Verdict verdict) {
        int at = 0;
        while (at < sorted.size()) {
            Push push = sorted.get(at).push;
            Settlement.Builder settlement = token(push, verdict);
            long end = 0;
            while (at < sorted.size() && sorted.get(at).push == push) {
                Run run = sorted.get(at);
                long first = run.first;
                long stop = run.end();
                at++;
                while (at < sorted.size()
                        && sorted.get(at).push == push
                        && sorted.get(at).first == stop) {
                    stop = sorted.get(at).end();
                    at++;
                }
                settlement.addRanges(first - end).addRanges(stop - first);
                end = stop;
            }
            request.addSettlements(settlement);
        }
    }

    private static Settlement settlement(Settling settling) {
        return token(settling.push(), settling.verdict())
                .setDelayMs(settling.delayMs())
                .setReason(settling.reason())
                .addRanges(settling.first())
                .addRanges(settling.count())
                .build();
    }

    private static Settlement.Builder token(Push push, Verdict verdict) {
        return Settlement.newBuilder()
                .setDelivery(push.delivery())
                .setTerm(push.term())
                .setEpoch(push.epoch())
                .setVerdict(verdict);
    }
}
