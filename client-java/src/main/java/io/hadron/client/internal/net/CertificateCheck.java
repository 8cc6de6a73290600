package io.hadron.client.internal.net;

import io.hadron.proto.tls.Certificates;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Has the JDK check a node's certificate, and names the cause of a refusal in plain words. */
final class CertificateCheck extends X509ExtendedTrustManager {
    private static final String NODE_KEY_ISSUER = "CN=hadron-node";
    private static final String RENEW =
            "Check this machine's clock, or renew the node's certificate (hadron certs create).";

    private final X509ExtendedTrustManager jdk;
    private final String source;

    /** The message continues "the certificate of HOST". */
    static final class Refusal extends CertificateException {
        private static final long serialVersionUID = 1L;

        final String advice;

        Refusal(String problem, String advice, @Nullable Throwable cause) {
            super(problem, cause);
            this.advice = advice;
        }
    }

    /** Trusts the authorities from the file; without a file, those of the JVM. */
    CertificateCheck(List<X509Certificate> authorities, @Nullable Path file)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (X509Certificate authority : authorities) {
            store.setCertificateEntry("authority-" + store.size(), authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(file == null ? null : store);
        jdk = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        source = file == null ? "the JVM's trust store" : file.toString();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        // The JDK ignores the dates of a certificate that is itself listed as an authority.
        String dates = Certificates.dateProblem(chain[0], Instant.now());
        if (dates != null) {
            throw new Refusal(dates, RENEW, null);
        }
        try {
            jdk.checkServerTrusted(chain, type, engine);
        } catch (CertificateException | RuntimeException e) {
            // An empty trust store causes a RuntimeException.
            throw explain(chain, type, engine.getPeerHost(), e);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        throw unsupported();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        throw unsupported();
    }

    private Refusal explain(X509Certificate[] chain, String type, String host, Exception failure) {
        try {
            jdk.checkServerTrusted(chain, type); // everything except the host name
        } catch (CertificateException | RuntimeException e) {
            return untrusted(chain, e);
        }
        List<String> hosts = Certificates.hosts(chain[0]);
        return new Refusal(
                "does not match the host name "
                        + host
                        + ": it is for "
                        + (hosts.isEmpty()
                                ? "no host"
                                : Certificates.shown(String.join(", ", hosts))),
                "Use one of the certificate's names in the URL and in the node's listen.advertisedHost, or add the name to the certificate.",
                failure);
    }

    private Refusal untrusted(X509Certificate[] chain, Exception failure) {
        if (chain[0].getIssuerX500Principal().getName().equals(NODE_KEY_ISSUER)) {
            return new Refusal(
                    "is a node key: this port is only for other nodes",
                    "Use the node's listen.port in the URL.",
                    failure);
        }
        for (X509Certificate issuer : chain) {
            String dates = Certificates.dateProblem(issuer, Instant.now());
            if (dates != null) {
                return new Refusal("has an issuer that " + dates, RENEW, failure);
            }
        }
        if (failure.getCause() == null) {
            // The chain is trusted, so the certificate's own purpose is wrong.
            return new Refusal(
                    "is not fit for a server: " + Certificates.shown(failure.getMessage()),
                    "Give the node a server certificate (hadron certs create DIR --node HOST).",
                    failure);
        }
        return new Refusal(
                "is not trusted: no authority in "
                        + source
                        + " vouches for its issuer "
                        + Certificates.shown(chain[chain.length - 1].getIssuerX500Principal()),
                "Name the cluster's CA file with --ca, HADRON_CA or TlsOptions.withAuthorities. The node's certificate file must include intermediate certificates.",
                failure);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        throw unsupported();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        throw unsupported();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        throw unsupported();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return jdk.getAcceptedIssuers();
    }

    private static CertificateException unsupported() {
        return new CertificateException("only servers with a known host name can be checked");
    }
}
