package io.hadron.control.tier;

import io.hadron.control.session.OutOfBuffersException;
import io.hadron.control.share.Team;
import io.hadron.core.tier.TierSettings;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open questions about packs, and the callers that wait for them. The work on a question
 * outlives its caller's patience, and the caller's next attempt joins it. {@link ReadLoop} only.
 */
final class Questions {
    /**
     * A question or a caller takes under 1 KiB. A team gets at most half of the room that the
     * others leave.
     */
    static final int MOST_OPEN = 16_384;

    private static final Logger LOG = LoggerFactory.getLogger(Questions.class);

    private final ReadLoop loop;
    private final Downloads downloads;
    private final TierSettings.Times times;
    private final Map<Key, Set<?>> open = new LinkedHashMap<>();
    private final Map<Team, Integer> held = new LinkedHashMap<>();

    /** In the order of their deadlines. */
    private final LinkedHashSet<Caller<?, ?>> impatient = new LinkedHashSet<>();

    private int total;
    private boolean timerSet;

    /**
     * Questions with equal keys have the same answer.
     *
     * @param timed whether callers hear after a while that they have to wait
     */
    record Key(Lane lane, boolean timed, List<?> subject) {}

    private final class Caller<S, T> {
        final Team team;
        final Set<Caller<S, ?>> fellows;
        final Function<S, T> share;
        final Consumer<TierAnswer<T>> then;
        final long askedMs = loop.nowMs();

        Caller(
                Team team,
                Set<Caller<S, ?>> fellows,
                Function<S, T> share,
                Consumer<TierAnswer<T>> then) {
            this.team = team;
            this.fellows = fellows;
            this.share = share;
            this.then = then;
        }

        void found(S value) {
            try {
                tell(new TierAnswer.Found<>(share.apply(value)), 0);
            } catch (RuntimeException e) {
                failed(e);
            }
        }

        void failed(Throwable fault) {
            TierAnswer<T> answer = answerTo(fault);
            tell(
                    answer,
                    answer instanceof TierAnswer.Waiting
                            ? askedMs + times.pauseMs() - loop.nowMs()
                            : 0);
        }

        /** A task of its own, since a future would swallow the caller's exceptions. */
        private void tell(TierAnswer<T> answer, long delayMs) {
            fellows.remove(this);
            impatient.remove(this);
            count(team, -1);
            if (delayMs > 0) {
                loop.schedule(delayMs, () -> then.accept(answer));
            } else {
                loop.execute(() -> then.accept(answer));
            }
        }
    }

    Questions(ReadLoop loop, Downloads downloads, TierSettings.Times times) {
        this.loop = loop;
        this.downloads = downloads;
        this.times = times;
    }

    /**
     * @param work runs unless an equal question is open
     * @param share takes this caller's answer from the result, as soon as that is there
     */
    @SuppressWarnings("unchecked") // equal keys have results of one type
    <S, T> void ask(
            Key key,
            Supplier<CompletableFuture<S>> work,
            Function<S, T> share,
            Consumer<TierAnswer<T>> then) {
        Team team = key.lane().team();
        Set<Caller<S, ?>> known = (Set<Caller<S, ?>>) open.get(key);
        Set<Caller<S, ?>> callers = known == null ? new LinkedHashSet<>(2) : known;
        Caller<S, T> caller = new Caller<>(team, callers, share, then);
        count(team, 1);
        // A caller can always return to its question, or the download would be in vain.
        if ((known == null || !known.isEmpty()) && held.getOrDefault(team, 0) > MOST_OPEN - total) {
            caller.failed(
                    new PackFault.Unavailable(
                            "too many reads of " + team.name() + " wait for the tier", false));
            return;
        }
        callers.add(caller);
        if (key.timed()) {
            impatient.add(caller);
            setTimer();
        }
        if (known == null) {
            begin(key, work, callers);
        }
    }

    private <S> void begin(
            Key key, Supplier<CompletableFuture<S>> work, Set<Caller<S, ?>> callers) {
        open.put(key, callers);
        count(key.lane().team(), 1);
        var _ =
                CompletableFuture.completedFuture(work)
                        .thenCompose(Supplier::get)
                        .whenComplete((value, fault) -> {
                            open.remove(key);
                            count(key.lane().team(), -1);
                            for (Caller<S, ?> caller : List.copyOf(callers)) {
                                if (fault == null) {
                                    caller.found(value);
                                } else {
                                    caller.failed(fault);
                                }
                            }
                        });
    }

    private void count(Team team, int change) {
        total += change;
        held.merge(team, change, Integer::sum);
        held.remove(team, 0);
    }

    private void setTimer() {
        if (!timerSet && !impatient.isEmpty()) {
            timerSet = true;
            loop.schedule(
                    Math.max(1, impatient.getFirst().askedMs + times.waitMs() - loop.nowMs()),
                    this::expire);
        }
    }

    private void expire() {
        timerSet = false;
        String outage = downloads.outage();
        while (!impatient.isEmpty()
                && impatient.getFirst().askedMs + times.waitMs() <= loop.nowMs()) {
            impatient
                    .getFirst()
                    .failed(
                            new PackFault.Unavailable(
                                    outage == null
                                            ? "the download from the tier has not ended yet"
                                            : outage,
                                    outage != null));
        }
        setTimer();
    }

    private static <T> TierAnswer<T> answerTo(Throwable fault) {
        String what = String.valueOf(fault.getMessage());
        Throwable cause = fault.getCause();
        return switch (fault) {
            case PackFault.Damage found -> new TierAnswer.Damaged<>(found.damage);
            case PackFault.Unavailable away -> new TierAnswer.Waiting<>(what, away.ofBucket);
            case OutOfBuffersException _ -> new TierAnswer.Waiting<>(what, false);
            default -> {
                if (fault instanceof CompletionException && cause != null) {
                    yield answerTo(cause);
                }
                LOG.error("A read from the tier has failed", fault);
                yield new TierAnswer.Waiting<>("a read from the tier has failed: " + fault, true);
            }
        };
    }
}
