package io.hadron.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.proto.tls.Certificates;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.postgresql.ssl.WrappedFactory;

/**
 * Lets PostgreSQL's driver verify a server without a file of authorities. It shows no client
 * certificate, unlike the driver's {@code DefaultJavaSSLFactory}, which would use the process's
 * own.
 */
public final class PostgresTrust extends WrappedFactory {
    /**
     * The driver calls this with its option {@code sslfactoryarg}.
     *
     * @param authorities as PEM; null = those of the JVM
     */
    public PostgresTrust(@Nullable String authorities)
            throws GeneralSecurityException, IOException {
        SSLContext context;
        if (authorities == null) {
            context = SSLContext.getInstance("TLS");
            context.init(null, null, null);
        } else {
            var pem = new ByteArrayInputStream(authorities.getBytes(UTF_8));
            context =
                    Certificates.trusting(
                            CertificateFactory.getInstance("X.509").generateCertificates(pem));
        }
        factory = context.getSocketFactory();
    }
}
