package io.hadron.control.consumer;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.ShardTimer;
import io.hadron.core.backup.CommitHold;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a partition's groups from sending dead letters while a backup reads their progress and the
 * ends of all streams. A letter that left in between would be in the point, and its message would
 * be unfinished there too.
 *
 * <p>The time limit runs only while a letter waits, so a slow cut succeeds if no group gives up a
 * message. Shard thread only.
 */
final class LetterHold {
    /** Dead backups leave their holders behind on a partition without letters. */
    private static final int MOST_HOLDERS = 1_024;

    private static final Failure EXPIRED =
            Failures.of(ErrorCode.TIMEOUT, "the hold on dead letters has expired");

    private final Shard shard;
    private final Runnable sendFirstLetters;
    private final BooleanSupplier isSending;
    private final Set<Long> holders = new TreeSet<>();
    private final List<Reply<Long>> waiting = new ArrayList<>(0);
    private @Nullable ShardTimer expiry;
    private long term;

    LetterHold(Shard shard, Runnable sendFirstLetters, BooleanSupplier isSending) {
        this.shard = shard;
        this.sendFirstLetters = sendFirstLetters;
        this.isSending = isSending;
    }

    /** Begins or joins a hold. Answers with the term when no letter is under way. */
    void take(long holder, long presentTerm, Reply<Long> reply) {
        if (holders.size() == MOST_HOLDERS) {
            lift();
        }
        term = presentTerm;
        boolean begins = holders.isEmpty();
        holders.add(holder);
        if (begins) {
            // A failed attempt may have stored its letter, and only another attempt tells.
            sendFirstLetters.run();
        }
        waiting.add(reply);
        if (isSending.getAsBoolean()) {
            limitTime();
        }
        attemptEnded();
    }

    /** Answers with the term, or fails if the hold has not lasted until this call. */
    void release(long holder, Reply<Long> reply) {
        if (!holders.remove(holder)) {
            reply.fail(EXPIRED);
            return;
        }
        if (holders.isEmpty()) {
            lift();
        }
        reply.answer(term);
    }

    /** Tells whether a letter must wait. The end of the hold sends it. */
    boolean stopsLetter() {
        if (holders.isEmpty()) {
            return false;
        }
        limitTime();
        return true;
    }

    void attemptEnded() {
        if (!waiting.isEmpty() && !isSending.getAsBoolean()) {
            takeWaiting().forEach(reply -> reply.answer(term));
        }
    }

    private void limitTime() {
        if (expiry == null) {
            expiry = shard.schedule(CommitHold.LONGEST_MS, this::lift);
        }
    }

    private void lift() {
        end(EXPIRED);
        sendFirstLetters.run();
    }

    /** Drops all holders, and sends nothing. */
    void end(Failure why) {
        holders.clear();
        if (expiry != null) {
            expiry.cancel();
            expiry = null;
        }
        takeWaiting().forEach(reply -> reply.fail(why));
    }

    private List<Reply<Long>> takeWaiting() {
        List<Reply<Long>> taken = List.copyOf(waiting);
        waiting.clear();
        return taken;
    }
}
