package io.hadron.proto.tls;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A certificate or key cannot be used. The message names the file, and never its contents. */
public final class TlsFileException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String advice;

    public TlsFileException(String message, String advice) {
        this(message, advice, null);
    }

    public TlsFileException(String message, String advice, @Nullable Throwable cause) {
        super(message, cause);
        this.advice = advice;
    }

    /** The remedy, as a sentence. */
    public String advice() {
        return advice;
    }
}
