package io.hadron.core.limit;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.StartLimit;
import org.jspecify.annotations.Nullable;

/** The permits that one leader has of one limit. A permit allows one start. */
public final class LimitShare {
    /** A permit ends this long after the ask that it answers, however late it arrives. */
    static final long VALID_MS = 500;

    static final long REPEAT_MS = 200;

    /** Unused permits go back after this time, since other partitions may need them. */
    private static final long KEPT_MS = 100;

    private static final long SILENCE_MS = 2_000;

    private int permits;
    private long permitsEndMs;
    private int wanted;
    private int inFlight;
    private long received;
    private long returned;
    private @Nullable LimitAsk asked;
    private boolean answered;
    private long heardMs;

    /** All permits that were granted before this time have arrived. */
    private long receivedToMs;

    private @Nullable StartLimit limit;

    /** Returns the limit of a stage as this leader last saw it, or null. */
    public @Nullable StartLimit limit() {
        return limit;
    }

    public void noteLimit(StartLimit seen) {
        limit = seen;
    }

    public int permits() {
        return permits;
    }

    public void use(int count) {
        Invariant.check(count <= permits, "%d starts with %d permits", count, permits);
        permits -= count;
    }

    /** Undoes {@link #use}. The permits still end at their time. */
    public void restore(int count) {
        permits += count;
    }

    /** Returns used permits whose work has not started. */
    public void refund(int count) {
        returned += count;
    }

    /** Notes the starts that lack a permit, and the work that has used one and is not finished. */
    public void need(int lacking, int unfinished) {
        wanted = lacking;
        inFlight = unfinished;
    }

    public boolean holdsBack() {
        return wanted > 0;
    }

    /** Must precede the use of permits in each turn. */
    public void expire(long nowMs) {
        if (permits > 0 && nowMs >= permitsEndMs) {
            returned += permits;
            permits = 0;
        }
    }

    /** Returns the ask that is due, or null. */
    public @Nullable LimitAsk ask(long granterTerm, long nowMs) {
        LimitAsk last = asked;
        if (last != null && last.granterTerm() != granterTerm) {
            received = 0;
            returned = 0;
        }
        LimitAsk next =
                new LimitAsk(
                        granterTerm,
                        last == null ? 1 : last.number() + 1,
                        nowMs,
                        wanted,
                        inFlight + permits,
                        received,
                        returned);
        if (last != null && next.repeats(last) && nowMs < repeatMs()) {
            return null;
        }
        heardMs = last == null || isIdle() ? nowMs : heardMs;
        if (last == null || last.granterTerm() != granterTerm || (answered && isIdle())) {
            receivedToMs = nowMs;
        }
        asked = next;
        answered = false;
        return next;
    }

    public void granted(LimitGrant grant, long nowMs) {
        if (asked == null || grant.granterTerm() != asked.granterTerm()) {
            return;
        }
        int more = (int) Math.max(0, grant.granted() - received);
        received += more;
        // After lost grants the sum has old permits, which would all start at once.
        boolean old = nowMs >= receivedToMs + REPEAT_MS + VALID_MS;
        receivedToMs = Math.max(receivedToMs, grant.sentMs());
        if (old || nowMs >= grant.sentMs() + VALID_MS) {
            returned += more;
            return;
        }
        heardMs = nowMs;
        answered |= grant.number() == asked.number();
        if (more > 0) {
            permits += more;
            permitsEndMs = Math.min(grant.sentMs() + VALID_MS, nowMs + KEPT_MS);
        }
    }

    /**
     * Tells whether the partition neither wants nor holds anything, and has said so. A dormant
     * granter never answers.
     */
    private boolean isIdle() {
        return asked != null
                && (answered || asked.sentMs() - heardMs > SILENCE_MS)
                && asked.wanted() == 0
                && asked.holding() == 0;
    }

    private long repeatMs() {
        return asked == null || isIdle() ? Long.MAX_VALUE : asked.sentMs() + REPEAT_MS;
    }

    /**
     * Returns when {@link #expire} or {@link #ask} has something to do, or {@link Long#MAX_VALUE}.
     */
    public long nextMs() {
        return Math.min(repeatMs(), permits > 0 ? permitsEndMs : Long.MAX_VALUE);
    }

    /** Tells whether work waits for a granter that does not answer in time. */
    public boolean isUnanswered(long nowMs) {
        return wanted > 0 && nowMs - heardMs > SILENCE_MS;
    }
}
