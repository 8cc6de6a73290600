package io.hadron.core.rows;

/**
 * The heap for state that a checkpoint would move to rows, in bytes. It may differ between
 * replicas.
 *
 * @param keptBytes less than this stays in the snapshot
 * @param dueBytes more than this calls for a checkpoint
 * @param stepBytes the part of an older, larger state that one checkpoint moves
 */
public record RowBudget(long keptBytes, long dueBytes, long stepBytes) {
    /** Keeps all state in the heap. */
    public static final RowBudget UNLIMITED =
            new RowBudget(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2, Long.MAX_VALUE / 2);
}
