package io.hadron.core.rows;

/** A row is wrong or missing. The machine may have applied half an entry, and must be discarded. */
public final class DamagedRowException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DamagedRowException(String problem) {
        super(problem);
    }
}
