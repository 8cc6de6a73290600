package io.hadron.core.partition.ids;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The ids and timestamps of the records of one batch. */
public final class BatchIds {
    /**
     * The most records that one answer names. The client sends the rest again and hears of more.
     */
    private static final int MAX_VERDICTS = 10_000;

    private final @Nullable RecordId[] ids;
    private final long[] timestamps;
    private int count;
    private boolean ascending = true;

    /** The reason why a record of the batch must not be stored. */
    public sealed interface Verdict {
        int record();

        /** The log has a record with this id. It may not be committed yet. */
        record Stored(int record, long offset) implements Verdict {}

        /** An earlier record of the batch has this id. */
        record Repeated(int record, int first) implements Verdict {}

        record TooOld(int record) implements Verdict {}

        record Missing(int record) implements Verdict {}
    }

    public BatchIds(int records) {
        ids = new @Nullable RecordId[records];
        timestamps = new long[records];
    }

    /** Adds the next record. Its id is null if it has no valid one. */
    public void add(@Nullable RecordId id, long timestampMs) {
        RecordId before = count == 0 ? null : ids[count - 1];
        ascending &= id != null && (before == null || before.low() < id.low());
        ids[count] = id;
        timestamps[count++] = timestampMs;
    }

    /**
     * Returns the verdicts in the order of the records. The batch may be appended only if there are
     * none.
     */
    public List<Verdict> judge(IdIndex index) {
        List<Verdict> verdicts = new ArrayList<>(0);
        Map<RecordId, Integer> seen = ascending ? null : LinkedHashMap.newLinkedHashMap(count);
        for (int i = 0; i < count && verdicts.size() < MAX_VERDICTS; i++) {
            Verdict verdict = judge(index, i, seen);
            if (verdict != null) {
                verdicts.add(verdict);
            }
        }
        return verdicts;
    }

    private @Nullable Verdict judge(
            IdIndex index, int record, @Nullable Map<RecordId, Integer> seen) {
        RecordId id = ids[record];
        if (id == null) {
            return new Verdict.Missing(record);
        }
        long offset = index.find(id);
        if (offset != IdIndex.ABSENT) {
            return new Verdict.Stored(record, offset);
        }
        if (index.isTooOld(id, timestamps[record])) {
            return new Verdict.TooOld(record);
        }
        Integer first = seen == null ? null : seen.putIfAbsent(id, record);
        return first == null ? null : new Verdict.Repeated(record, first);
    }

    /**
     * Adds the ids from an offset on to a list, until it has {@code most} runs. Returns the offset
     * from which to go on.
     */
    public long addRuns(List<IdRun> runs, long baseOffset, long from, boolean integers, int most) {
        for (int i = (int) Math.max(0, from - baseOffset); i < count; i++) {
            RecordId id = ids[i];
            if (id == null) {
                continue;
            }
            IdRun last = integers && !runs.isEmpty() ? runs.getLast() : null;
            if (last != null
                    && last.end() == baseOffset + i
                    && last.first().low() + last.count() == id.low()) {
                runs.set(
                        runs.size() - 1,
                        new IdRun(last.first(), last.offset(), last.count() + 1, 0));
            } else if (runs.size() < most) {
                runs.add(new IdRun(id, baseOffset + i, 1, integers ? 0 : timestamps[i]));
            } else {
                return baseOffset + i;
            }
        }
        return baseOffset + ids.length;
    }

    /** Registers the batch at the end of the log. */
    public void addTo(IdIndex index, long baseOffset, long nowMs) {
        for (int i = 0; i < count; i++) {
            RecordId id = ids[i];
            if (id != null) {
                index.add(id, baseOffset + i, timestamps[i], nowMs);
            }
        }
    }
}
