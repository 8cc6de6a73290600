package io.hadron.operations.deadletter;

import io.hadron.client.HadronException;
import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.operations.Call;
import io.hadron.operations.data.Backlog;
import io.hadron.operations.data.RecordCopy;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the letters of each owner in one dead-letter stream. Offsets do not tell owners apart, so
 * a shared stream is read. The records that are not read count for each owner.
 */
final class LetterCensus {
    /**
     * The most that a count may cost.
     *
     * @param thorough whether a stream that seems to have one owner is read too
     * @param questions for the states of single letters
     */
    record Effort(boolean thorough, long records, long bytes, int questions) {
        static final Effort COMMAND = new Effort(true, 100_000, 64 << 20, 10_000);
        static final Effort POLL = new Effort(false, 5_000, 4 << 20, 100);
    }

    private final Call call;
    private final List<GroupInfo> groups;
    private final Effort effort;
    private final Map<LetterOwner, List<Letter>> found = new HashMap<>();
    private final List<PartitionOffsets> offsets;
    private final long total;
    private final boolean shared;
    private long read;
    private long bytes;

    /** Takes the owners of one stream, and all groups that the caller sees. */
    LetterCensus(Call call, List<LetterOwner> owners, List<GroupInfo> groups, Effort effort) {
        this.call = call;
        this.groups = groups;
        this.effort = effort;
        LetterOwner first = owners.getFirst();
        this.offsets = call.admin().offsets(first.letters(), StartAt.first());
        this.total = offsets.stream().mapToLong(PartitionOffsets::records).sum();
        this.shared = owners.size() > 1 || !PurgeMarks.among(groups, first).heads().isEmpty();
        owners.forEach(owner -> found.put(owner, new ArrayList<>()));
        if (total > 0
                && !first.hasOwnLetters()
                && (shared || effort.thorough() || hasWrittenFewer(first))) {
            scan(first.letters());
        }
    }

    /** Tells whether the stream has more records than a group wrote, as after a change of name. */
    private boolean hasWrittenFewer(LetterOwner owner) {
        long written =
                groups.stream()
                        .filter(group -> LetterOwner.of(group).equals(owner))
                        .flatMap(group -> group.partitions().stream())
                        .mapToLong(part -> part.totals().deadLettered())
                        .sum();
        return !owner.pipeline() && written < total;
    }

    private void scan(String stream) {
        try {
            Backlog.read(
                    call,
                    stream,
                    call.client()
                            .reader(stream)
                            .from(StartAt.first())
                            .bufferBytes(Allowance.READ_AHEAD_BYTES),
                    offsets,
                    record -> {
                        found.forEach((owner, letters) -> {
                            if (owner.owns(record)) {
                                letters.add(Letter.of(record));
                            }
                        });
                        read++;
                        bytes += RecordCopy.heapBytes(record, RecordCopy.WHOLE);
                        return hasRoom();
                    });
            // An older node counts the offsets without a record too.
            read = hasRoom() ? Math.max(read, total) : read;
        } catch (HadronException e) {
            if (e.code() != ErrorCode.FORBIDDEN) {
                throw e;
            }
            if (shared) {
                call.say("the number of records is an upper bound: " + e.fault().message());
            }
        }
    }

    private boolean hasRoom() {
        return read < effort.records() && bytes < effort.bytes();
    }

    DeadLetterQueue row(LetterOwner owner) {
        PurgeMarks purged = PurgeMarks.among(groups, owner);
        List<Letter> letters =
                found.getOrDefault(owner, List.of()).stream()
                        .filter(letter -> !purged.cover(letter))
                        .toList();
        long unread = Math.max(0, total - read);
        LetterStates states = states(owner);
        long waiting = offsets.stream().mapToLong(states::unfinished).sum();
        boolean mixed = letters.size() < read;
        int questions = 0;
        if (mixed) {
            long unsent = 0;
            for (Letter letter : letters) {
                boolean unknown = states.needsQuestion(letter) && questions++ >= effort.questions();
                unsent += unknown || !states.of(letter).equals(LetterStates.SENT) ? 1 : 0;
            }
            waiting = Math.min(waiting, unsent + unread);
        }
        return new DeadLetterQueue(
                owner.namespace(),
                owner.pipeline() ? "" : owner.name(),
                owner.letters(),
                letters.size() + unread,
                waiting,
                owner.pipeline() ? owner.name() : null,
                (unread > 0 && (shared || mixed)) || questions > effort.questions());
    }

    private LetterStates states(LetterOwner owner) {
        if (owner.hasOwnLetters() && total > 0) {
            return LetterStates.ask(call, owner);
        }
        GroupInfo memory =
                groups.stream()
                        .filter(group -> group.namespace().equals(owner.namespace()))
                        .filter(group -> group.name().equals(owner.memory()))
                        .findFirst()
                        .orElse(null);
        if (memory == null && total > 0) {
            tellIfHidden(owner);
        }
        return LetterStates.from(call, owner, memory);
    }

    /** The group that remembers the redrives may only be hidden from the caller. */
    private void tellIfHidden(LetterOwner owner) {
        try {
            call.admin().get("Group", owner.namespace(), owner.memory());
        } catch (HadronException e) {
            if (e.code() != ErrorCode.FORBIDDEN) {
                throw e;
            }
            call.say("the number to redrive is an upper bound: " + e.fault().message());
        }
    }
}
