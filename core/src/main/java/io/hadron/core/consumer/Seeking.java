package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ScreenedRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Moves a group, and keeps the delayed messages before its new position. A {@link
 * ConsumerEntry.Seeked} entry forgets them, so the group is moved to the first one and passes them
 * again. Every build that knows delays can replay these entries.
 */
final class Seeking {
    /** Bounds the size of an entry. */
    private static final int MAX_RECORDS = 16_384;

    private Seeking() {}

    static void move(Turn turn, GroupState group, ConsumerInput.Seek seek) {
        List<ScreenedRecord> kept = seek.keepsDelayed() ? delayedBefore(group, seek) : List.of();
        List<Long> cancelled =
                List.copyOf(
                        group.heldBack()
                                .cancelled()
                                .tailSet(Math.max(group.head(), seek.offset())));
        long start = kept.isEmpty() ? seek.offset() : kept.getFirst().offset();
        turn.decide(new ConsumerEntry.Seeked(group.id(), group.epoch() + 1, start));
        for (int from = 0; from < kept.size(); from += MAX_RECORDS) {
            int to = Math.min(kept.size(), from + MAX_RECORDS);
            long head = to == kept.size() ? seek.offset() : kept.get(to).offset();
            turn.decide(
                    new ConsumerEntry.Screened(
                            group.id(), turn.nowMs(), head, false, kept.subList(from, to)));
        }
        if (!kept.isEmpty()) {
            turn.effect(new ConsumerEffect.Barrier());
        }
        cancelled.forEach(
                offset -> turn.decide(new ConsumerEntry.DelayCancelled(group.id(), offset)));
    }

    /** Returns the delayed messages that a seek would skip, ascending. */
    private static List<ScreenedRecord> delayedBefore(GroupState group, ConsumerInput.Seek seek) {
        List<ScreenedRecord> found = new ArrayList<>(Delays.list(group, 0, Integer.MAX_VALUE));
        // The head may have passed some of them since the driver read them.
        for (ScreenedRecord record : seek.ahead()) {
            if (group.heldBack().isUnscreened(record.offset(), group.head())) {
                found.add(record);
            }
        }
        found.removeIf(record -> record.offset() >= seek.offset());
        found.sort(Comparator.comparingLong(ScreenedRecord::offset));
        return found;
    }
}
