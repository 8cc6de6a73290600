package io.hadron.worker.changes;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.plugin.Fatal;
import io.hadron.worker.turn.Turn;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Judges the records of one turn. */
final class ChangeFilter {
    static final int MAX_IDS = 1_000_000;

    private final Turn turn;
    private final ChangeRule rule;
    private final Rows stored;
    private final Rows changed = new Rows();
    private final Map<String, Long> leftOut = new TreeMap<>();
    private int room;
    private int records;
    private long bytes;

    ChangeFilter(Turn turn, ChangeRule rule, Rows stored, int maxIds) {
        this.turn = turn;
        this.rule = rule;
        this.stored = stored;
        room = maxIds - stored.size();
    }

    boolean full() {
        return records >= Turn.MAX_RECORDS || bytes >= Turn.MAX_BYTES || turn.full();
    }

    /** Throws {@link Fatal}, without any effect, if the source must stop before this record. */
    void add(Message message) {
        byte[] value = message.value();
        try {
            judge(message, value, rule.rowOf(value));
        } catch (ChangeRule.Unreadable e) {
            String place = message.stream() + "/" + message.partition() + "/" + message.offset();
            Unread.park(
                    turn,
                    place,
                    "The record " + place + " " + e.getMessage() + ". Publish a corrected one.",
                    value);
        }
        records++;
        bytes += value == null ? 0 : value.length;
    }

    private void judge(Message message, byte @Nullable [] value, byte[] row) {
        byte[] recent = changed.get(row);
        byte[] last = recent == null ? stored.get(row) : recent;
        if (last == null && room <= 0) {
            throw new Fatal(
                    "The input has more than 1,000,000 ids. Divide it among several connectors, or forget all revisions with hadron connector reset.");
        }
        ChangeRule.Verdict verdict = rule.judge(last, row);
        if (verdict == ChangeRule.Verdict.CHANGED) {
            turn.emit(copy(message, value));
        } else if (verdict == ChangeRule.Verdict.STALE) {
            leftOut.merge("olderRevisions", 1L, Long::sum);
        } else {
            leftOut.merge(
                    rule.lacksWatched(row) ? "withoutWatchedFields" : "unchangedRevisions",
                    1L,
                    Long::sum);
        }
        if (verdict != ChangeRule.Verdict.STALE) {
            changed.put(row);
            room -= last == null ? 1 : 0;
        }
    }

    /**
     * The copy has the present time, so that the output's retention does not remove a backlog at
     * once.
     */
    private static Event copy(Message message, byte @Nullable [] value) {
        Event copy = Event.record(message.key(), value);
        for (var header : message.headers()) {
            copy = copy.header(header.key(), header.value());
        }
        return copy;
    }

    /** The numbers of the records that were not copied, by cause. */
    Map<String, Long> leftOut() {
        return leftOut;
    }

    Rows changed() {
        return changed;
    }
}
