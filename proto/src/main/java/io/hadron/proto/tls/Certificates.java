package io.hadron.proto.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Facts about certificates, for checks and messages. */
public final class Certificates {
    private static final Integer DNS_NAME = 2;
    private static final Integer IP_ADDRESS = 7;
    private static final int MAX_SHOWN = 300;

    private Certificates() {}

    /** Returns the host names and IP addresses for which the certificate is valid. */
    public static List<String> hosts(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(name ->
                                    DNS_NAME.equals(name.get(0)) || IP_ADDRESS.equals(name.get(0)))
                            .map(name -> String.valueOf(name.get(1)))
                            .toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    /**
     * Returns "expired at ..." or "is not valid before ..."; null if the certificate is valid now.
     */
    public static @Nullable String dateProblem(X509Certificate certificate, Instant now) {
        Instant start = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isAfter(end)) {
            return "expired at " + end;
        }
        return now.isBefore(start) ? "is not valid before " + start : null;
    }

    /** Makes text from the other side of a handshake safe for a log line or a terminal. */
    public static String shown(@Nullable Object foreign) {
        String text = String.valueOf(foreign);
        return (text.length() > MAX_SHOWN ? text.substring(0, MAX_SHOWN) + "..." : text)
                .replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
    }
}
