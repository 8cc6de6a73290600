package io.hadron.proto.batch;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The origins of a log's offsets. An origin is the random, positive id of a term. An offset comes
 * again after a restore or a forced recovery, but never with the same origin. The origin 0 stands
 * for a term below feature level 14, and for deleted offsets whose origin is unknown. Immutable.
 *
 * @param runs in the order of their offsets; each lasts until the next one
 */
public record Origins(List<Run> runs) {
    public static final Origins NONE = new Origins(List.of());

    private static final int RUN_BYTES = 3 * Long.BYTES;

    /**
     * The offsets that follow the start of a term, or a {@link Landmark}.
     *
     * @param offset the place of that start or landmark
     * @param since the start of the origin's term. It differs from {@code offset} only where a copy
     *     has lost offsets; those below it have no known origin.
     */
    public record Run(long offset, long origin, long since) {
        public static final Run NONE = new Run(0, 0, 0);

        public Run {
            if ((offset | origin | since) < 0) {
                throw new IllegalArgumentException("an origin or its offset is negative");
            }
        }
    }

    public Origins {
        runs = List.copyOf(runs);
        for (int i = 1; i < runs.size(); i++) {
            if (runs.get(i).offset <= runs.get(i - 1).offset) {
                throw new IllegalArgumentException("the offsets of origins must ascend");
            }
        }
    }

    /** Returns the id of a record as clients see it: 16 hex digits, a hyphen and the offset. */
    public static String recordId(long origin, long offset) {
        return HexFormat.of().toHexDigits(origin) + "-" + offset;
    }

    /** Returns the origin of an offset, or 0. */
    public long at(long offset) {
        Run run = runAt(offset);
        return offset < run.since ? 0 : run.origin;
    }

    /** Returns the last run that begins at or below the offset, or {@link Run#NONE}. */
    public Run runAt(long offset) {
        int index = floor(offset);
        return index < 0 ? Run.NONE : runs.get(index);
    }

    /** Returns whether a term with this origin is known. */
    public boolean has(long origin) {
        return origin != 0 && endOf(origin) >= 0;
    }

    /**
     * Judges the position of a reader that may come from another history of this log.
     *
     * @param origin the origin that the reader has seen at {@code position - 1}
     * @param end the committed end of this log
     * @return the position if it holds; otherwise a lower offset from which no record is skipped
     */
    public long resumeAt(long position, long origin, long lowMark, long end) {
        if (position <= end && at(position - 1) == origin) {
            return position;
        }
        long shared = Math.min(end, endOf(origin));
        return shared >= 0 && shared < position ? shared : Math.min(position, lowMark);
    }

    /**
     * Returns whether a position beyond the committed end may still become valid. A log that has
     * lost records has a later term. One without it is a mirror that lags, or its leader is
     * deposed.
     */
    public boolean mayReach(long position, long origin, long end, boolean mirror) {
        return position > end
                && origin != 0
                && (at(position - 1) == origin || (mirror && !has(origin)));
    }

    /** Returns the end of an origin's offsets, or -1. The origin 0 ends at the first other one. */
    private long endOf(long origin) {
        if (origin == 0) {
            return runs.isEmpty()
                    ? Long.MAX_VALUE
                    : Math.max(runs.get(0).offset, runs.get(0).since);
        }
        long end = Long.MAX_VALUE;
        for (int i = runs.size() - 1; i >= 0; i--) {
            if (runs.get(i).origin == origin) {
                return end;
            }
            end = runs.get(i).offset;
        }
        return -1;
    }

    /** Adds a run in place of all that begin at its offset or later. */
    public Origins with(Run run) {
        Origins before = below(run.offset);
        if (run.origin == 0 && before.runAt(run.offset).origin == 0) {
            return before;
        }
        List<Run> longer = new ArrayList<>(before.runs);
        longer.add(run);
        return new Origins(longer);
    }

    /**
     * Replaces the runs from an offset on by those of another log, up to {@code end}. A run begins
     * only where the origin changes.
     */
    public Origins continued(Origins source, long from, long end) {
        Origins before = below(from);
        long last = before.runAt(from).origin;
        List<Run> added = new ArrayList<>();
        for (Run run : source.between(from, end).runs) {
            if (run.origin != last) {
                added.add(new Run(Math.max(from, run.offset), run.origin, run.since));
                last = run.origin;
            }
        }
        if (added.isEmpty()) {
            return before;
        }
        added.addAll(0, before.runs);
        return new Origins(added);
    }

    /** Returns the runs that begin below an offset. */
    public Origins below(long end) {
        return between(0, end);
    }

    /**
     * Returns the runs that cover the offsets from {@code from} up to, not including, {@code end}.
     */
    public Origins between(long from, long end) {
        int to = floor(end - 1) + 1;
        int first = Math.min(to, Math.max(0, floor(from)));
        return first == 0 && to == runs.size() ? this : new Origins(runs.subList(first, to));
    }

    /** Returns offset, origin and since of each run, as int64. */
    public byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(runs.size() * RUN_BYTES);
        runs.forEach(run -> out.putLong(run.offset).putLong(run.origin).putLong(run.since));
        return out.array();
    }

    /**
     * Reads the rest of a buffer.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static Origins decode(ByteBuffer in) {
        if (in.remaining() % RUN_BYTES != 0) {
            throw new IllegalArgumentException("a list of origins has the wrong length");
        }
        Run[] runs = new Run[in.remaining() / RUN_BYTES];
        for (int i = 0; i < runs.length; i++) {
            runs[i] = new Run(in.getLong(), in.getLong(), in.getLong());
        }
        return new Origins(List.of(runs));
    }

    private int floor(long offset) {
        int low = 0;
        int high = runs.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (runs.get(middle).offset <= offset) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }
}
