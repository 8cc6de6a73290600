package io.hadron.server.certs;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Signs certificates that follow RFC 5280 strictly. */
final class Authority {
    private static final Duration LIFE = Duration.ofDays(3653);

    /** Certificates begin in the past, for machines whose clock is behind. */
    private static final Duration BACKDATING = Duration.ofHours(1);

    private static final int MAX_COMMON_NAME = 64;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final X509Certificate certificate;
    private final PrivateKey key;

    Authority(X509Certificate certificate, PrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    /**
     * Makes an authority's own certificate. Its name is unique, so that messages tell two
     * authorities apart.
     */
    static X509Certificate selfSigned(KeyPair keys, Instant now)
            throws GeneralSecurityException, IOException {
        X500Name name = name("Hadron CA " + HexFormat.of().toHexDigits(RANDOM.nextInt()));
        return sign(
                draft(name, name, keys.getPublic(), now, now.plus(LIFE))
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                        .addExtension(
                                Extension.keyUsage,
                                true,
                                new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign)),
                keys.getPrivate());
    }

    /**
     * Makes a certificate for a server with these hosts; without hosts, for a client. It never
     * outlives the authority.
     */
    X509Certificate issue(
            String subject, List<String> hosts, PublicKey subjectKey, Instant now, Duration life)
            throws GeneralSecurityException, IOException {
        Duration left = Duration.between(now, certificate.getNotAfter().toInstant());
        X500Name issuer = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        byte[] issuerKey =
                new JcaX509ExtensionUtils()
                        .createAuthorityKeyIdentifier(certificate)
                        .getKeyIdentifierOctets();
        X509v3CertificateBuilder draft =
                draft(
                                issuer,
                                name(subject),
                                subjectKey,
                                now,
                                now.plus(life.compareTo(left) < 0 ? life : left))
                        .addExtension(
                                Extension.authorityKeyIdentifier,
                                false,
                                new AuthorityKeyIdentifier(issuerKey))
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                        .addExtension(
                                Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                        .addExtension(
                                Extension.extendedKeyUsage,
                                false,
                                new ExtendedKeyUsage(
                                        hosts.isEmpty()
                                                ? KeyPurposeId.id_kp_clientAuth
                                                : KeyPurposeId.id_kp_serverAuth));
        if (!hosts.isEmpty()) {
            GeneralName[] names =
                    hosts.stream().map(Authority::alternativeName).toArray(GeneralName[]::new);
            draft.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
        return sign(draft, key);
    }

    private static GeneralName alternativeName(String host) {
        return new GeneralName(
                HostNames.isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    private static X500Name name(String common) {
        return new X500NameBuilder()
                .addRDN(BCStyle.CN, common.substring(0, Math.min(common.length(), MAX_COMMON_NAME)))
                .build();
    }

    private static X509v3CertificateBuilder draft(
            X500Name issuer, X500Name subject, PublicKey key, Instant now, Instant end)
            throws GeneralSecurityException, IOException {
        BigInteger serial = new BigInteger(126, RANDOM).setBit(126);
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        serial,
                        Date.from(now.minus(BACKDATING)),
                        Date.from(end),
                        subject,
                        key)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    private static X509Certificate sign(X509v3CertificateBuilder draft, PrivateKey key)
            throws GeneralSecurityException {
        try {
            var signer =
                    new JcaContentSignerBuilder(
                            key instanceof ECKey ? "SHA256withECDSA" : "SHA256withRSA");
            return new JcaX509CertificateConverter().getCertificate(draft.build(signer.build(key)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }
}
