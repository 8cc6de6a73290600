package io.hadron.server.nodekey;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1GeneralizedTime;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1UTCTime;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.math.ec.custom.sec.SecP256R1Curve;

/** Derives node keys from secrets. The derivation is part of the protocol, and never changes. */
final class DerivedKeys {

    private static final String CURVE = "secp256r1";
    private static final String SALT = "hadron node key";
    private static final String INFO = "P-256";

    /** 64 bits more than the order of the curve, so that the reduction has no noticeable bias. */
    private static final int DERIVED_BYTES = 40;

    private DerivedKeys() {}

    static KeyPair keyPair(byte[] secret) throws GeneralSecurityException {
        byte[] derived =
                KDF.getInstance("HKDF-SHA256")
                        .deriveData(
                                HKDFParameterSpec.ofExtract()
                                        .addSalt(SALT.getBytes(StandardCharsets.UTF_8))
                                        .addIKM(secret)
                                        .thenExpand(
                                                INFO.getBytes(StandardCharsets.UTF_8),
                                                DERIVED_BYTES));
        AlgorithmParameters named = AlgorithmParameters.getInstance("EC");
        named.init(new ECGenParameterSpec(CURVE));
        ECParameterSpec curve = named.getParameterSpec(ECParameterSpec.class);
        BigInteger scalar =
                new BigInteger(1, derived)
                        .mod(curve.getOrder().subtract(BigInteger.ONE))
                        .add(BigInteger.ONE);
        KeyFactory keys = KeyFactory.getInstance("EC");
        return new KeyPair(
                keys.generatePublic(
                        new ECPublicKeySpec(multiply(curve.getGenerator(), scalar), curve)),
                keys.generatePrivate(new ECPrivateKeySpec(scalar, curve)));
    }

    /** The JDK has no public function that computes a public key from a private key. */
    private static ECPoint multiply(ECPoint point, BigInteger scalar) {
        var base = new SecP256R1Curve().createPoint(point.getAffineX(), point.getAffineY());
        var product = new FixedPointCombMultiplier().multiply(base, scalar).normalize();
        return new ECPoint(
                product.getAffineXCoord().toBigInteger(), product.getAffineYCoord().toBigInteger());
    }

    /** TLS carries keys only in certificates. Nodes read no other field of this one. */
    static X509Certificate selfSigned(KeyPair key) throws GeneralSecurityException, IOException {
        X500Name name =
                X500Name.getInstance(new X500Principal("CN=" + NodeKey.SERVER_NAME).getEncoded());
        AlgorithmIdentifier algorithm =
                new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
        fields.setSerialNumber(new ASN1Integer(1));
        fields.setIssuer(name);
        fields.setSubject(name);
        fields.setStartDate(new Time(new ASN1UTCTime("700101000000Z")));
        fields.setEndDate(new Time(new ASN1GeneralizedTime("99991231235959Z")));
        fields.setSignature(algorithm);
        fields.setSubjectPublicKeyInfo(
                SubjectPublicKeyInfo.getInstance(key.getPublic().getEncoded()));
        TBSCertificate content = fields.generateTBSCertificate();

        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key.getPrivate());
        signature.update(content.getEncoded(ASN1Encoding.DER));
        byte[] encoded =
                new Certificate(content, algorithm, new DERBitString(signature.sign()))
                        .getEncoded(ASN1Encoding.DER);
        return (X509Certificate)
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(encoded));
    }
}
