package io.hadron.operations.deadletter;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.core.model.Names;
import io.hadron.core.text.Plural;
import io.hadron.operations.Call;
import io.hadron.operations.data.Backlog;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.ReservedHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Purges the letters that one owner has at the start. A log loses only a prefix, so each partition
 * is trimmed up to the first record that somebody else needs. {@link PurgeMarks} hide the rest.
 */
final class LetterPurge {
    private final Call call;
    private final LetterOwner owner;
    private final Allowance allowance;
    private final Map<LetterOwner, PurgeMarks> marks = new HashMap<>();

    /** By partition: the first record that must stay, if there is one. */
    private final Map<Integer, Long> firstNeeded = new HashMap<>();

    private long letters;

    /** The letters that no redrive has sent back, and those whose state is not known. */
    private long unsent;

    private boolean exact = true;

    LetterPurge(Call call, LetterOwner owner, Allowance allowance) {
        this.call = call;
        this.owner = owner;
        this.allowance = allowance;
    }

    PurgeResult run(LongConsumer confirm) {
        List<PartitionOffsets> present = owner.offsets(call);
        LetterStates states = LetterStates.ask(call, owner);
        if (owner.hasOwnLetters()) {
            letters = present.stream().mapToLong(PartitionOffsets::records).sum();
            unsent = present.stream().mapToLong(states::unfinished).sum();
            exact = !states.partitions().isEmpty();
        } else {
            read(present, states);
        }
        if (unsent > 0) {
            call.say(
                    "warning: the purge includes "
                            + (exact ? "" : "up to ")
                            + Plural.of(unsent, "dead letter")
                            + " that nobody has redriven");
        }
        confirm.accept(letters);
        Map<Integer, Long> hidden = new TreeMap<>();
        for (PartitionOffsets one : present) {
            long end = one.committedEnd();
            long before = firstNeeded.getOrDefault(one.partition(), end);
            long first = call.admin().trim(owner.letters(), one.partition(), before);
            if (first < end && one.records() > 0) {
                hidden.put(one.partition(), end);
            }
        }
        if (!hidden.isEmpty() && !owner.hasOwnLetters()) {
            PurgeMarks.raise(call, owner, hidden);
        }
        return new PurgeResult(LetterOwnerName.of(owner), owner.letters(), letters);
    }

    /** The records decide whether a stream is shared, since other owners may be hidden. */
    private void read(List<PartitionOffsets> present, LetterStates states) {
        PurgeMarks own = PurgeMarks.ask(call, owner);
        Backlog.read(
                call,
                owner.letters(),
                allowance.reader(call.client(), owner.letters()).from(StartAt.first()),
                present,
                record -> {
                    if (owner.owns(record)) {
                        Letter letter = Letter.of(record);
                        if (!own.cover(letter)) {
                            count(letter, states);
                        }
                    } else if (!firstNeeded.containsKey(record.partition()) && isNeeded(record)) {
                        firstNeeded.put(record.partition(), record.offset());
                    }
                    return true;
                });
    }

    /** Asks the node about no single letter, since there may be millions. */
    private void count(Letter letter, LetterStates states) {
        String state = states.needsQuestion(letter) ? LetterStates.UNKNOWN : states.of(letter);
        letters++;
        unsent += state.equals(LetterStates.SENT) ? 0 : 1;
        exact &= !state.equals(LetterStates.UNKNOWN);
    }

    /** Only its owner's purge frees a record. One that names no owner stays. */
    private boolean isNeeded(Message record) {
        LetterOwner other = ownerOf(record);
        return other == null
                || !marks.computeIfAbsent(other, this::visibleMarks).cover(Letter.of(record));
    }

    private @Nullable LetterOwner ownerOf(Message record) {
        boolean pipeline = DeadLetters.isOfPipeline(record);
        String header = record.header(pipeline ? ReservedHeaders.INSTANCE : DeadLetters.GROUP);
        if (header == null) {
            return null;
        }
        // Both headers begin with namespace and name. That of a group may lack the namespace.
        String[] parts = header.split("/", 3);
        String name = parts[Math.min(1, parts.length - 1)];
        LetterOwner other =
                new LetterOwner(pipeline, owner.namespace(), name, "", owner.deadLetter());
        return Names.objectProblem(name) == null && other.owns(record) ? other : null;
    }

    private PurgeMarks visibleMarks(LetterOwner other) {
        try {
            return PurgeMarks.ask(call, other);
        } catch (HadronException e) {
            if (e.code() != ErrorCode.FORBIDDEN) {
                throw e;
            }
            return PurgeMarks.NONE;
        }
    }
}
