package io.hadron.core.rows;

/**
 * The heap for state that a checkpoint would move to rows, in bytes. It may differ between
 * replicas.
 *
 * @param keptBytes less than this stays in the snapshot
 * @param dueBytes more than this calls for a checkpoint
 * @param stepBytes the part of an older, larger state that one checkpoint moves
 * @param idBytes the ids of triggers that one pipeline searches in the heap
 */
public record RowBudget(long keptBytes, long dueBytes, long stepBytes, long idBytes) {
    /** Keeps all state in the heap. */
    public static final RowBudget UNLIMITED =
            new RowBudget(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2, Long.MAX_VALUE / 2);

    /** Keeps only as many ids in the heap as in the snapshot. */
    public RowBudget(long keptBytes, long dueBytes, long stepBytes) {
        this(keptBytes, dueBytes, stepBytes, keptBytes);
    }
}
