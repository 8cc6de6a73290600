package io.hadron.core.mirror;

import io.hadron.core.machine.Invariant;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides the copy of one partition, for one term of its leader. Every attempt passes all phases,
 * so each new connection checks the pin and proves continuity. Any failure ends the attempt.
 *
 * <pre>
 * WAITING --Admitted--> LOCATING --Stored--> OPENING --Opened--> READING
 * </pre>
 *
 * <p>Times are milliseconds on a clock that never jumps.
 */
public final class CopyMachine {
    /** A source pushes once a second, also without records. */
    private static final long CURRENT_MS = 2_500;

    /** A restart on either side leaves a smaller lag. */
    private static final long FAR_BEHIND_MS = 300_000;

    /** A mirror's age and its lag come from different clocks. */
    private static final long SAME_TIME_MS = 250;

    private static final long SILENCE_MS = 10_000;
    private static final long FIRST_PAUSE_MS = 50;
    private static final long LONGEST_PAUSE_MS = 5_000;
    private static final String EMPTY_SOURCE =
            "the source is a mirror that has copied nothing: check its link, and that the mirrors form no cycle";

    private enum Phase {
        WAITING,
        LOCATING,
        OPENING,
        READING,
        STOPPED
    }

    private final LagClock lag;
    private Phase phase = Phase.WAITING;
    private CopyState state = CopyState.UNREACHABLE;
    private String problem = "the source has not answered yet";

    /** Stays over attempts, until the mirror takes a batch or lacks none. */
    private String mirrorProblem = "";

    /** No attempt begins until this is empty. */
    private String uploadWait = "";

    /** The source's silence up to this time was the mirror's own wish. */
    private long waitedUntilMs = Long.MIN_VALUE;

    private long attempt;
    private long end = -1;
    private long next;
    private long lostOffsets;
    private long sourceEnd = -1;
    private long heardMs;
    private long pauseMs;
    private long notBeforeMs = Long.MIN_VALUE;
    private long unprovenAt;

    /** Why the source could not check the proof of this attempt; empty after the first push. */
    private String unproven = "";

    private boolean newSource;

    /** The last attempt that has told the mirror that its source is empty. */
    private long toldEmpty;

    /**
     * @param heldAtMs when the mirror last held all that the source had, as the metadata say
     */
    public CopyMachine(long heldAtMs) {
        this.lag = new LagClock(heldAtMs);
    }

    public List<CopyEffect> step(CopyInput input, long nowMs) {
        if (input instanceof CopyInput.OfAttempt of && !isRunning(of.attempt())) {
            return List.of();
        }
        return switch (input) {
            case CopyInput.Admitted _ -> begin(nowMs);
            case CopyInput.Barred(CopyState why, String text) -> barred(why, text);
            case CopyInput.Found found ->
                    isRunning(attempt) ? List.of() : reach(found.end(), found.lostOffsets());
            case CopyInput.SourceChanged _ -> {
                newSource = true;
                yield List.of();
            }
            case CopyInput.Uploads(String cause) -> uploads(cause, nowMs);
            case CopyInput.Stored stored -> stored(stored);
            case CopyInput.Opened opened -> opened(opened.unproven());
            case CopyInput.Pushed pushed -> pushed(pushed, nowMs);
            case CopyInput.SourceFailed(long _, CopyState why, String text) ->
                    sourceFailed(why, text, nowMs);
            case CopyInput.MirrorFailed failed -> {
                mirrorProblem = failed.problem();
                yield pause(nowMs);
            }
        };
    }

    private List<CopyEffect> begin(long nowMs) {
        if (!isDue(nowMs)) {
            return List.of();
        }
        phase = Phase.LOCATING;
        return List.of(new CopyEffect.Locate(++attempt));
    }

    private List<CopyEffect> barred(CopyState why, String text) {
        if (why.isStop() && phase != Phase.STOPPED) {
            return stop(why, text);
        }
        if (phase == Phase.WAITING) {
            show(why, text);
        }
        return List.of();
    }

    /** A wait ends the attempt, whose pushes would fill the window of the link's other mirrors. */
    private List<CopyEffect> uploads(String cause, long nowMs) {
        if (waitsForUploads()) {
            uploadWait = cause;
            waitedUntilMs = nowMs;
        } else if (isReading() && !cause.isEmpty()) {
            uploadWait = cause;
            phase = Phase.WAITING;
            return List.of(new CopyEffect.Close());
        }
        return List.of();
    }

    private List<CopyEffect> stored(CopyInput.Stored stored) {
        boolean located = phase == Phase.LOCATING;
        if (!located && stored.end() <= end) {
            return List.of();
        }
        List<CopyEffect> effects = reach(stored.end(), stored.lostOffsets());
        if (located) {
            phase = Phase.OPENING;
            next = end;
            effects.add(new CopyEffect.Read(attempt));
        } else {
            worked();
        }
        return effects;
    }

    private List<CopyEffect> reach(long stored, long lost) {
        List<CopyEffect> effects = new ArrayList<>();
        if (end >= 0 && lost > lostOffsets) {
            effects.add(new CopyEffect.Lost(lost - lostOffsets));
        }
        end = stored;
        lostOffsets = lost;
        lag.reached(end);
        return effects;
    }

    private List<CopyEffect> opened(String whyUnproven) {
        Invariant.check(phase == Phase.OPENING, "an attempt opens one channel");
        phase = Phase.READING;
        unproven = whyUnproven;
        return List.of();
    }

    private List<CopyEffect> pushed(CopyInput.Pushed push, long nowMs) {
        if (phase != Phase.READING || push.offset() != next) {
            return sourceFailed(
                    CopyState.UNREACHABLE,
                    "the source has sent offset " + push.offset() + " out of turn",
                    nowMs);
        }
        List<CopyEffect> effects = new ArrayList<>();
        if (!unproven.isEmpty()) {
            // Any busy stream would pass otherwise. A quiet stream that retention has emptied
            // begins at the mirror's end.
            if (newSource && push.sourceFirst() > end) {
                return stop(
                        CopyState.DIVERGED,
                        "the new source begins at offset "
                                + push.sourceFirst()
                                + ", but the mirror ends at "
                                + end);
            }
            if (unprovenAt < end) {
                unprovenAt = end;
                effects.add(new CopyEffect.Unproven(unproven));
            }
            unproven = "";
        }
        newSource = false;
        show(CopyState.COPYING, problemOf(push));
        next = push.next();
        sourceEnd = push.sourceEnd();
        heardMs = nowMs;
        lag.seen(sourceEnd, nowMs);
        lag.reached(end);
        if (end >= sourceEnd) {
            worked();
        }
        if (next > push.offset()) {
            effects.add(new CopyEffect.Import(attempt));
        } else if (sourceEnd == 0 && push.neverWritten() && toldEmpty < attempt) {
            // Otherwise the copies of this mirror could not tell it from a part of a cycle.
            toldEmpty = attempt;
            effects.add(new CopyEffect.Import(attempt));
        }
        return effects;
    }

    private static String problemOf(CopyInput.Pushed push) {
        if (!push.tierWait().isEmpty()) {
            return "the source waits for its tier: " + push.tierWait();
        }
        return push.sourceEnd() == 0 && !push.neverWritten() ? EMPTY_SOURCE : "";
    }

    private List<CopyEffect> sourceFailed(CopyState why, String text, long nowMs) {
        if (why.isStop()) {
            return stop(why, text);
        }
        show(why, text);
        return pause(nowMs);
    }

    private List<CopyEffect> pause(long nowMs) {
        phase = Phase.WAITING;
        notBeforeMs = nowMs + pauseMs;
        pauseMs = Math.clamp(2 * pauseMs, FIRST_PAUSE_MS, LONGEST_PAUSE_MS);
        return List.of(new CopyEffect.Close());
    }

    private List<CopyEffect> stop(CopyState why, String text) {
        phase = Phase.STOPPED;
        mirrorProblem = "";
        show(why, text);
        return List.of(new CopyEffect.Close(), new CopyEffect.Stop(why, text));
    }

    private void worked() {
        pauseMs = 0;
        mirrorProblem = "";
    }

    private void show(CopyState now, String text) {
        state = now;
        problem = text;
    }

    /** Returns true if only a verdict is missing for the next attempt. */
    public boolean isDue(long nowMs) {
        return phase == Phase.WAITING && nowMs >= notBeforeMs && !waitsForUploads();
    }

    public boolean waitsForUploads() {
        return !uploadWait.isEmpty();
    }

    /** Whether a mirror of this age is in its first copy, or catches up after a long break. */
    public boolean isFarBehind(long ageMs, long nowMs) {
        return state == CopyState.COPYING
                && end < sourceEnd
                && nowMs - lag.heldAtMs() >= Math.min(FAR_BEHIND_MS, ageMs - SAME_TIME_MS);
    }

    public boolean isRunning(long which) {
        return which == attempt && phase != Phase.WAITING && phase != Phase.STOPPED;
    }

    /** Returns true while a channel is open whose source has accepted the proof. */
    public boolean isReading() {
        return phase == Phase.READING;
    }

    public long attempt() {
        return attempt;
    }

    /** Returns true until a changed source has continued the copy. */
    public boolean hasNewSource() {
        return newSource;
    }

    /** Returns the last offset at which the copy went on without a checked proof; 0 = none. */
    public long unprovenAt() {
        return unprovenAt;
    }

    public long heldAtMs() {
        return lag.heldAtMs();
    }

    public CopyStatus status(long nowMs) {
        long lagMs = Math.max(0, nowMs - lag.heldAtMs());
        if (state != CopyState.COPYING) {
            return new CopyStatus(
                    state,
                    end,
                    -1,
                    lagMs,
                    lostOffsets,
                    mirrorProblem.isEmpty() ? problem : problem + "; " + mirrorProblem);
        }
        if (waitsForUploads()) {
            String text = "the mirror waits for its uploads to the tier: " + uploadWait;
            return new CopyStatus(state, end, sourceEnd, lagMs, lostOffsets, text);
        }
        long silentMs = nowMs - heardMs;
        if (nowMs - Math.max(heardMs, waitedUntilMs) > SILENCE_MS) {
            String text =
                    mirrorProblem.isEmpty()
                            ? "the source has sent nothing for " + silentMs / 1000 + " s"
                            : mirrorProblem;
            return new CopyStatus(CopyState.UNREACHABLE, end, -1, lagMs, lostOffsets, text);
        }
        boolean current = end >= sourceEnd && silentMs <= CURRENT_MS;
        return new CopyStatus(
                state,
                end,
                sourceEnd,
                current ? 0 : lagMs,
                lostOffsets,
                mirrorProblem.isEmpty() ? problem : mirrorProblem);
    }
}
