package io.hadron.core.replication;

import io.hadron.core.model.StreamSpec;

/** How a term starts, and whose entries it holds. */
public enum TermKind {
    /** The first entry of the term is its start batch. */
    BATCH(0),
    /** The term starts with a mark, and its entries are copied from the source of a mirror. */
    MIRROR_MARK(1),
    /** The term starts with a mark, and its entries are new: the term of a dense stream. */
    OWN_MARK(2);

    private static final TermKind[] ALL = values();

    private final int code;

    TermKind(int code) {
        this.code = code;
    }

    /**
     * Returns the kind with this {@link #code}.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static TermKind of(long code) {
        for (TermKind kind : ALL) {
            if (kind.code == code) {
                return kind;
            }
        }
        throw new IllegalArgumentException("unknown kind of a term: " + code);
    }

    /** Returns the kind of a partition's next term. */
    public static TermKind of(StreamSpec stream) {
        if (stream.isMirror()) {
            return MIRROR_MARK;
        }
        return stream.isDense() ? OWN_MARK : BATCH;
    }

    /** The number on disk and between nodes. */
    public int code() {
        return code;
    }

    /** Whether the start of the term takes no offset. */
    public boolean isMarked() {
        return this != BATCH;
    }
}
