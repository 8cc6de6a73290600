package io.hadron.core.replication;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The offsets at which terms begin in the log, as pairs of term and start offset, both strictly
 * ascending. The index finds the full 64-bit term of an offset, which a batch header does not hold,
 * and the longest prefix that two logs share. Immutable. It changes once per term, and is stored in
 * the same write as the entry that changes it.
 *
 * <p>A term of a mirror or a dense stream starts with a <em>mark</em> instead of a batch. The mark
 * takes no offset and exists only in this index. While its term has no entry, it lies at the end of
 * the log, and the next entry or mark replaces it. So empty terms do not pile up.
 */
public record TermIndex(List<Start> starts) {

    /** A term and the offset of its first entry. */
    public record Start(long term, long offset, TermKind kind) {

        public Start {
            if (term < 1 || offset < 0) {
                throw new IllegalArgumentException(
                        "invalid term start: term " + term + " at " + offset);
            }
        }

        public Start(long term, long offset) {
            this(term, offset, TermKind.BATCH);
        }

        public boolean marked() {
            return kind.isMarked();
        }

        /** Returns the end of a log that holds this start and nothing after it. */
        long end() {
            return marked() ? offset : offset + 1;
        }
    }

    public static final TermIndex EMPTY = new TermIndex(List.of());

    private static final byte FORMAT = 1;
    private static final byte FORMAT_WITH_MARKS = 2;
    private static final int ENTRY_BYTES = 16;
    private static final int MAX_ENTRIES = 1 << 20;

    public TermIndex {
        starts = List.copyOf(starts);
        for (int i = 1; i < starts.size(); i++) {
            Start before = starts.get(i - 1);
            Start start = starts.get(i);
            if (start.term <= before.term || start.offset <= before.offset) {
                throw new IllegalArgumentException(
                        "terms must ascend: " + before + " then " + start);
            }
        }
    }

    /** Returns the term of the last entry or mark, or 0 for an empty log. */
    public long lastTerm() {
        return starts.isEmpty() ? 0 : starts.getLast().term;
    }

    /**
     * Returns the term of the entry at an offset inside the log, or 0 if the offset is below the
     * first known term.
     */
    public long termAt(long offset) {
        int i = floor(offset);
        return i < 0 ? 0 : starts.get(i).term;
    }

    /** Whether the term at an offset starts with a mark. */
    public boolean isMarkedAt(long offset) {
        return kindAt(offset).isMarked();
    }

    /** Returns the kind of the term at an offset. An unknown term counts as one with a batch. */
    public TermKind kindAt(long offset) {
        int i = floor(offset);
        return i < 0 ? TermKind.BATCH : starts.get(i).kind;
    }

    /** Whether any term starts with a mark. */
    public boolean hasMarks() {
        return starts.stream().anyMatch(Start::marked);
    }

    /** Returns the number of start batches at or after {@code from} and below {@code end}. */
    public long startsWithin(long from, long end) {
        return starts.stream()
                .filter(s -> !s.marked() && s.offset >= from && s.offset < end)
                .count();
    }

    /** Moves an end back over the start batches that lie directly before it. */
    public long beforeStarts(long end) {
        long at = end;
        for (int i = floor(end - 1); i >= 0 && starts.get(i).offset == at - 1; i--) {
            if (starts.get(i).marked()) {
                break;
            }
            at--;
        }
        return at;
    }

    /** Returns a copy with one more term. */
    public TermIndex with(long term, long offset) {
        return with(new Start(term, offset));
    }

    TermIndex with(Start start) {
        var longer = new ArrayList<>(starts);
        longer.add(start);
        return new TermIndex(longer);
    }

    /** Returns a copy without the terms that begin at {@code end} or later, for a truncated log. */
    public TermIndex cutTo(long end) {
        if (starts.isEmpty() || starts.getLast().offset < end) {
            return this;
        }
        return new TermIndex(starts.stream().filter(s -> s.offset < end).toList());
    }

    /**
     * Returns a copy for a log that was trimmed below {@code lowMark}. The term of the entry at the
     * low mark stays known.
     */
    public TermIndex trimBelow(long lowMark) {
        int first = floor(lowMark);
        return first <= 0 ? this : new TermIndex(starts.subList(first, starts.size()));
    }

    /**
     * Returns the offset after the last entry whose term is at most {@code term}. A log that ends
     * with this term can equal this log at most up to that offset.
     *
     * @param logEnd the end of the log that this index describes
     */
    public long endOf(long term, long logEnd) {
        int low = 0;
        int high = starts.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (starts.get(middle).term <= term) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return low < starts.size() ? starts.get(low).offset : logEnd;
    }

    /**
     * Returns the length of the longest prefix that two logs share. One leader writes all entries
     * of a term, so two entries with the same term and offset are identical.
     */
    public static long sharedEnd(TermIndex a, long aEnd, TermIndex b, long bEnd) {
        long limit = Math.min(aEnd, bEnd);
        for (int i = a.starts.size() - 1; i >= 0; i--) {
            Start start = a.starts.get(i);
            if (b.starts.contains(start)) {
                return Math.min(
                        limit, Math.min(a.endOf(start.term, aEnd), b.endOf(start.term, bEnd)));
            }
        }
        return 0;
    }

    /**
     * Returns the stored form: a format byte and the number of terms, then term and offset of each
     * start, big-endian. Only an index with marks has format 2, which adds the code of its kind to
     * each start, in one byte.
     */
    public byte[] encode() {
        boolean marks = hasMarks();
        var buffer = ByteBuffer.allocate(1 + 4 + starts.size() * entryBytes(marks));
        buffer.put(marks ? FORMAT_WITH_MARKS : FORMAT).putInt(starts.size());
        for (Start start : starts) {
            buffer.putLong(start.term).putLong(start.offset);
            if (marks) {
                buffer.put((byte) start.kind.code());
            }
        }
        return buffer.array();
    }

    /**
     * Parses the stored form.
     *
     * @throws IllegalArgumentException if the bytes are not a term index
     */
    public static TermIndex decode(byte[] bytes) {
        var buffer = ByteBuffer.wrap(bytes);
        byte format = buffer.remaining() < 5 ? 0 : buffer.get();
        boolean marks = format == FORMAT_WITH_MARKS;
        if (format != FORMAT && !marks) {
            throw new IllegalArgumentException("unknown format of a term index");
        }
        int count = buffer.getInt();
        if (count < 0 || count > MAX_ENTRIES || buffer.remaining() != count * entryBytes(marks)) {
            throw new IllegalArgumentException("a term index has the wrong length");
        }
        var starts = new ArrayList<Start>(count);
        for (int i = 0; i < count; i++) {
            starts.add(
                    new Start(
                            buffer.getLong(),
                            buffer.getLong(),
                            marks ? TermKind.of(buffer.get()) : TermKind.BATCH));
        }
        return new TermIndex(starts);
    }

    private static int entryBytes(boolean marks) {
        return marks ? ENTRY_BYTES + 1 : ENTRY_BYTES;
    }

    private int floor(long offset) {
        int low = 0;
        int high = starts.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (starts.get(middle).offset <= offset) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }
}
