package io.hadron.core.consumer;

import io.hadron.core.consumer.model.AttemptRange;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.DeadLetterId;
import io.hadron.core.consumer.model.DeadLetterOrigin;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.model.TargetPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Gives up messages, and requests their copies within a window. */
final class DeadLetters {

    /** Limits the size of an entry when very many messages are given up at once. */
    private static final int MAX_RANGES_PER_ENTRY = 4096;

    /** Leaves room for the changes of the target that a lost part of the log may have held. */
    private static final int GENERATIONS_PER_LOSS = 16;

    /** A generation must fit a producer epoch. */
    private static final int MOST_LOSSES = 2_000;

    private DeadLetters() {}

    /** Gives up waiting messages. The group must have a dead-letter target. */
    static void giveUp(
            Turn turn,
            GroupState group,
            DeadLetterOrigin.Cause cause,
            String reason,
            List<AttemptRange> ranges) {
        TargetPartition target = group.settings().deadLetter();
        if (target == null) {
            throw new IllegalStateException(
                    "a group without a dead-letter target cannot give up messages");
        }
        // Lost entries may have used the next ids, and the target would drop their repeats.
        int fresh = GENERATIONS_PER_LOSS * Math.min(turn.state().losses, MOST_LOSSES);
        if (group.letters().next().generation() < fresh) {
            turn.decide(new ConsumerEntry.LettersRenewed(group.id(), fresh));
        }
        for (int i = 0; i < ranges.size(); i += MAX_RANGES_PER_ENTRY) {
            List<AttemptRange> part =
                    ranges.subList(i, Math.min(ranges.size(), i + MAX_RANGES_PER_ENTRY));
            turn.decide(
                    new ConsumerEntry.GivenUpMessages(
                            group.id(),
                            target,
                            group.letters().nextFor(target),
                            cause,
                            group.letters().fitting(reason, part.size()),
                            part));
        }
    }

    /**
     * Gives up the waiting messages that new settings leave without attempts. Messages that had
     * none left before were spared, and keep their retry.
     */
    static void giveUpExhausted(Turn turn, GroupState group, GroupSettings before) {
        List<AttemptRange> exhausted = new ArrayList<>();
        group.waiting().visit(collector(group, exhausted));
        exhausted.removeIf(range -> before.exhausted(range.attempt()));
        giveUpExhausted(turn, group, exhausted);
    }

    /** Returns the messages whose last attempt ends with the term, in the order of offsets. */
    static List<AttemptRange> inLastAttempt(GroupState group, long firstOffset) {
        List<AttemptRange> last = new ArrayList<>();
        group.inFlight()
                .forEach(delivery -> {
                    OffsetRanges held =
                            group.locks().unlocked(MessagesInFlight.liveRanges(delivery));
                    TakeBack.visitAttempted(
                            delivery, held.minus(held.below(firstOffset)), collector(group, last));
                });
        last.sort(Comparator.comparingLong(AttemptRange::from));
        return last;
    }

    static void giveUpExhausted(Turn turn, GroupState group, List<AttemptRange> exhausted) {
        if (!exhausted.isEmpty()) {
            giveUp(turn, group, DeadLetterOrigin.Cause.EXHAUSTED, "", exhausted);
        }
    }

    /** Returns a visitor that collects the runs without attempts left. */
    static RunVisitor collector(GroupState group, List<AttemptRange> into) {
        return (from, to, attempts, notBeforeMs) -> {
            if (group.settings().exhausted(attempts)) {
                into.add(new AttemptRange(from, to, attempts));
            }
        };
    }

    /**
     * Registers that dead letters were copied or cannot be copied. Repeated reports are ignored.
     */
    static void finish(
            Turn turn,
            GroupState group,
            GroupLeader leader,
            DeadLetterId through,
            boolean published) {
        long before = group.letters().count();
        if (group.letters().firstIsAtMost(through)) {
            turn.decide(new ConsumerEntry.DeadLetterFinished(group.id(), through, published));
            leader.lettersAsked(
                    Math.max(0, leader.lettersAsked() - (before - group.letters().count())));
        }
    }

    /** Requests the copies of the next dead letters, up to the size of the window. */
    static void ask(Turn turn, GroupState group, GroupLeader leader) {
        long position = 0;
        long asked = leader.lettersAsked();
        if (asked == Math.min(group.letters().count(), ConsumerLimits.DEAD_LETTER_WINDOW)) {
            return;
        }
        for (DeadLetterRun run : group.letters().runs()) {
            if (asked >= ConsumerLimits.DEAD_LETTER_WINDOW) {
                break;
            }
            long offset = run.offsets().from() + Math.max(0, asked - position);
            for (;
                    offset < run.offsets().to() && asked < ConsumerLimits.DEAD_LETTER_WINDOW;
                    offset++, asked++) {
                turn.effect(
                        new ConsumerEffect.PublishDeadLetter(
                                group.id(), run.target(), run.idOf(offset), run.origin(offset)));
            }
            position += run.count();
        }
        leader.lettersAsked(asked);
    }
}
