package io.hadron.control.consumer;

import io.hadron.control.shard.ShardTimer;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.core.consumer.model.ConsumerEffect.PublishDeadLetter;
import io.hadron.core.model.TargetPartition;
import io.hadron.proto.FailureCause;
import io.hadron.proto.wire.Failure;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A group's unconfirmed dead letters, and the failed attempts for the first. */
final class LetterQueue {
    private static final Logger LOG = LoggerFactory.getLogger(LetterQueue.class);
    private static final long FIRST_RETRY_MS = 50;
    private static final int MAX_DOUBLINGS = 7;

    /** A group's first own letter fails until its stream is open, usually within a second. */
    private static final int QUICK_RETRIES = 20;

    /** Spreads the retries of controllers that have lost the same target. */
    private static final int SPREAD_MS = 64;

    /** Failed attempts before the log reports the problem: about ten seconds. */
    private static final int TELL_AFTER = 8;

    private final PartitionPlace place;
    private final long spreadMs;
    private final Deque<PublishDeadLetter> letters = new ArrayDeque<>();
    private int quickRetries;
    private int failures;
    private DeadLetterCopy.Cut cut = DeadLetterCopy.Cut.NOTHING;
    private @Nullable Failure problem;
    private @Nullable ShardTimer retry;
    private boolean sending;

    LetterQueue(PartitionPlace place, long controllerGroup) {
        this.place = place;
        this.spreadMs = Math.floorMod(controllerGroup * 37, SPREAD_MS);
    }

    /** Returns whether the letter is the first in the queue. */
    boolean add(PublishDeadLetter letter) {
        letters.add(letter);
        return letters.size() == 1;
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isNext(PublishDeadLetter letter) {
        return letters.peek() == letter;
    }

    /** Begins an attempt for the first letter, and returns it. Cancels a retry that waits. */
    PublishDeadLetter begin() {
        sending = true;
        if (retry != null) {
            retry.cancel();
        }
        return letters.element();
    }

    boolean isSending() {
        return sending;
    }

    void retryBy(ShardTimer timer) {
        retry = timer;
    }

    /** Removes the first letter, which is done. Returns the next, or null. */
    @Nullable PublishDeadLetter remove() {
        if (failures >= TELL_AFTER) {
            LOG.info("{}: copying dead letters works again", place);
        }
        letters.remove();
        sending = false;
        failures = 0;
        cut = DeadLetterCopy.Cut.NOTHING;
        problem = null;
        return letters.peek();
    }

    /** Notes a failed attempt. Returns the pause before the next, in milliseconds. */
    long failed(Failure failure) {
        problem = failure;
        sending = false;
        PublishDeadLetter letter = letters.element();
        if (quickRetries < QUICK_RETRIES
                && letter.target().equals(TargetPartition.ownLetters(letter.group()))) {
            quickRetries++;
            return FIRST_RETRY_MS;
        }
        failures++;
        if (failures == TELL_AFTER) {
            LOG.warn(
                    "{}: the dead letter of offset {} cannot be copied to {}; later dead letters of the group wait: {}",
                    place,
                    letter.origin().offset(),
                    letter.target(),
                    failure.getMessage());
        }
        if (failure.getCause().equals(FailureCause.TIER_WAIT.name())) {
            // The read has paused already, and its download must be taken while it is cached.
            return FIRST_RETRY_MS;
        }
        return (FIRST_RETRY_MS << Math.min(failures - 1, MAX_DOUBLINGS)) + spreadMs;
    }

    /** The parts that are left out of the first letter's copy. */
    DeadLetterCopy.Cut cut() {
        return cut;
    }

    /** The copy is too large: leaves out more parts. False if none remain. */
    boolean cutMore(Failure failure) {
        DeadLetterCopy.Cut next = cut.more();
        if (next == null) {
            return false;
        }
        cut = next;
        LOG.warn(
                "{}: the dead letter of offset {} is copied without its {}: {}",
                place,
                letters.element().origin().offset(),
                next.what(),
                failure.getMessage());
        return true;
    }

    /** Why the last attempt for the first letter has failed, or null. */
    @Nullable Failure problem() {
        return problem;
    }
}
