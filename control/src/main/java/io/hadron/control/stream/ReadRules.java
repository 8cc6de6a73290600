package io.hadron.control.stream;

import io.hadron.control.log.ReadResult;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.ShardTimer;
import io.hadron.control.share.Team;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Start;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The rules that all readers of a partition follow at its tier. Shard thread only. */
public record ReadRules(ReadablePartition partition) {
    /** The deadline of a caller that never waits for the tier. */
    public static final long AT_ONCE = Long.MIN_VALUE;

    /** Returns the team of reads that the broker makes itself, such as those of pipelines. */
    public Team ownTeam() {
        return partition.tier() == null
                ? Team.UNLIMITED
                : new Team("namespace " + partition.place().name().namespace().value());
    }

    /** Returns the team of a client's reads. Building its name is only worth it with a tier. */
    public Team teamOf(Caller caller) {
        return partition.tier() == null ? Team.UNLIMITED : Team.of(caller.identity());
    }

    public Failure failure(ReadResult.TierWait wait) {
        return Failures.tierWait(partition.place(), wait.what());
    }

    /** The advice differs: a replica is repaired by the cluster, and a pack by its operator. */
    public Failure failure(ReadResult.Damaged bad) {
        return partition.tier() != null && bad.offset() < partition.localFirst()
                ? Failures.tierDamaged(partition.place(), bad.offset(), bad.what())
                : Failures.of(
                        ErrorCode.STORAGE_DAMAGED,
                        partition.place() + " at offset " + bad.offset() + ": " + bad.what());
    }

    /**
     * Finds the offset of a start position. Calls back on the shard. Only the search for a time can
     * fail.
     */
    public void resolve(Start start, Team team, Reply<Long> then) {
        switch (start.getPosition()) {
            case FIRST, UNRECOGNIZED -> then.answer(partition.firstOffset());
            case LATEST -> then.answer(partition.log().committedEnd());
            case OFFSET -> then.answer(start.getValue());
            case TIME -> partition.offsetForTime(start.getValue(), team, then);
        }
    }

    public long deadlineAfter(long patienceMs) {
        return patienceMs <= 0 ? AT_ONCE : partition.clock().millis() + patienceMs;
    }

    /** Counts the offsets without records from this one on; empty if the tier is too late. */
    public void hiddenFrom(long offset, long deadlineMs, Consumer<OptionalLong> then) {
        OptionalLong known = partition.visible().knownHiddenFrom(offset);
        if (known.isPresent() || deadlineMs == AT_ONCE) {
            then.accept(known);
        } else {
            ask(deadlineMs, known, answer -> partition.visible().hiddenFrom(offset, answer), then);
        }
    }

    /**
     * Passes on the answer to a question, or a substitute at the deadline. A late question is still
     * asked, since it fills the caches for the next one.
     */
    public <T> void ask(
            long deadlineMs, T substitute, Consumer<Consumer<T>> question, Consumer<T> then) {
        long nowMs = partition.clock().millis();
        if (deadlineMs <= nowMs) {
            question.accept(_ -> {});
            then.accept(substitute);
            return;
        }
        AtomicBoolean answered = new AtomicBoolean();
        Consumer<T> once =
                answer -> {
                    if (!answered.getAndSet(true)) {
                        then.accept(answer);
                    }
                };
        ShardTimer timer =
                partition.shard().schedule(deadlineMs - nowMs, () -> once.accept(substitute));
        question.accept(answer -> {
            timer.cancel();
            once.accept(answer);
        });
    }
}
