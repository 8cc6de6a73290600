package io.hadron.server.nodekey;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** One side of a TLS handshake has refused the node key of the other. */
public final class KeyMismatchException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The other side's refusal arrives as an alert. With BoringSSL, Netty sends internal_error. */
    private static final Pattern REFUSAL =
            Pattern.compile("(?i)alert.*(certificate|internal_error)");

    private KeyMismatchException(Throwable cause) {
        super(
                "the node keys differ: the cluster.secret of each node must be the cluster.secret"
                        + " or cluster.otherSecret of the other",
                cause);
    }

    /** Returns null if the failure has another cause. */
    public static @Nullable KeyMismatchException in(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {

            if (cause instanceof CertificateException
                    || (cause instanceof SSLException
                            && REFUSAL.matcher(String.valueOf(cause.getMessage())).find())) {
                return new KeyMismatchException(failure);
            }
        }
        return null;
    }
}
