package io.hadron.core.tier;

/**
 * A measurement of a tiered partition's local log, and the decisions that follow from it.
 *
 * @param uploadedEnd the end of the packs, including those that are not committed yet
 * @param pendingBytes the size of the log from there on
 * @param readyBytes the part of it that is committed, and lies before the first open transaction
 * @param local the marks of {@code retention.local}
 * @param total the marks of the whole retention, as if there were no packs
 */
public record LogSurvey(
        long uploadedEnd, long pendingBytes, long readyBytes, Marks local, Marks total) {
    /** The offsets below which the batches exceed a size and an age; 0 = none does. */
    public record Marks(long bySize, long byTime) {
        public static final Marks NONE = new Marks(0, 0);

        public long highest() {
            return Math.max(bySize, byTime);
        }
    }

    /** Whether the ready batches fill a pack, or keep the log above {@code local.size}. */
    public boolean isDueBySize(long packBytes, long localBytes) {
        return readyBytes >= Math.min(packBytes, localBytes / 2) || local.bySize > uploadedEnd;
    }

    /**
     * Whether a record has waited {@code local.time} since its arrival. Timestamps count only where
     * the arrival is unknown. Otherwise an import of old records would make a pack of each batch.
     *
     * @param waitedMs the time for which this leader has known the oldest pending record
     * @param inheritedEnd the records below this offset have arrived earlier than that
     */
    public boolean isDueByTime(long localMs, long waitedMs, long inheritedEnd) {
        return waitedMs >= localMs || uploadedEnd < Math.min(inheritedEnd, local.byTime);
    }

    /** Returns how far the disk may be trimmed. The row must be committed. */
    public long trimMark(TierRow row, boolean lacksRoom) {
        return lacksRoom ? row.tierEnd() : Math.clamp(local.highest(), row.first(), row.tierEnd());
    }

    /** Returns the offset below which {@code retention.local} wants nothing on the disk. */
    public long settledMark(boolean dueByTime) {
        return Math.max(
                local.bySize, dueByTime ? local.byTime : Math.min(local.byTime, uploadedEnd));
    }

    /**
     * Returns the end of the expired batches beyond the packs, or 0. A young pack keeps older ones
     * behind it.
     */
    public long expiredEnd(TierRow row) {
        long mark = row.hasPacks() ? total.bySize : total.highest();
        return mark > row.tierEnd() ? mark : 0;
    }

    /** Returns the part of {@code retention.size} that is left for the packs. */
    public long roomForPacks(long totalBytes) {
        return Math.max(0, totalBytes - pendingBytes);
    }
}
