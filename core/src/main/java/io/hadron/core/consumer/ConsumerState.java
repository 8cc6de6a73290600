package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerEntry.Delivered;
import io.hadron.core.consumer.model.ConsumerEntry.Returned;
import io.hadron.core.consumer.model.ConsumerEntry.Settled;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.ObjectId;
import java.util.Collection;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The durable state of a consumer controller, built by applying the entries of its log. */
final class ConsumerState {

    private final TreeMap<ObjectId, GroupState> groups = new TreeMap<>();
    private long term;
    private long lastMs;
    private long firstOffset;

    /** See {@link ConsumerMachine#losses}. It is not stored: the metadata have it. */
    int losses;

    long term() {
        return term;
    }

    /** Returns the latest time in any entry. */
    long lastMs() {
        return lastMs;
    }

    long firstOffset() {
        return firstOffset;
    }

    Collection<GroupState> groups() {
        return groups.values();
    }

    int groupCount() {
        return groups.size();
    }

    @Nullable GroupState group(ObjectId id) {
        return groups.get(id);
    }

    /**
     * Returns the group after the given one, or the first group after the last one. There must be
     * at least one group.
     */
    GroupState groupAfter(@Nullable ObjectId id) {
        var next = id == null ? null : groups.higherEntry(id);
        return next != null ? next.getValue() : groups.firstEntry().getValue();
    }

    void apply(ConsumerEntry entry) {
        switch (entry) {
            case ConsumerEntry.TermBegun e -> termStarted(e);
            case ConsumerEntry.GroupDefined e -> configured(e);
            case ConsumerEntry.GroupRemoved e -> groups.remove(require(e.group()).id());
            case Delivered e -> {
                saw(e.atMs());
                require(e.group()).delivered(e);
            }
            case ConsumerEntry.Buffered(Delivered e) -> {
                saw(e.atMs());
                require(e.group()).buffered(e);
            }
            case Settled e -> {
                saw(e.atMs());
                GroupState group = require(e.group());
                e.items().forEach(item -> group.settled(item, e.atMs()));
            }
            case Returned e -> {
                saw(e.atMs());
                GroupState group = require(e.group());
                e.items().forEach(item -> group.returned(item, e.cause()));
            }
            case ConsumerEntry.GivenUpMessages e -> require(e.group()).deadLettering(e);
            case ConsumerEntry.DeadLetterFinished e -> require(e.group()).deadLetterFinished(e);
            case ConsumerEntry.OffsetsSkipped e -> require(e.group()).skipped(e.ranges());
            case ConsumerEntry.OffsetsReplaced e -> require(e.group()).replaced(e.ranges());
            case ConsumerEntry.OffsetsTrimmed e -> trimmed(e);
            case ConsumerEntry.Seeked e -> require(e.group()).seeked(e.epoch(), e.offset());
            case ConsumerEntry.ProgressInstalled e ->
                    Following.apply(require(e.group()), e.progress());
            case ConsumerEntry.PauseChanged e -> require(e.group()).pauseChanged(e.paused());
            case ConsumerEntry.PauseExcused e -> {
                saw(e.atMs());
                require(e.group()).heldBack().excuse(e.lengthMs(), e.atMs());
            }
            case ConsumerEntry.Parked e -> require(e.group()).parked(e.ranges());
            case ConsumerEntry.Unparked e -> require(e.group()).heldBack().unpark(e.ranges());
            case ConsumerEntry.Screened e -> {
                saw(e.atMs());
                require(e.group()).screened(e);
            }
            case ConsumerEntry.DelaysEnded e -> require(e.group()).heldBack().due(e.ranges());
            case ConsumerEntry.DelayCancelled e -> {
                GroupState group = require(e.group());
                group.heldBack().cancel(e.offset(), group.head());
            }
            case ConsumerEntry.LettersRenewed e ->
                    require(e.group()).letters().renew(e.generation());
            case ConsumerEntry.TombstonesPassed e -> Tombstones.apply(require(e.group()), e);
            case ConsumerEntry.Unmatched e -> require(e.group()).unmatched(e);
            case ConsumerEntry.Reserved e -> require(e.group()).reserved(e.end());
            case ConsumerEntry.Locked e -> require(e.group()).locked(e);
            case ConsumerEntry.Unlocked e -> {
                saw(e.atMs());
                groups.values().forEach(group -> group.unlocked(e));
            }
        }
    }

    void saw(long atMs) {
        Invariant.check(atMs >= lastMs, "time went back: %d is before %d", atMs, lastMs);
        lastMs = atMs;
    }

    /** Restores the fields of a snapshot. */
    void restore(long savedTerm, long savedLastMs, long savedLowMark) {
        term = savedTerm;
        lastMs = savedLastMs;
        firstOffset = savedLowMark;
    }

    void restore(GroupState group) {
        Invariant.check(
                groups.put(group.id(), group) == null, "group %s appears twice", group.id());
    }

    private void termStarted(ConsumerEntry.TermBegun entry) {
        Invariant.check(entry.term() >= term, "term went back: %d is below %d", entry.term(), term);
        saw(entry.atMs());
        term = entry.term();
        groups.values().forEach(GroupState::termStarted);
    }

    private void configured(ConsumerEntry.GroupDefined entry) {
        GroupState group = groups.get(entry.group());
        if (group == null) {
            Invariant.check(
                    entry.startOffset() >= firstOffset,
                    "new group starts at %d, below the first offset",
                    entry.startOffset());
            restore(
                    new GroupState(
                            entry.group(),
                            entry.revision(),
                            entry.settings(),
                            entry.startOffset()));
        } else {
            group.configured(entry.revision(), entry.settings());
        }
    }

    private void trimmed(ConsumerEntry.OffsetsTrimmed entry) {
        Invariant.check(
                entry.firstOffset() > firstOffset,
                "first offset %d is not above the previous one, %d",
                entry.firstOffset(),
                firstOffset);
        firstOffset = entry.firstOffset();
        groups.values().forEach(group -> group.trimmed(firstOffset));
    }

    private GroupState require(ObjectId id) {
        GroupState group = groups.get(id);
        if (group == null) {
            Invariant.check(false, "entry refers to unknown group %s", id);
            throw new AssertionError();
        }
        return group;
    }
}
