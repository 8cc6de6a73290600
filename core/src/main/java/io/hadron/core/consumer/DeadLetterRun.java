package io.hadron.core.consumer;

import io.hadron.core.consumer.model.AttemptRange;
import io.hadron.core.consumer.model.DeadLetterId;
import io.hadron.core.consumer.model.DeadLetterOrigin;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.TargetPartition;

/**
 * Consecutive offsets that were given up together. Their dead letters have consecutive sequences.
 *
 * @param epoch the group's epoch when the messages were given up; after a seek they are still
 *     copied, but no longer count as outstanding
 */
record DeadLetterRun(
        TargetPartition target,
        DeadLetterId first,
        long epoch,
        AttemptRange offsets,
        DeadLetterOrigin.Cause cause,
        String reason) {

    long count() {
        return offsets.count();
    }

    DeadLetterId last() {
        return new DeadLetterId(first.generation(), first.sequence() + count() - 1);
    }

    DeadLetterId idOf(long offset) {
        return new DeadLetterId(first.generation(), first.sequence() + (offset - offsets.from()));
    }

    DeadLetterOrigin origin(long offset) {
        return new DeadLetterOrigin(offset, offsets.attempt(), cause, reason);
    }

    /** Returns the run without its first {@code done} dead letters. */
    DeadLetterRun after(long done) {
        Invariant.check(
                done > 0 && done < count(),
                "cannot remove %d of %d dead letters from a run",
                done,
                count());
        return new DeadLetterRun(
                target,
                new DeadLetterId(first.generation(), first.sequence() + done),
                epoch,
                new AttemptRange(offsets.from() + done, offsets.to(), offsets.attempt()),
                cause,
                reason);
    }

    /** Whether the given run, which has the next ids, can be joined to this one. */
    boolean continuesWith(DeadLetterRun next) {
        return first.generation() == next.first.generation()
                && target.equals(next.target)
                && epoch == next.epoch
                && offsets.to() == next.offsets.from()
                && offsets.attempt() == next.offsets.attempt()
                && cause == next.cause
                && reason.equals(next.reason);
    }

    DeadLetterRun joinedWith(DeadLetterRun next) {
        AttemptRange both = new AttemptRange(offsets.from(), next.offsets.to(), offsets.attempt());
        return new DeadLetterRun(target, first, epoch, both, cause, reason);
    }
}
