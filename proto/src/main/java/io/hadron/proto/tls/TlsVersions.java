package io.hadron.proto.tls;

import java.util.List;

/**
 * The protocols between clients and nodes. Every cipher is authenticated and has forward secrecy.
 */
public final class TlsVersions {
    public static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");
    public static final List<String> CIPHERS =
            List.of(
                    "TLS_AES_128_GCM_SHA256",
                    "TLS_AES_256_GCM_SHA384",
                    "TLS_CHACHA20_POLY1305_SHA256",
                    "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
                    "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
                    "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
                    "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");

    /** The first byte of a TLS connection. A first frame begins with 0, and HTTP with a letter. */
    public static final byte HANDSHAKE_RECORD = 0x16;

    public static final byte ALERT_RECORD = 0x15;

    private TlsVersions() {}
}
