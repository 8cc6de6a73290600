package io.hadron.proto.tls;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Decodes private keys. The JDK reads only PKCS#8, so the two older forms are wrapped in it. */
final class PrivateKeys {
    static final String ADVICE =
            "Use an RSA key of at least 2,048 bits, or an EC key on the named curve P-256 or P-384.";
    static final byte SEQUENCE = 0x30;

    private static final byte OCTETS = 0x04;
    private static final byte CURVE_FIELD = (byte) 0xa0;
    private static final byte[] VERSION_ZERO = {2, 1, 0};
    private static final byte[] NO_PARAMETERS = {5, 0};
    private static final byte[] RSA_OID = HexFormat.of().parseHex("06092a864886f70d010101");
    private static final byte[] EC_OID = HexFormat.of().parseHex("06072a8648ce3d0201");

    /** P-256 and P-384. Providers report either the number or a name. */
    private static final List<String> CURVES =
            List.of("1.2.840.10045.3.1.7", "secp256r1", "prime256v1", "1.3.132.0.34", "secp384r1");

    private PrivateKeys() {}

    static PrivateKey ofPkcs8(byte[] der) throws GeneralSecurityException {
        ByteBuffer algorithm = field(field(ByteBuffer.wrap(der), SEQUENCE), SEQUENCE);
        boolean curve = algorithm.limit(EC_OID.length).equals(ByteBuffer.wrap(EC_OID));
        return KeyFactory.getInstance(curve ? "EC" : "RSA")
                .generatePrivate(new PKCS8EncodedKeySpec(der));
    }

    static PrivateKey ofPkcs1(byte[] der) throws GeneralSecurityException {
        return wrapped(RSA_OID, NO_PARAMETERS, der);
    }

    static PrivateKey ofSec1(byte[] der) throws GeneralSecurityException {
        ByteBuffer field = field(field(ByteBuffer.wrap(der), SEQUENCE), CURVE_FIELD);
        byte[] curve = new byte[field.remaining()];
        field.get(curve);
        return wrapped(EC_OID, curve, der);
    }

    /** Excludes P-521, whose signatures BoringSSL does not accept from the other side. */
    static boolean isSupported(PrivateKey key) {
        if (key instanceof ECKey curve) {
            try {
                AlgorithmParameters named = AlgorithmParameters.getInstance("EC");
                named.init(curve.getParams());
                return CURVES.contains(named.getParameterSpec(ECGenParameterSpec.class).getName());
            } catch (GeneralSecurityException e) {
                return false;
            }
        }
        return ((RSAKey) key).getModulus().bitLength() >= 2048;
    }

    static boolean belongsTo(PrivateKey key, X509Certificate certificate) {
        try {
            Signature signature =
                    Signature.getInstance(
                            key instanceof ECKey ? "SHA256withECDSA" : "SHA256withRSA");
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            return signature.verify(signed);
        } catch (GeneralSecurityException | RuntimeException e) {
            return false;
        }
    }

    private static PrivateKey wrapped(byte[] algorithm, byte[] parameters, byte[] key)
            throws GeneralSecurityException {
        return ofPkcs8(
                encode(
                        SEQUENCE,
                        VERSION_ZERO,
                        encode(SEQUENCE, algorithm, parameters),
                        encode(OCTETS, key)));
    }

    /**
     * Returns the contents of the first DER field with the tag. Damaged input fails the buffer's
     * range checks.
     */
    private static ByteBuffer field(ByteBuffer fields, byte tag) {
        while (true) {
            byte found = fields.get();
            int first = fields.get();
            int length = Math.max(first, 0);
            for (int more = first < 0 ? first & 0x7f : 0; more > 0; more--) {
                length = (length << 8) | (fields.get() & 0xff);
            }
            ByteBuffer contents = fields.slice(fields.position(), length);
            if (found == tag) {
                return contents;
            }
            fields.position(fields.position() + length);
        }
    }

    private static byte[] encode(byte tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
