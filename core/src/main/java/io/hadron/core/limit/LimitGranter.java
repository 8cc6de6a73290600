package io.hadron.core.limit;

import io.hadron.core.model.StartLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shares out one limit among the partitions, for one term. A permit takes a token of a bucket that
 * fills at the rate, and a place until its partition reports the end of the work. Partitions with
 * demand take turns.
 */
public final class LimitGranter {
    /**
     * After this time the permits of an earlier granter have ended, and each partition with work in
     * flight has said so.
     */
    private static final long QUIET_MS = LimitShare.VALID_MS + LimitShare.REPEAT_MS;

    /** The bucket holds one token and those of this time, so that a late turn loses none. */
    private static final long BURST_MS = 50;

    /**
     * The work of a silent partition keeps its places this long, since its handlers may still run.
     */
    private static final long SILENCE_MS = 10_000;

    private static final class Asker {
        final long term;
        LimitAsk ask;
        long heardMs;
        long granted;
        boolean unanswered;

        /** The sum of an earlier grant, whose receipt shows that grants arrive, and its time. */
        long probe;

        long probeMs;

        Asker(long term, LimitAsk ask) {
            this.term = term;
            this.ask = ask;
        }

        long underWay() {
            return granted - ask.received();
        }

        /** A partition whose grants are lost gets no more, since the others would lack them. */
        long lacking(long nowMs) {
            return nowMs - heardMs >= LimitShare.VALID_MS
                            || (ask.received() < probe && nowMs - probeMs >= LimitShare.VALID_MS)
                    ? 0
                    : Math.max(0, ask.wanted() - underWay());
        }

        void give(long count, long nowMs) {
            granted += count;
            unanswered = true;
            if (ask.received() >= probe) {
                probe = granted;
                probeMs = nowMs;
            }
        }

        long places(long nowMs) {
            return nowMs - heardMs >= SILENCE_MS ? 0 : ask.holding() + underWay();
        }
    }

    private final long term;
    private final long begunMs;
    private final NavigableMap<Integer, Asker> askers = new TreeMap<>();
    private double tokens = 1;
    private long filledMs;
    private int lastServed = -1;
    private long nextMs = Long.MAX_VALUE;

    public LimitGranter(long term, long nowMs) {
        this.term = term;
        this.begunMs = nowMs;
        this.filledMs = nowMs;
    }

    public void asked(int partition, long askerTerm, LimitAsk ask, long nowMs) {
        Asker asker = askers.get(partition);
        if (ask.granterTerm() != term
                || (asker != null
                        && (askerTerm < asker.term
                                || (askerTerm == asker.term
                                        && ask.number() <= asker.ask.number())))) {
            return;
        }
        if (asker == null || askerTerm > asker.term) {
            asker = new Asker(askerTerm, ask);
            askers.put(partition, asker);
        }
        tokens += ask.returned() - asker.ask.returned();
        asker.ask = ask;
        asker.heardMs = nowMs;
        asker.unanswered = true;
    }

    /**
     * Grants what the limit allows now, and returns the answers.
     *
     * @param limit null = this node's metadata have none, so asks are only answered
     */
    public List<LimitGrant> run(@Nullable StartLimit limit, int partitions, long nowMs) {
        nextMs = Long.MAX_VALUE;
        if (limit != null && askers.size() < partitions && nowMs < begunMs + QUIET_MS) {
            nextMs = begunMs + QUIET_MS;
        } else if (limit != null) {
            grant(limit, nowMs);
        }
        List<LimitGrant> answers = new ArrayList<>();
        askers.forEach((partition, asker) -> {
            if (asker.unanswered) {
                asker.unanswered = false;
                answers.add(
                        new LimitGrant(
                                partition,
                                asker.term,
                                term,
                                asker.ask.number(),
                                asker.ask.sentMs(),
                                asker.granted));
            }
        });
        return answers;
    }

    private void grant(StartLimit limit, long nowMs) {
        double perMs = (double) limit.rate() / limit.per().toMillis();
        double capacity = 1 + perMs * BURST_MS;
        tokens = Math.min(capacity, tokens + perMs * (nowMs - filledMs));
        filledMs = nowMs;
        long free =
                limit.inFlight() == 0
                        ? Integer.MAX_VALUE
                        : limit.inFlight()
                                - askers.values().stream()
                                        .mapToLong(asker -> asker.places(nowMs))
                                        .sum();
        long given = share(limit.rate() == 0 ? free : Math.min(free, (long) tokens), nowMs);
        if (limit.rate() > 0) {
            tokens -= given;
            boolean wanted =
                    given < free
                            && askers.values().stream().anyMatch(asker -> asker.lacking(nowMs) > 0);
            // Without demand the time still keeps the partition awake, or its next granter would
            // begin with a token too many.
            nextMs =
                    tokens >= 1 && !wanted
                            ? Long.MAX_VALUE
                            : nowMs + Math.max(1, (long) Math.ceil((1 - tokens) / perMs));
        }
    }

    /** Returns how many of the permits it has given. */
    private long share(long permits, long nowMs) {
        long left = Math.max(0, permits);
        while (left > 0) {
            List<Integer> needy =
                    Stream.of(askers.tailMap(lastServed, false), askers.headMap(lastServed, true))
                            .flatMap(part -> part.entrySet().stream())
                            .filter(each -> each.getValue().lacking(nowMs) > 0)
                            .map(Map.Entry::getKey)
                            .toList();
            if (needy.isEmpty()) {
                break;
            }
            long part = Math.max(1, left / needy.size());
            for (int i = 0; i < needy.size() && left > 0; i++) {
                lastServed = needy.get(i);
                Asker asker = Objects.requireNonNull(askers.get(lastServed));
                long count = Math.min(part, asker.lacking(nowMs));
                asker.give(count, nowMs);
                left -= count;
            }
        }
        return Math.max(0, permits) - left;
    }

    /**
     * Returns when {@link #run} may grant more without a further ask, or {@link Long#MAX_VALUE}.
     */
    public long nextMs() {
        return nextMs;
    }
}
