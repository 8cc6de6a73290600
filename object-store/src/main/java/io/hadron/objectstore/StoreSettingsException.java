package io.hadron.objectstore;

/**
 * The settings or keys of a store are wrong. Keys are read again for later requests, so any call
 * may throw this.
 */
public final class StoreSettingsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String advice;

    StoreSettingsException(String message, String advice) {
        super(message);
        this.advice = advice;
    }

    public String advice() {
        return advice;
    }
}
