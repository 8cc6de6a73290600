package io.hadron.storage;

/** The result of a read. */
public sealed interface ReadOutcome {

    /**
     * One or more complete, consecutive batches.
     *
     * @param bytes total size
     * @param baseOffset offset of the first record; may be below the requested offset
     * @param lastOffset offset of the last record; the next read starts after it
     */
    record Batches(int bytes, long baseOffset, long lastOffset) implements ReadOutcome {}

    /** The first batch needs a buffer of {@code neededBytes}. */
    record TooSmall(int neededBytes) implements ReadOutcome {}

    /** The offset was deleted by retention; {@code lowMark} is the first remaining offset. */
    record BelowLowMark(long lowMark) implements ReadOutcome {}

    /**
     * There is no complete batch before the requested end; {@code end} is the present end of the
     * log.
     */
    record EndOfLog(long end) implements ReadOutcome {}

    /**
     * The log is damaged at this offset: a check failed, or a batch is missing. Earlier batches can
     * still be read. Another replica must supply the data again; the log is never cut.
     *
     * @param end nothing can be read below this offset. The damage may go on
     */
    record Corrupt(long offset, long end, String what) implements ReadOutcome {
        public Corrupt(long offset, String what) {
            this(offset, offset + 1, what);
        }
    }
}
