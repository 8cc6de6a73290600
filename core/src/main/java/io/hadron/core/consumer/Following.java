package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerOutcome;
import io.hadron.core.consumer.model.GroupProgress;
import io.hadron.core.consumer.model.OffsetRanges;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Reads the progress of a group, and replaces it with that of another cluster or a backup. */
final class Following {
    private Following() {}

    static GroupProgress read(GroupState group) {
        SortedMap<Long, Long> handedOut = new TreeMap<>();
        group.inFlight()
                .forEach(delivery ->
                        delivery.visitLive((from, to, _, _) -> handedOut.put(from, to)));
        // After a seek, dead letters may overlap other ranges, or lie above the head.
        group.letters()
                .forEach(run ->
                        handedOut.merge(run.offsets().from(), run.offsets().to(), Math::max));
        OffsetRanges.Builder builder = OffsetRanges.builder();
        group.heldBack().cancelled().forEach(builder::add);
        OffsetRanges cancelled = builder.build();
        OffsetRanges unfinished =
                OffsetRanges.covering(handedOut)
                        .plus(offsets(group.waiting()))
                        .plus(offsets(group.heldBack().delayed()));
        return new GroupProgress(
                group.head(),
                unfinished.below(group.head()).minus(cancelled),
                cancelled.minus(cancelled.below(group.head())));
    }

    private static OffsetRanges offsets(WaitingRuns runs) {
        OffsetRanges.Builder all = OffsetRanges.builder();
        runs.visit((from, to, _, _) -> all.add(from, to));
        return all.build();
    }

    static ConsumerOutcome install(
            Turn turn,
            @Nullable GroupLeader leader,
            ConsumerInput.InstallProgress input,
            long committedEnd) {
        GroupState group = turn.state().group(input.group());
        if (group == null || leader == null) {
            return new ConsumerOutcome.UnknownGroup(input.group());
        }
        if (leader.memberCount() > 0) {
            return new ConsumerOutcome.LimitExceeded("members of a following group", 0);
        }
        GroupProgress progress =
                input.progress().within(turn.state().firstOffset(), committedEnd).limited();
        if (!progress.equals(read(group))) {
            turn.decide(new ConsumerEntry.ProgressInstalled(group.id(), progress));
            leader.openPlan(null);
            leader.reservation.moved();
        }
        return ConsumerOutcome.DONE;
    }

    /**
     * The unfinished messages are due and have no lane, so their keys and delays are read again.
     */
    static void apply(GroupState group, GroupProgress progress) {
        group.seeked(group.epoch() + 1, progress.head());
        OffsetRanges unfinished = progress.unfinished();
        for (int i = 0; i < unfinished.size(); i++) {
            group.waiting().add(unfinished.from(i), unfinished.to(i), 0, WaitingRuns.UNPARKED);
        }
        OffsetRanges cancelled = progress.cancelled();
        for (int i = 0; i < cancelled.size(); i++) {
            LongStream.range(cancelled.from(i), cancelled.to(i))
                    .forEach(group.heldBack().cancelled()::add);
        }
    }
}
