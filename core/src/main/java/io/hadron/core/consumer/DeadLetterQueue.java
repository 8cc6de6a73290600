package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.DeadLetterId;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.TargetPartition;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Messages that were given up but whose copies are not confirmed yet, ordered by id. */
final class DeadLetterQueue {

    /** Replaces a reason that was dropped to limit memory. */
    static final String NOT_KEPT = "(not kept)";

    private final ArrayDeque<DeadLetterRun> runs = new ArrayDeque<>();
    private long count;
    private long reasonChars;

    /** The id of the next dead letter, unless the target changes. */
    private DeadLetterId next = new DeadLetterId(0, 0);

    private @Nullable TargetPartition target;

    long count() {
        return count;
    }

    DeadLetterId next() {
        return next;
    }

    @Nullable TargetPartition target() {
        return target;
    }

    /**
     * Returns the reason for {@code moreRuns} further runs, or {@link #NOT_KEPT} if the queue
     * already holds too much text. The queue may grow for a long time when no copies can be made.
     */
    String fitting(String reason, int moreRuns) {
        long more = (long) reason.length() * moreRuns;
        return reasonChars + more <= ConsumerLimits.MAX_REASON_CHARS ? reason : NOT_KEPT;
    }

    /** Returns the id of the next dead letter for the given target. */
    DeadLetterId nextFor(TargetPartition wanted) {
        return target == null || target.equals(wanted)
                ? next
                : new DeadLetterId(next.generation() + 1, 0);
    }

    void renew(int generation) {
        Invariant.check(generation > next.generation(), "generation %d is not new", generation);
        next = new DeadLetterId(generation, 0);
    }

    /** Restores the next id and the last target of a snapshot. */
    void restoreNext(DeadLetterId restored, @Nullable TargetPartition last) {
        next = restored;
        target = last;
    }

    /** Restores a run of a snapshot, which already has its ids. */
    void restore(DeadLetterRun run) {
        DeadLetterRun last = runs.peekLast();
        Invariant.check(
                last == null || last.last().compareTo(run.first()) < 0,
                "dead letters are out of order at %s",
                run);
        runs.add(run);
        count += run.count();
        reasonChars += run.reason().length();
    }

    void add(DeadLetterRun run) {
        Invariant.check(
                run.first().equals(nextFor(run.target())),
                "unexpected dead letter id %s instead of %s",
                run.first(),
                nextFor(run.target()));
        target = run.target();
        next = new DeadLetterId(run.first().generation(), run.first().sequence() + run.count());
        DeadLetterRun last = runs.peekLast();
        if (last != null && last.continuesWith(run)) {
            runs.removeLast();
            runs.add(last.joinedWith(run));
        } else {
            runs.add(run);
            reasonChars += run.reason().length();
        }
        count += run.count();
    }

    /**
     * Finishes all dead letters up to and including {@code through}.
     *
     * @return the number of dead letters finished
     */
    long finish(DeadLetterId through) {
        long before = count;
        DeadLetterRun run = runs.peek();
        while (run != null && run.first().compareTo(through) <= 0) {
            runs.remove();
            reasonChars -= run.reason().length();
            if (run.last().compareTo(through) > 0) {
                long done = through.sequence() - run.first().sequence() + 1;
                runs.addFirst(run.after(done));
                reasonChars += run.reason().length();
                count -= done;
                break;
            }
            count -= run.count();
            run = runs.peek();
        }
        return before - count;
    }

    /** Whether the queue has dead letters of the given epoch, which must be the latest one. */
    boolean hasEpoch(long epoch) {
        DeadLetterRun last = runs.peekLast();
        return last != null && last.epoch() == epoch;
    }

    void forEach(Consumer<DeadLetterRun> visitor) {
        runs.forEach(visitor);
    }

    /** Whether the queue has a dead letter with this id or a lower one. */
    boolean firstIsAtMost(DeadLetterId id) {
        DeadLetterRun first = runs.peek();
        return first != null && first.first().compareTo(id) <= 0;
    }

    Iterable<DeadLetterRun> runs() {
        return runs;
    }

    int runCount() {
        return runs.size();
    }
}
