package io.hadron.server.nodekey;

import java.net.Socket;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Trusts the given public keys and nothing else. Names, issuers and dates do not matter. */
final class PinnedKeys extends X509ExtendedTrustManager {

    private final List<byte[]> pinned;

    PinnedKeys(List<PublicKey> keys) {
        pinned = keys.stream().map(PublicKey::getEncoded).toList();
    }

    /** The handshake proves that the other side holds the key of the first certificate only. */
    private void check(X509Certificate[] chain) throws CertificateException {
        byte[] shown = chain.length == 0 ? new byte[0] : chain[0].getPublicKey().getEncoded();
        if (pinned.stream().noneMatch(key -> Arrays.equals(key, shown))) {
            throw new CertificateException(
                    "the node key of the other side fits neither cluster.secret nor cluster.otherSecret");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
