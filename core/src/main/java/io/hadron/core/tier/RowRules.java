package io.hadron.core.tier;

/**
 * How a leader reads and changes its {@link TierRow}. While a row is <em>open</em>, records are
 * deleted only by a change of the row. Otherwise each leader trims by itself, as without a tier.
 */
public final class RowRules {
    /** Stands for the row of a partition that has none. */
    public static final TierRow NONE = closed(TierRow.startingAt(0));

    /**
     * Marks a row that was opened only to look for packs. Any of the replicas' trims may be a
     * deletion.
     */
    private static final long DOUBTED = Long.MAX_VALUE - 1;

    private RowRules() {}

    public static boolean isOpen(TierRow row) {
        return row.ownTrimsEnd() != Long.MAX_VALUE;
    }

    /**
     * Begins tiering. Another replica may have trimmed further, but not beyond the committed end.
     */
    public static TierRow opened(long first, long committedEnd) {
        return new TierRow(first, first, 0, null, committedEnd, 0, 0, 0);
    }

    /**
     * Opens a closed row, so that nothing more counts as deleted before a leader has looked for
     * packs.
     */
    public static TierRow doubted(TierRow row) {
        return opened(row.first(), DOUBTED);
    }

    /** Returns the end of the replicas' own trims for a row whose lost packs were found. */
    static long knownTrimsEnd(TierRow row) {
        return row.ownTrimsEnd() >= DOUBTED ? 0 : row.ownTrimsEnd();
    }

    /** Ends tiering, for a row without packs. */
    public static TierRow closed(TierRow row) {
        return new TierRow(row.first(), row.tierEnd(), 0, null, Long.MAX_VALUE, 0, 0, 0);
    }

    /** Adds the pack that begins at the row's end. */
    public static TierRow with(TierRow row, PackRef pack, long lastTerm, long wrongAfterMs) {
        return new TierRow(
                row.first(),
                pack.end(),
                row.bytes() + pack.extent().bytes(),
                pack,
                row.ownTrimsEnd(),
                row.paddedEnd(),
                row.hasPacks() ? row.oldestMs() : timeOf(pack.extent(), wrongAfterMs),
                lastTerm);
    }

    /** Deletes all packs, and the local records below an offset. */
    public static TierRow emptied(TierRow row, long first) {
        return new TierRow(first, first, 0, null, row.ownTrimsEnd(), row.paddedEnd(), 0, 0);
    }

    /** Deletes the records below a cut. The row may have changed since the cut was looked up. */
    public static TierRow cut(TierRow row, PackCut cut, long wrongAfterMs) {
        PackRef newest = row.newest();
        if (newest == null || cut.first() < row.first()) {
            return row;
        }
        Extent rest = cut.rest();
        // An equal cut only tells the age. Its totals may be those of an earlier chain of packs.
        long bytes =
                cut.first() == row.first()
                        ? row.bytes()
                        : newest.totals().bytes() - cut.before().bytes();
        return new TierRow(
                cut.first(),
                row.tierEnd(),
                bytes,
                newest,
                row.ownTrimsEnd(),
                row.paddedEnd(),
                rest == null ? Extent.NO_TIME : timeOf(rest, wrongAfterMs),
                row.lastTerm());
    }

    private static long timeOf(Extent batches, long wrongAfterMs) {
        return batches.controlTimeMs() > wrongAfterMs
                ? batches.recordTimeMs()
                : Math.max(batches.recordTimeMs(), batches.controlTimeMs());
    }

    /**
     * Returns the offset below which a log may differ from the packs. A log that has lost uploaded
     * records has a later term at their offsets than their uploader had.
     *
     * @param lastTerm the log's term at the last uploaded offset; its newest term if it ends before
     */
    public static long paddedEnd(TierRow row, long lastTerm) {
        PackRef newest = row.newest();
        return newest != null && lastTerm > newest.name().term() ? row.tierEnd() : row.paddedEnd();
    }

    public static TierRow padded(TierRow row, long end) {
        return new TierRow(
                row.first(),
                row.tierEnd(),
                row.bytes(),
                row.newest(),
                row.ownTrimsEnd(),
                end,
                row.oldestMs(),
                row.lastTerm());
    }

    /** Returns false if retention certainly keeps all packs. That needs no request. */
    public static boolean mayExpire(TierRow row, PackRetention retention) {
        return row.hasPacks()
                && (row.bytes() > retention.maxBytes() || row.oldestMs() < retention.keptFromMs());
    }
}
