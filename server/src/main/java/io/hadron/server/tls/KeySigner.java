package io.hadron.server.tls;

import io.netty.handler.ssl.OpenSslPrivateKeyMethod;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Map;
import javax.net.ssl.SSLEngine;

/**
 * Signs handshakes for BoringSSL. Given the key itself, it would also sign with SHA-1 for a client
 * that asks for it.
 */
final class KeySigner implements OpenSslPrivateKeyMethod {
    private static final Map<Integer, String> ALGORITHMS =
            Map.of(
                    SSL_SIGN_ECDSA_SECP256R1_SHA256,
                    "SHA256withECDSA",
                    SSL_SIGN_ECDSA_SECP384R1_SHA384,
                    "SHA384withECDSA",
                    SSL_SIGN_ECDSA_SECP521R1_SHA512,
                    "SHA512withECDSA",
                    SSL_SIGN_RSA_PKCS1_SHA256,
                    "SHA256withRSA",
                    SSL_SIGN_RSA_PKCS1_SHA384,
                    "SHA384withRSA",
                    SSL_SIGN_RSA_PKCS1_SHA512,
                    "SHA512withRSA");
    private static final Map<Integer, Integer> PSS_HASH_BITS =
            Map.of(
                    SSL_SIGN_RSA_PSS_RSAE_SHA256,
                    256,
                    SSL_SIGN_RSA_PSS_RSAE_SHA384,
                    384,
                    SSL_SIGN_RSA_PSS_RSAE_SHA512,
                    512);

    private final PrivateKey key;

    KeySigner(PrivateKey key) {
        this.key = key;
    }

    @Override
    public byte[] sign(SSLEngine engine, int scheme, byte[] input) throws GeneralSecurityException {
        Signature signature = signature(scheme);
        signature.initSign(key);
        signature.update(input);
        return signature.sign();
    }

    private static Signature signature(int scheme) throws GeneralSecurityException {
        String algorithm = ALGORITHMS.get(scheme);
        if (algorithm != null) {
            return Signature.getInstance(algorithm);
        }
        Integer bits = PSS_HASH_BITS.get(scheme);
        if (bits == null) {
            throw new SignatureException("the signature scheme " + scheme + " is not offered");
        }
        String hash = "SHA-" + bits;
        Signature pss = Signature.getInstance("RSASSA-PSS");
        pss.setParameter(
                new PSSParameterSpec(
                        hash,
                        "MGF1",
                        new MGF1ParameterSpec(hash),
                        bits / 8,
                        PSSParameterSpec.TRAILER_FIELD_BC));
        return pss;
    }

    @Override
    public byte[] decrypt(SSLEngine engine, byte[] input) throws GeneralSecurityException {
        throw new GeneralSecurityException("key exchange by RSA is not offered");
    }
}
