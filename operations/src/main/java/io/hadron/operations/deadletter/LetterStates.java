package io.hadron.operations.deadletter;

import io.hadron.client.HadronException;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.operations.Call;
import io.hadron.proto.ErrorCode;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells from the group that remembers the redrives which letters were sent back.
 *
 * @param partitions those of the group that have answered
 * @param otherwise the state of the letters in all other partitions
 */
record LetterStates(
        Call call,
        LetterOwner owner,
        Map<Integer, GroupInfo.Partition> partitions,
        String otherwise,
        boolean paused) {
    static final String WAITING = "waiting";
    static final String SENT = "sent";
    static final String UNKNOWN = "unknown";

    static LetterStates ask(Call call, LetterOwner owner) {
        try {
            return from(call, owner, call.admin().group(owner.namespace() + "/" + owner.memory()));
        } catch (HadronException e) {
            if (e.code() == ErrorCode.UNAUTHORIZED) {
                throw e;
            }
            return new LetterStates(
                    call,
                    owner,
                    Map.of(),
                    e instanceof HadronException.NotFound ? WAITING : UNKNOWN,
                    false);
        }
    }

    /** Takes the group that remembers the redrives, or null if there is none. */
    static LetterStates from(Call call, LetterOwner owner, @Nullable GroupInfo group) {
        if (group == null || !group.stream().equals(owner.deadLetter())) {
            return new LetterStates(call, owner, Map.of(), WAITING, false);
        }
        return new LetterStates(
                call,
                owner,
                group.partitions().stream()
                        .collect(Collectors.toMap(GroupInfo.Partition::index, part -> part)),
                UNKNOWN,
                group.paused());
    }

    /** Returns the number of a partition's records that no redrive has finished, or more. */
    long unfinished(PartitionOffsets offsets) {
        GroupInfo.Partition part = partitions.get(offsets.partition());
        return part == null ? offsets.records() : Math.min(offsets.records(), part.lag());
    }

    /** Tells whether only the node knows the state of a letter. */
    boolean needsQuestion(Letter letter) {
        GroupInfo.Partition part = partitions.get(letter.partition());
        return part != null
                && letter.offset() < part.offsets().head()
                && letter.offset() >= firstWaiting(letter.partition());
    }

    /** Returns the offset below which no letter waits. */
    long firstWaiting(int partition) {
        GroupInfo.Partition part = partitions.get(partition);
        if (part == null) {
            return 0;
        }
        return part.counts().outstanding() == 0
                ? part.offsets().head()
                : part.offsets().oldestOutstanding();
    }

    /** Asks the node only for the letters between the first waiting one and the group's head. */
    String of(Letter letter) {
        GroupInfo.Partition part = partitions.get(letter.partition());
        if (part == null) {
            return otherwise;
        }
        if (letter.offset() >= part.offsets().head()) {
            return WAITING;
        }
        if (letter.offset() < firstWaiting(letter.partition())) {
            return SENT;
        }
        String reason =
                call.admin()
                        .explain(
                                owner.letters(),
                                letter.partition(),
                                letter.offset(),
                                owner.memory())
                        .reason();
        return reason.equals("FINISHED") ? SENT : WAITING;
    }
}
