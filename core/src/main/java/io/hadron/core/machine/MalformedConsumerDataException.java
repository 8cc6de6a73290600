package io.hadron.core.machine;

/**
 * A log record or snapshot that this version cannot read, because it is damaged or was written by a
 * newer version. Callers must not skip it.
 */
public final class MalformedConsumerDataException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    public MalformedConsumerDataException(String problem) {
        super(problem);
    }
}
